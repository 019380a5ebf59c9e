package io.rowlock.broker.partition.storage;

/**
 * Decides when a partition's log is synced.
 *
 * @param syncBeforeAck whether a replica confirms an append only after syncing it
 * @param everyMessages sync in the background after this many records; {@link Long#MAX_VALUE} for never
 * @param everyMillis sync in the background when the oldest unsynced record is this old; {@link Long#MAX_VALUE} for
 *     never
 * @param leaderMayAckAlone whether {@code acks=1} waits for no follower. Otherwise it waits as {@code acks=all} does
 */
public record FlushPolicy(boolean syncBeforeAck, long everyMessages, long everyMillis, boolean leaderMayAckAlone) {

    public FlushPolicy(boolean syncBeforeAck, long everyMessages, long everyMillis) {
        this(syncBeforeAck, everyMessages, everyMillis, false);
    }

    /**
     * Uses the topic's {@code flush.messages} and {@code flush.ms} if it sets either, otherwise the node's durability.
     *
     * @param flushMessages the topic's setting, or {@link Long#MAX_VALUE} if unset
     * @param flushMillis the topic's setting, or {@link Long#MAX_VALUE} if unset
     */
    public static FlushPolicy of(Durability node, long flushMessages, long flushMillis) {
        boolean topicDecides = flushMessages != Long.MAX_VALUE || flushMillis != Long.MAX_VALUE;
        boolean beforeAcknowledging = topicDecides ? flushMessages == 1 : node == Durability.FSYNC;
        return new FlushPolicy(
                beforeAcknowledging, flushMessages, flushMillis, node == Durability.ASYNC && !beforeAcknowledging);
    }
}
