package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.image.TopicInfo;

/**
 * A property that must hold under all faults. A check fails with a {@link ClientHistory.Violation}.
 *
 * <p>A check in any simulation may excuse only these losses, and never a whole partition or run:
 *
 * <ul>
 *   <li>a missing record, if it was first sent before an unclean election, the winner lacked it, and the cluster lists
 *       a loss in its partition;
 *   <li>a partition without a leader, if one of its last ISR or ELR members has restarted on another disk, or under a
 *       durability other than {@code fsync};
 *   <li>a gap in the bucket, if the partition had an unclean election, and the backup has listed the gap;
 *   <li>a trimmed record of a tiered topic, if a restore may have lost the trim, its leader has died, and the listed
 *       loss says to repeat it;
 *   <li>a lost write of the store, if it may have committed between a backup and its restore.
 * </ul>
 *
 * <p>A restore of the store together with the loss of all ISR disks counts as an unclean election with an empty winner.
 */
public interface Invariant {

    /**
     * Checks the cluster. {@link ClusterSimulation} calls it periodically, also during faults.
     *
     * @param topic the store's current state
     */
    default void check(TopicInfo topic) {}

    /** Whether the cluster has recovered from the last fault. Polled until it is true or the run times out. */
    default boolean hasConverged(TopicInfo topic) {
        return true;
    }

    /**
     * Forgets a partition's earlier observations, once all nodes have seen an unclean election. Until then the check
     * skips the partitions that {@link SimCluster#isGivenUp} names.
     */
    default void reset(int partition) {}

    /** Runs the last check, on an idle cluster. */
    default void checkFinalState(TopicInfo topic) {}
}
