package io.rowlock.broker.cluster.store;

/** The result of adding partitions to one topic. */
public sealed interface AddPartitionsResult {

    /** Added by this call; visible from {@code version}. */
    record Added(long version) implements AddPartitionsResult {}

    /** Nothing was added, because the topic has {@code count} partitions, as {@code version} shows. */
    record CountDiffers(int count, long version) implements AddPartitionsResult {}

    /** There is no topic with this id (any more). */
    record Unknown() implements AddPartitionsResult {}

    /** Nothing was added, because the offsets of these groups would exceed {@link NewPartitions#OFFSETS_MAX}. */
    record TooManyOffsets(int groups) implements AddPartitionsResult {}
}
