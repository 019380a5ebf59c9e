package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.image.TopicInfo;

/** A property that must hold under all faults. A check fails with a {@link ClientHistory.Violation}. */
interface Invariant {

    /**
     * Looks at everything, in the midst of trouble too; {@link ClusterSimulation} says how often.
     *
     * @param topic as the store has it at this moment
     */
    default void check(TopicInfo topic) {}

    /** Whether all that this check knows of has come right after the last fault. Asked until it has, or it takes too long. */
    default boolean hasConverged(TopicInfo topic) {
        return true;
    }

    /**
     * An operator has given up records of a partition by an unclean election, and by now everybody has heard of it: nothing that
     * was seen there before counts any more. Until then the check leaves out of it what {@link SimCluster#isGivenUp} names.
     */
    default void reset(int partition) {}

    /** Looks for a last time, when nothing changes any more. */
    default void checkFinalState(TopicInfo topic) {}
}
