package io.rowlock.broker.partition.cleaner;

import io.rowlock.broker.partition.storage.PartitionKey;
import io.rowlock.log.CorruptLogException;
import io.rowlock.log.compaction.UncleanableLogException;
import io.rowlock.ports.Backoff;
import io.rowlock.ports.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Tracks the logs whose last compaction failed, so that they do not starve the other logs. Thread-safe.
 *
 * <p>A transient failure is retried after a backoff that doubles each time. Other failures are retried after a restart,
 * or after a change of the cleaner settings if the log is not corrupt.
 */
final class CleanerBackoff {

    private static final System.Logger LOG = System.getLogger(CleanerBackoff.class.getName());

    private static final Duration PAUSE_MIN = Duration.ofSeconds(1);
    private static final Duration PAUSE_MAX = Duration.ofMinutes(10);

    private final Clock clock;
    private final Supplier<Duration> firstPause;
    private final Map<PartitionKey, Failure> failures = new ConcurrentHashMap<>();

    /** @param corrupt whether the log is corrupt, so that no setting helps */
    private record Failure(
            int count, Duration pause, long sinceNanos, boolean permanent, boolean corrupt, String reason) {}

    /** @param firstPause the backoff after the first failure; every backoff is kept between 1 second and 10 minutes */
    CleanerBackoff(Clock clock, Supplier<Duration> firstPause) {
        this.clock = clock;
        this.firstPause = firstPause;
    }

    /** Whether the log must not be compacted now. */
    boolean isBackingOff(PartitionKey key) {
        Failure failure = failures.get(key);
        return failure != null
                && (failure.permanent()
                        || clock.monotonicNanos() - failure.sinceNanos()
                                < failure.pause().toNanos());
    }

    /** Records and logs a failure. Repeated transient failures are logged at DEBUG. */
    void failed(PartitionKey key, Throwable cause) {
        Failure before = failures.get(key);
        boolean permanent = !isTransient(cause);
        boolean corrupt = cause instanceof CorruptLogException;
        int count = before == null ? 1 : before.count() + 1;
        Duration pause = new Backoff(Collections.max(List.of(firstPause.get(), PAUSE_MIN)), PAUSE_MAX).pause(count);
        String reason = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        failures.put(key, new Failure(count, pause, clock.monotonicNanos(), permanent, corrupt, reason));
        if (permanent) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Cannot compact partition {0}: {1}. The partition is still served, but is not compacted "
                            + "until {2}. Other partitions are not affected.",
                    key,
                    reason,
                    corrupt ? "the next start or its repair" : "the next start or a change of log.cleaner settings");
            LOG.log(System.Logger.Level.DEBUG, "Cause", cause);
        } else {
            LOG.log(
                    before == null ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG,
                    "Cannot compact partition {0} now: {1}. The partition is still served, and compaction is "
                            + "retried later. Other partitions are not affected.",
                    key,
                    reason);
        }
    }

    /** An I/O error may go away. Corruption and bugs do not. */
    private static boolean isTransient(Throwable cause) {
        return cause instanceof IOException
                && !(cause instanceof CorruptLogException)
                && !(cause instanceof UncleanableLogException);
    }

    /** Clears the backoff after a successful compaction. */
    void succeeded(PartitionKey key) {
        if (failures.remove(key) != null) {
            LOG.log(System.Logger.Level.INFO, "Compaction of partition {0} works again", key);
        }
    }

    /**
     * Allows a retry of permanent failures other than corruption, because the buffers may have been too small or too
     * large.
     */
    void settingsChanged() {
        failures.values().removeIf(failure -> failure.permanent() && !failure.corrupt());
    }

    void forEachReason(BiConsumer<PartitionKey, String> action) {
        failures.forEach((key, failure) -> action.accept(key, failure.reason()));
    }

    boolean isEmpty() {
        return failures.isEmpty();
    }

    /** Drops the failures of partitions that are not in {@code keys}. */
    void retain(Set<PartitionKey> keys) {
        failures.keySet().retainAll(keys);
    }
}
