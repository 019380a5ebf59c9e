package io.rowlock.broker.cluster.balance;

import static io.rowlock.broker.cluster.image.FieldType.ID;
import static io.rowlock.broker.cluster.image.FieldType.INT;
import static io.rowlock.broker.cluster.image.FieldType.LONG;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.PartitionId;
import java.util.List;

/**
 * A reassignment that the balancer has started.
 *
 * @param number counts the cluster's moves
 * @param bytes the estimated bytes to copy
 * @param endedAtMillis when the balancer noticed the end, or 0
 */
public record BalancerMove(
        long number,
        PartitionId partition,
        String topic,
        List<Integer> from,
        List<Integer> to,
        long bytes,
        MoveReason reason,
        String explanation,
        State state,
        long startedAtMillis,
        long endedAtMillis) {

    static final String TYPE = "move";

    private static final Layout<Long> KEY = Layout.of(f -> {
        f.field("type", TEXT, number -> TYPE);
        return f.field("number", LONG, number -> number);
    });

    /** The view {@code v_balancer} reads it too. */
    static final Layout<BalancerMove> VALUE = Layout.of(f -> {
        State state = f.field("state", FieldType.label(State.class), BalancerMove::state);
        MoveReason reason = f.field("reason", FieldType.label(MoveReason.class), BalancerMove::reason);
        String explanation = f.field("explanation", TEXT, BalancerMove::explanation);
        String topic = f.field("topic", TEXT, BalancerMove::topic);
        int index = f.field("partition", INT, move -> move.partition.index());
        return new BalancerMove(
                f.key(KEY, BalancerMove::number),
                new PartitionId(f.field("topicId", ID, move -> move.partition.topicId()), index),
                topic,
                f.field("from", INT.list(), BalancerMove::from),
                f.field("to", INT.list(), BalancerMove::to),
                f.field("bytes", LONG, BalancerMove::bytes),
                reason,
                explanation,
                state,
                f.field("startedAt", LONG, BalancerMove::startedAtMillis),
                f.field("endedAt", LONG, BalancerMove::endedAtMillis));
    });

    public enum State {
        RUNNING,
        DONE,
        /** The balancer has cancelled or replaced it, or its topic was deleted. */
        CANCELLED,
        /** An operator has cancelled or replaced it. */
        OVERRIDDEN;

        public String label() {
            return FieldType.labelOf(this);
        }
    }

    public BalancerMove {
        from = List.copyOf(from);
        to = List.copyOf(to);
    }

    public BalancerMove ended(State outcome, long atMillis) {
        return new BalancerMove(
                number, partition, topic, from, to, bytes, reason, explanation, outcome, startedAtMillis, atMillis);
    }

    /** Returns a copy whose explanation has one more sentence. */
    public BalancerMove explained(String sentence) {
        return new BalancerMove(
                number,
                partition,
                topic,
                from,
                to,
                bytes,
                reason,
                explanation + " " + sentence,
                state,
                startedAtMillis,
                endedAtMillis);
    }
}
