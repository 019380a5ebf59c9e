package io.rowlock.broker.partition.storage;

import io.rowlock.log.segment.SegmentDeletion;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.Batcher;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the files of removed segments after a delay. Handles one log at a time, so that it occupies at most one pool
 * thread. The next start deletes any leftovers. Thread-safe.
 *
 * <p>A pause as long as the work follows each log. The journal's sync would otherwise wait behind a thousand partitions' deletions.
 */
public final class SegmentFileDeleter {

    /** The delay before the next attempt to delete files that are still being read. */
    public static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    private static final System.Logger LOG = System.getLogger(SegmentFileDeleter.class.getName());

    private static final Duration PAUSE_MAX = Duration.ofMillis(50);

    private final Clock clock;
    private final Scheduler scheduler;
    private final Batcher<Work> batcher;
    private final Set<Work> delayed = Collections.synchronizedSet(new LinkedHashSet<>());
    private volatile boolean stopped;

    private record Work(
            PartitionKey key,
            SegmentDeletion segments,
            @Nullable Duration deleteAfter) {}

    public SegmentFileDeleter(Clock clock, Scheduler scheduler, Executor diskPool) {
        this.clock = clock;
        this.scheduler = scheduler;
        this.batcher = new Batcher<>(1, Work::segments, diskPool, batch -> run(batch.get(0)));
    }

    /** Renames the files as deleted soon, and deletes them {@code delay} later. */
    public void schedule(PartitionKey key, SegmentDeletion segments, Duration delay) {
        enqueue(new Work(key, segments, delay));
    }

    /** Ends all delays. Files that are being read still stay. */
    public void deleteNow() {
        List.copyOf(delayed).forEach(this::endDelay);
    }

    private void endDelay(Work work) {
        if (delayed.remove(work)) {
            enqueue(work);
        }
    }

    /** Starts no further work. */
    public void stop() {
        stopped = true;
    }

    private void enqueue(Work work) {
        if (!stopped) {
            batcher.add(work);
        }
    }

    private void run(Work work) {
        if (stopped) {
            return;
        }
        long begin = clock.monotonicNanos();
        try {
            Duration again = attempt(work);
            if (again != null) {
                Work next = new Work(work.key(), work.segments(), null);
                delayed.add(next);
                scheduler.schedule(again, () -> endDelay(next));
            }
        } finally {
            long pauseNanos = Math.min(clock.monotonicNanos() - begin, PAUSE_MAX.toNanos());
            if (pauseNanos > 0) {
                scheduler.schedule(Duration.ofNanos(pauseNanos), () -> {
                    if (!stopped) {
                        batcher.next();
                    }
                });
            } else {
                batcher.next();
            }
        }
    }

    /** Returns the delay until the next step, or null if no step is left. */
    private static @Nullable Duration attempt(Work work) {
        try {
            if (work.deleteAfter() != null) {
                work.segments().rename();
                return work.deleteAfter();
            }
            return work.segments().run() ? null : RETRY_DELAY;
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot delete the files of {0} removed segments of partition {1}: {2}. The next start "
                            + "deletes them.",
                    work.segments().count(),
                    work.key(),
                    e.getMessage());
            return null;
        }
    }
}
