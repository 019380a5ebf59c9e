package io.rowlock.broker.cluster.rollcall;

/** What the operator says about restarts and promotions of the database: {@code rowlock.database.failover}. */
public enum FailoverMode {
    /** A restart loses no commit, and neither does the promotion of a synchronous standby. */
    AUTO,
    /** None loses a commit, as with replicated storage, except for the promotion of an asynchronous standby. */
    LOSSLESS,
    /** Each may lose commits. */
    LOSSY
}
