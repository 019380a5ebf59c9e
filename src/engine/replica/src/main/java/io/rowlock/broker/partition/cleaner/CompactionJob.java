package io.rowlock.broker.partition.cleaner;

import io.rowlock.broker.partition.Partition;
import io.rowlock.log.CompactionAbortedException;
import io.rowlock.log.LogFailedException;
import io.rowlock.log.compaction.CompactionInput;
import io.rowlock.log.compaction.LogCompaction;
import io.rowlock.log.compaction.SegmentReplacement;
import io.rowlock.log.segment.SegmentDeletion;
import io.rowlock.ports.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One compaction of one partition's log. Alternates between a cleaner thread for I/O and the partition's owner for
 * changes to the log. Always finishes, because closing the partition waits for it.
 *
 * <p>A compaction can take hours. Before each swap, the job therefore checks again that all replicas are in the ISR if
 * it has removed tombstones or markers.
 */
final class CompactionJob {

    /** The job's callbacks to the log cleaner. */
    interface Cleaner {

        /** Prepares the compaction of {@code input}. Returns null if there is nothing to do any more. */
        @Nullable
        LogCompaction prepare(Partition partition, CompactionInput input) throws IOException;

        /** The compaction succeeded. */
        void cleaned(Partition partition, LogCompaction compaction) throws IOException;

        /** Deletes the replaced segments. */
        void delete(Partition partition, SegmentDeletion files);

        /** The compaction failed and left the log unchanged. */
        void failed(Partition partition, Throwable cause);

        /** The job ended, with any result. */
        void finished(Partition partition);
    }

    private static final System.Logger LOG = System.getLogger(CompactionJob.class.getName());

    /** The longest single pause, which bounds how long a stop waits for the job. */
    private static final Duration PAUSE_MAX = Duration.ofMillis(100);

    private final Partition partition;
    private final Cleaner cleaner;
    private final Executor thread;
    private final Scheduler scheduler;
    private final CleanerThrottle throttle;
    private @Nullable LogCompaction compaction;

    /** @param thread runs the blocking steps, one at a time for this job */
    CompactionJob(
            Partition partition, Cleaner cleaner, Executor thread, Scheduler scheduler, CleanerThrottle throttle) {
        this.partition = partition;
        this.cleaner = cleaner;
        this.thread = thread;
        this.scheduler = scheduler;
        this.throttle = throttle;
    }

    /** A step of the job that may fail. */
    private interface Action {
        void run() throws IOException;
    }

    void start() {
        partition.owner().execute(partition, () -> {
            CompactionInput input = null;
            try {
                input = begin();
            } finally {
                if (input == null) {
                    cleaner.finished(partition);
                }
            }
            CompactionInput begun = input;
            if (begun != null) {
                thread.execute(() -> runOnCleaner(() -> prepare(begun)));
            }
        });
    }

    private @Nullable CompactionInput begin() {
        try {
            return partition.maintenance().beginCompaction();
        } catch (LogFailedException e) {
            // The failure was logged where it occurred.
            LOG.log(System.Logger.Level.DEBUG, "Skipping compaction of {0}: {1}", partition, e.getMessage());
            return null;
        }
    }

    private void prepare(CompactionInput input) throws IOException {
        LogCompaction prepared = cleaner.prepare(partition, input);
        compaction = prepared;
        if (prepared == null) {
            end();
        } else {
            runSteps(prepared);
        }
    }

    private void runSteps(LogCompaction current) throws IOException {
        while (!partition.compaction().isStopping()) {
            Duration pause = throttle.pause();
            if (pause.compareTo(Duration.ZERO) > 0) {
                pause(current, pause.compareTo(PAUSE_MAX) < 0 ? pause : PAUSE_MAX);
                return;
            }
            LogCompaction.Step step = throttle.run(current);
            SegmentReplacement replacement = step.replacement();
            if (step.done()) {
                cleaner.cleaned(partition, current);
                break;
            }
            if (replacement != null) {
                replace(current, replacement);
                return;
            }
        }
        end();
    }

    private void pause(LogCompaction current, Duration pause) {
        scheduler.schedule(pause, () -> thread.execute(() -> runOnCleaner(() -> runSteps(current))));
    }

    private void replace(LogCompaction current, SegmentReplacement replacement) {
        runOnOwner(() -> {
            boolean accepted = partition.compaction().beginReplacement(replacement, partition.isFullyReplicated());
            thread.execute(() -> {
                if (accepted) {
                    runOnCleanerOrFailPartition(() -> commit(current, replacement));
                } else {
                    runOnCleaner(() -> {
                        replacement.discard();
                        end();
                    });
                }
            });
        });
    }

    private void commit(LogCompaction current, SegmentReplacement replacement) throws IOException {
        replacement.commit();
        runOnOwner(() -> {
            partition.maintenance().publishCompacted(replacement);
            thread.execute(() -> runOnCleanerOrFailPartition(() -> finishReplacement(current, replacement)));
        });
    }

    private void finishReplacement(LogCompaction current, SegmentReplacement replacement) throws IOException {
        replacement.finishRenames();
        runOnOwner(() -> {
            SegmentDeletion files = partition.maintenance().finishCompacted();
            if (files != null) {
                cleaner.delete(partition, files);
            }
            thread.execute(() -> runOnCleaner(() -> runSteps(current)));
        });
    }

    /** Runs a step whose failure leaves the log unchanged. */
    private void runOnCleaner(Action action) {
        try {
            action.run();
        } catch (CompactionAbortedException e) {
            LOG.log(System.Logger.Level.DEBUG, "Compaction of {0} ended: {1}", partition, e.getMessage());
            end();
        } catch (IOException | RuntimeException | Error e) {
            // The job must also end after an Error, such as a heap too small for a batch, because a close waits for it.
            try {
                cleaner.failed(partition, e);
            } finally {
                end();
            }
        }
    }

    /**
     * Runs a step whose failure takes the partition offline, because it is then unknown which files survive a crash.
     */
    private void runOnCleanerOrFailPartition(Action action) {
        try {
            action.run();
        } catch (IOException | RuntimeException | Error e) {
            runOnOwner(() -> {
                throw e;
            });
        }
    }

    private void runOnOwner(Action action) {
        partition.owner().execute(partition, () -> {
            try {
                action.run();
            } catch (LogFailedException e) {
                if (e.outOfSpace() && !partition.compaction().isStopping()) {
                    // The owner is about to roll back a write that hit a full disk. The log is usable again afterwards.
                    scheduler.schedule(PAUSE_MAX, () -> runOnOwner(action));
                    return;
                }
                LOG.log(System.Logger.Level.DEBUG, "Compaction of {0} ended: {1}", partition, e.getMessage());
                thread.execute(this::end);
            } catch (IOException | RuntimeException | Error e) {
                try {
                    partition.fail("cannot swap in a compacted segment", e);
                } finally {
                    thread.execute(this::end);
                }
            }
        });
    }

    private void end() {
        LogCompaction last = compaction;
        compaction = null;
        try {
            if (last != null) {
                last.close();
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot remove the temporary compaction files of partition {0}: {1}. The next start "
                            + "removes them.",
                    partition,
                    e.getMessage());
        } finally {
            partition.owner().execute(partition, this::releasePartition);
        }
    }

    private void releasePartition() {
        try {
            partition.compaction().end();
        } finally {
            cleaner.finished(partition);
        }
    }
}
