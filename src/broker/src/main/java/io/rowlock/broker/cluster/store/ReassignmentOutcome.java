package io.rowlock.broker.cluster.store;

/** What became of a {@link Reassignment}. */
public enum ReassignmentOutcome {
    /** It is under way, or done where nothing had to be copied. */
    ACCEPTED,
    /** There is nothing to cancel. */
    NOT_IN_PROGRESS,
    /** The number of replicas would change, which was not allowed. */
    REPLICATION_FACTOR_CHANGED,
    /** It cannot be cancelled, because no former replica is in sync that could lead. */
    CANNOT_CANCEL,
    UNKNOWN_PARTITION
}
