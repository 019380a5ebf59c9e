package io.rowlock.store.jdbc;

import io.rowlock.ports.Clock;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.async.OutageLogger;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The latest SQL error of all stores in this process. A response's error code alone does not tell an operator the cause. Thread-safe. */
public final class RecentSqlError {
    private static final Duration AGE_MAX = Duration.ofMinutes(1);
    private static final Clock CLOCK = new SystemClock();

    private record Recorded(String message, long atNanos) {}

    private static volatile @Nullable Recorded latest;

    private RecentSqlError() {}

    /** Takes the innermost error, because a batch's own message quotes its values. */
    static void record(Throwable failure) {
        Throwable innermost = null;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            innermost = cause instanceof SQLException ? cause : innermost;
        }
        if (innermost != null) {
            String reason = OutageLogger.reason(innermost);
            if (reason.contains("targetServerType")) {
                reason = "The server is a standby, or has default_transaction_read_only on. " + reason;
            }
            latest = new Recorded(reason, CLOCK.monotonicNanos());
        }
    }

    public static @Nullable String get() {
        Recorded last = latest;
        return last != null && CLOCK.monotonicNanos() - last.atNanos() < AGE_MAX.toNanos() ? last.message() : null;
    }
}
