package io.rowlock.cli.cluster;

import io.rowlock.admin.result.BalancerOverview;
import io.rowlock.cli.terminal.Row;

/** The text of {@code rowlock cluster balancer}. */
final class BalancerRows {

    private BalancerRows() {}

    static Row of(BalancerOverview status) {
        return new Row()
                .with("state", status.state())
                .with("retiringNodes", status.retiringNodes())
                .with(
                        "refusals",
                        status.refusals().stream().map(BalancerRows::of).toList())
                .with("moves", status.moves().stream().map(BalancerRows::of).toList());
    }

    private static Row of(BalancerOverview.BalancerRefusal refusal) {
        boolean general = refusal.partitions() == null;
        return new Row()
                .with("reason", refusal.reason())
                .with("partitions", refusal.partitions())
                .with("example", general ? null : refusal.topic() + "-" + refusal.partition())
                .with("explanation", refusal.explanation());
    }

    private static Row of(BalancerOverview.BalancerMove move) {
        return new Row()
                .with("topic", move.topic())
                .with("partition", move.partition())
                .with("from", move.from())
                .with("to", move.to())
                .with("bytes", move.bytes())
                .with("state", move.state())
                .with("reason", move.reason())
                .with("explanation", move.explanation());
    }
}
