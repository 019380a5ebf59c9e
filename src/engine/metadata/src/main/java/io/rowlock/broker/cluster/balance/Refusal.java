package io.rowlock.broker.cluster.balance;

import static io.rowlock.broker.cluster.image.FieldType.INT;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.Layout;

/**
 * Moves that the balancer does not start, and why.
 *
 * @param partitions how many are affected, or 0 if the refusal is not about certain partitions
 * @param topic of the first affected partition, or empty
 */
public record Refusal(MoveReason reason, String explanation, int partitions, String topic, int partition) {

    static final String TYPE = "refusal";

    static final Layout<Integer> KEY = Layout.of(f -> {
        f.field("type", TEXT, position -> TYPE);
        return f.field("position", INT, position -> position);
    });

    /** Begins like a {@link BalancerMove}, because the view {@code v_balancer} reads both. */
    static final Layout<Refusal> VALUE = Layout.of(f -> {
        f.field("state", TEXT, refusal -> "refused");
        MoveReason reason = f.field("reason", FieldType.label(MoveReason.class), Refusal::reason);
        String explanation = f.field("explanation", TEXT, Refusal::explanation);
        String topic = f.field("topic", TEXT, Refusal::topic);
        int partition = f.field("partition", INT, Refusal::partition);
        return new Refusal(reason, explanation, f.field("partitions", INT, Refusal::partitions), topic, partition);
    });

    public static Refusal general(MoveReason reason, String explanation) {
        return new Refusal(reason, explanation, 0, "", -1);
    }
}
