package io.rowlock.broker.group.store;

/**
 * Maps groups to hash slots. A slot has one coordinator at a time, like a partition of Kafka's
 * {@code __consumer_offsets}.
 */
public final class GroupSlots {

    /** The number of slots. It is part of the stored format and must never change. */
    public static final int COUNT = 64;

    private GroupSlots() {}

    /** Returns the slot of a group, from 0 to {@link #COUNT} - 1. The Java specification fixes the string hash. */
    public static int of(String groupId) {
        return Math.floorMod(groupId.hashCode(), COUNT);
    }
}
