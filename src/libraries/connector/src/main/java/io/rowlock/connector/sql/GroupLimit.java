package io.rowlock.connector.sql;

import io.rowlock.positions.SqlFailures;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.function.LongSupplier;

/** The number of records that a channel's next transaction may have. It falls while groups fail. Thread-safe. */
public final class GroupLimit {

    private static final System.Logger LOG = System.getLogger(GroupLimit.class.getName());

    /** The highest value of {@code records-per-transaction}. */
    static final int RECORDS_MAX = 1_000;

    /** Two instances that lock rows in opposite orders would otherwise conflict in each group. */
    static final Duration AFTER_CONFLICT = Duration.ofSeconds(10);

    static final Duration AFTER_STALL = Duration.ofMinutes(10);

    /** After this many groups in a row have failed at their second record, the method itself may be the cause. */
    static final int EARLY_FAILURES_MAX = 5;

    private final String channel;
    private final int configured;
    private final LongSupplier clock;

    // Guarded by this.
    private int records;
    private int earlyFailures;
    private long singlyUntilNanos;

    /** @param clock supplies monotonic nanoseconds */
    GroupLimit(String channel, int configured, LongSupplier clock) {
        this.channel = channel;
        this.configured = configured;
        this.clock = clock;
        this.records = configured;
        this.singlyUntilNanos = clock.getAsLong();
    }

    public synchronized int records() {
        return clock.getAsLong() - singlyUntilNanos < 0 ? 1 : records;
    }

    /** Call it after each transaction that has committed. */
    public synchronized void onCommit(int size) {
        records = Math.min(configured, records + 1);
        earlyFailures = size > 1 ? 0 : earlyFailures;
    }

    /** A commit has failed, and no record is known to be the cause. */
    synchronized void onFailedCommit(int size) {
        records = Math.max(1, size / 2);
    }

    /**
     * @param size the number of records that have begun
     * @param hasStalled whether PostgreSQL may have ended the session, because the method sent it nothing for too long
     */
    synchronized void onFailure(int size, Throwable failure, boolean hasStalled) {
        earlyFailures = size == 2 ? earlyFailures + 1 : 0;
        if (SqlFailures.isTransient(failure) && hasStalled) {
            runSingly(AFTER_STALL, "its method has waited for over 1 s, perhaps for an earlier record's lock", failure);
        } else if (SqlFailures.isTransient(failure)) {
            runSingly(AFTER_CONFLICT, "a transaction with several records has failed", failure);
        } else if (earlyFailures >= EARLY_FAILURES_MAX) {
            runSingly(AFTER_CONFLICT, "the second record of each transaction fails", failure);
        }
    }

    private void runSingly(Duration time, String reason, Throwable failure) {
        singlyUntilNanos = clock.getAsLong() + time.toNanos();
        LOG.log(
                Level.WARNING,
                "Channel {0} commits each record alone for {1,number,#} s, because {2}: {3}",
                channel,
                time.toSeconds(),
                reason,
                SqlFailures.of(failure));
    }

    long nanos() {
        return clock.getAsLong();
    }
}
