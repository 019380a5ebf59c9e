package io.rowlock.broker.partition.storage;

import io.rowlock.broker.partition.concurrent.Batcher;
import io.rowlock.log.segment.SegmentDeletion;
import io.rowlock.ports.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Takes the files of segments that left their logs off the disk, late and one log after the other, so that at most one thread
 * of the pool is busy with it. What a stop or a failure leaves behind goes at the next start. Thread-safe.
 */
public final class SegmentFileDeleter {

    /** How long files are left alone that somebody still reads. */
    public static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    private static final System.Logger LOG = System.getLogger(SegmentFileDeleter.class.getName());

    private final Scheduler scheduler;
    private final Batcher<Work> batcher;
    private volatile boolean stopped;

    private record Work(
            PartitionKey key,
            SegmentDeletion segments,
            @Nullable Duration deleteAfter) {}

    public SegmentFileDeleter(Scheduler scheduler, Executor diskPool) {
        this.scheduler = scheduler;
        this.batcher = new Batcher<>(1, Work::segments, diskPool, batch -> run(batch.get(0)));
    }

    /** Marks the files as rubbish soon, and deletes them {@code delay} after that. */
    public void schedule(PartitionKey key, SegmentDeletion segments, Duration delay) {
        enqueue(new Work(key, segments, delay));
    }

    /** Nothing is begun any more. */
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
        try {
            Duration again = attempt(work);
            if (again != null) {
                scheduler.schedule(again, () -> enqueue(new Work(work.key(), work.segments(), null)));
            }
        } finally {
            batcher.next();
        }
    }

    /** Returns after what time something is left to do; null if nothing is. */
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
                    "Cannot delete the files of {0} segments that left partition {1}: {2}. They go at the next start.",
                    work.segments().count(),
                    work.key(),
                    e.getMessage());
            return null;
        }
    }
}
