package io.rowlock.positions;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.function.LongSupplier;

/** The number of records that a consumer's next transaction may have, and its time. The number falls while groups fail. Thread-safe. */
public final class GroupLimit {

    private static final System.Logger LOG = System.getLogger(GroupLimit.class.getName());

    /** The highest value of {@code records-per-transaction}. */
    public static final int RECORDS_MAX = 1_000;

    /** Two instances that lock rows in opposite orders would otherwise conflict in each group. */
    public static final Duration AFTER_CONFLICT = Duration.ofSeconds(10);

    public static final Duration AFTER_STALL = Duration.ofMinutes(10);

    /** After this many groups in a row have failed at their second record, the method itself may be the cause. */
    public static final int EARLY_FAILURES_MAX = 5;

    /** No record joins a transaction that is older, because its locks and its row versions would pile up. */
    public static final Duration TIME_MAX = Duration.ofMillis(50);

    public static final Duration STALL = Duration.ofSeconds(1);

    /**
     * Runs before the second record. The earlier records' locks can cause waits that single records never have. Another instance may want the same rows in the opposite
     * order. The method may also wait for its own second connection, which PostgreSQL cannot recognize as a deadlock.
     */
    public static final String LIMIT_WAITS = "SELECT set_config('lock_timeout', '" + TIME_MAX.toMillis() + "', true),"
            + " set_config('idle_in_transaction_session_timeout', '" + STALL.toMillis() + "', true)";

    private final String consumer;
    private final int configured;
    private final LongSupplier clock;

    // Guarded by this.
    private int records;
    private int earlyFailures;
    private long singlyUntilNanos;

    /**
     * @param consumer its name in the log, such as "Channel payments"
     * @param clock supplies monotonic nanoseconds
     */
    public GroupLimit(String consumer, int configured, LongSupplier clock) {
        this.consumer = consumer;
        this.configured = configured;
        this.clock = clock;
        this.records = configured;
        this.singlyUntilNanos = clock.getAsLong();
    }

    public int configured() {
        return configured;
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
    public synchronized void onFailedCommit(int size) {
        records = Math.max(1, size / 2);
    }

    /**
     * @param size the number of records that have begun
     * @param hasStalled whether PostgreSQL may have ended the session, because the method sent it nothing for too long
     */
    public synchronized void onFailure(int size, Throwable failure, boolean hasStalled) {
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
                "{0} commits each record alone for {1,number,#} s, because {2}: {3}",
                consumer,
                time.toSeconds(),
                reason,
                SqlFailures.of(failure));
    }

    public long nanos() {
        return clock.getAsLong();
    }
}
