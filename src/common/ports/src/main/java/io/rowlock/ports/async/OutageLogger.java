package io.rowlock.ports.async;

import io.rowlock.ports.Clock;
import java.nio.file.FileSystemException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Logs a recurring failure: its start, a reminder every minute, and its end. Not thread-safe. */
public final class OutageLogger {

    private static final Duration REMINDER = Duration.ofSeconds(60);
    private static final Duration ABANDONED_MIN = Duration.ofSeconds(10);

    /** An operation that fails for so long is a problem. */
    public static final Duration LASTING = Duration.ofSeconds(30);

    private final Clock clock;
    private final System.Logger log;
    private final String subject;
    private boolean failing;
    private volatile long sinceNanos;
    private volatile long lastNanos;
    private long loggedNanos;
    private long failures;
    private volatile long retryNanos;
    private volatile boolean periodic;
    private volatile @Nullable String lastReason;

    /** @param subject the operation that starts each message, such as "Reading the metadata store" */
    public OutageLogger(Clock clock, System.Logger log, String subject) {
        this.clock = clock;
        this.log = log;
        this.subject = subject;
    }

    /** Declares that the operation is repeated until it succeeds, so that its failure lasts through long pauses. */
    public OutageLogger periodic() {
        periodic = true;
        return this;
    }

    public void failed(Throwable failure) {
        long now = clock.monotonicNanos();
        failures++;
        retryNanos = failing ? Math.max(retryNanos, now - lastNanos) : 0;
        if (!failing) {
            failing = true;
            sinceNanos = now;
            loggedNanos = now;
            log.log(System.Logger.Level.WARNING, subject + " failed: " + reason(failure));
        } else if (now - loggedNanos >= REMINDER.toNanos()) {
            loggedNanos = now;
            log.log(
                    System.Logger.Level.WARNING,
                    subject + " has failed " + failures + " times in "
                            + Duration.ofNanos(now - sinceNanos).toSeconds() + " s: " + reason(failure));
        }
        lastNanos = now;
        lastReason = reason(failure);
        if (clock instanceof OutageWatch watch) {
            watch.add(this);
        }
    }

    public void succeeded() {
        if (failing) {
            failing = false;
            lastReason = null;
            if (clock instanceof OutageWatch watch) {
                watch.remove(this);
            }
            log.log(
                    System.Logger.Level.INFO,
                    subject + " works again after "
                            + Duration.ofNanos(clock.monotonicNanos() - sinceNanos)
                                    .toMillis() + " ms and " + failures
                            + " failures");
            failures = 0;
        }
    }

    /** The last failure, or null if the operation has succeeded since. Any thread. */
    public @Nullable String current() {
        String reason = lastReason;
        return reason == null ? null : subject + " failed: " + reason;
    }

    /** Like {@link #current}, without the subject. */
    public @Nullable String currentReason() {
        return lastReason;
    }

    /** Like {@link #current}, if the operation has been failing for 30 s and is still being tried. Any thread. */
    public @Nullable String lasting() {
        long last = lastNanos;
        long abandonedNanos = Math.min(2 * LASTING.toNanos(), Math.max(ABANDONED_MIN.toNanos(), 3 * retryNanos));
        boolean tried = periodic || clock.monotonicNanos() - last < abandonedNanos;
        return tried && last - sinceNanos >= LASTING.toNanos() ? current() : null;
    }

    public static String reason(Throwable failure) {
        Throwable cause = Stages.cause(failure);
        String message = cause.getMessage();
        // The message of an AccessDeniedException or a NoSuchFileException is only a path.
        boolean lacksReason = cause instanceof FileSystemException file && file.getReason() == null;
        return message == null || lacksReason ? cause.toString() : message;
    }
}
