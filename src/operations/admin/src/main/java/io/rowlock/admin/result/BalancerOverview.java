package io.rowlock.admin.result;

import io.rowlock.admin.json.Schema;
import io.rowlock.protocol.message.DescribeBalancerResponse;
import io.rowlock.protocol.message.DescribeBalancerResponse.DescribedMove;
import io.rowlock.protocol.message.DescribeBalancerResponse.DescribedRefusal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The balancer's state, with its recent moves. */
@Schema(name = "Balancer")
public record BalancerOverview(
        @Schema(
                value = "Only releases before 2.0 report upgrading.",
                oneOf = {"on", "off", "upgrading"})
        String state,

        @Schema("The balancer empties them even while it is off.")
        List<Integer> retiringNodes,

        List<BalancerRefusal> refusals,

        @Schema("The running moves, and the last 100 that have ended. The newest comes first.")
        List<BalancerMove> moves)
        implements Result {

    public record BalancerRefusal(
            String reason,
            String explanation,

            @Schema("The number of affected partitions. Null if it is not about certain partitions.") @Nullable
            Integer partitions,

            @Schema("Of the first affected partition.") @Nullable
            String topic,

            @Nullable Integer partition) {

        public static BalancerRefusal of(DescribedRefusal refusal) {
            return refusal.partitions() == 0
                    ? new BalancerRefusal(refusal.reason(), refusal.explanation(), null, null, null)
                    : new BalancerRefusal(
                            refusal.reason(),
                            refusal.explanation(),
                            refusal.partitions(),
                            refusal.topic(),
                            refusal.partition());
        }
    }

    public record BalancerMove(
            long number,
            String topic,
            int partition,
            List<Integer> from,
            List<Integer> to,
            @Schema("The estimated bytes to copy.") long bytes,

            @Schema(
                    oneOf = {
                        "retiring-node",
                        "dead-node",
                        "replication-factor",
                        "rack",
                        "disk",
                        "replica-count",
                        "leader-count"
                    })
            String reason,

            String explanation,

            @Schema(
                    value = "An overridden move was cancelled or replaced by an operator.",
                    oneOf = {"running", "done", "cancelled", "overridden"})
            String state,

            long startedAtMs,
            @Nullable Long endedAtMs) {

        public static BalancerMove of(DescribedMove move) {
            return new BalancerMove(
                    move.number(),
                    move.topic(),
                    move.partition(),
                    move.from(),
                    move.to(),
                    move.bytes(),
                    move.reason(),
                    move.explanation(),
                    move.state(),
                    move.startedAtMs(),
                    move.endedAtMs() == 0 ? null : move.endedAtMs());
        }
    }

    public static BalancerOverview of(DescribeBalancerResponse status) {
        return new BalancerOverview(
                status.state(),
                status.retiringNodes(),
                status.refusals().stream().map(BalancerRefusal::of).toList(),
                status.moves().stream().map(BalancerMove::of).toList());
    }
}
