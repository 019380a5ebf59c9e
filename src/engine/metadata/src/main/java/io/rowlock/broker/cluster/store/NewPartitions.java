package io.rowlock.broker.cluster.store;

import java.util.List;
import java.util.UUID;

/**
 * Partitions to add to a topic, with their replica assignments.
 *
 * @param countBefore the expected partition count. Nothing is added if the topic has another
 * @param replicas the node ids of each new partition, in index order. The first is the preferred leader
 * @param initializesOffsets whether each group with offsets in the topic gets the first offset of each new partition
 */
public record NewPartitions(UUID topicId, int countBefore, List<List<Integer>> replicas, boolean initializesOffsets) {

    /** The most offsets that one transaction initializes. It holds the cluster lock meanwhile. */
    public static final int OFFSETS_MAX = 50_000;

    public NewPartitions(UUID topicId, int countBefore, List<List<Integer>> replicas) {
        this(topicId, countBefore, replicas, false);
    }

    public NewPartitions {
        replicas = replicas.stream().map(List::copyOf).toList();
    }

    /** The partition count after the change. */
    public int countAfter() {
        return countBefore + replicas.size();
    }

    public NewPartitions withOffsets() {
        return new NewPartitions(topicId, countBefore, replicas, true);
    }
}
