package io.rowlock.broker.outbox.source;

/**
 * Encodes what a sink knows about the leader epoch of the record before its position: the epoch itself, nothing, or an upper bound if
 * it has not read that record. A bound is below -1, so that a node of 1.0.0 treats it as unknown.
 *
 * <p>A sink has not read the record if it is deleted, if the sink was given a start offset, or if the topic was
 * promoted or restored. A bound is not compared for equality, because a cleanly elected leader may still have deleted
 * records of earlier epochs.
 */
public final class PositionEpoch {
    public static final int UNKNOWN = -1;

    private PositionEpoch() {}

    /** Encodes an upper bound. The bound of {@link #UNKNOWN} is unknown too. */
    public static int atMost(int leaderEpoch) {
        return -2 - leaderEpoch;
    }

    /** Returns the highest leader epoch that the record can have, or {@link #UNKNOWN}. */
    public static int highest(int encoded) {
        return encoded >= 0 ? encoded : -2 - encoded;
    }

    /** Whether the record can have this leader epoch. */
    public static boolean allows(int encoded, int leaderEpoch) {
        return encoded >= 0 ? leaderEpoch == encoded : encoded == UNKNOWN || leaderEpoch <= highest(encoded);
    }
}
