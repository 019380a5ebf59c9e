package io.rowlock.log.file;

import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Syncs segments in small steps while the journal is in use. Thread-safe, never blocks.
 *
 * <p>A sync of the journal waits for whatever else the disk is writing. If unsynced records piled up until a checkpoint or the kernel
 * wrote them at once, every producer would stall. The pacer confirms no record and moves no recovery point, so durability does not
 * depend on it.
 */
public final class WriteBackPacer {
    private static final System.Logger LOG = System.getLogger(WriteBackPacer.class.getName());

    /** Files below a step are synced only while all files together have more than this many steps. */
    static final int TOTAL_STEPS = 16;

    /** A smaller part of a step is not worth a sync, because many partitions would use up the disk's operations. */
    static final int STEP_PARTS = 16;

    /** A file with this many steps shows that the pacer is falling behind, so no pause follows its sync. */
    static final int BEHIND_STEPS = 4;

    /** One slow sync must not stop the write-back for long. */
    static final Duration PAUSE_MAX = Duration.ofMillis(50);

    /** A commit of this size spends its time on bytes, and not on its sync. */
    static final int BULK_COMMIT_BYTES = 128 << 10;

    static final Duration WINDOW = Duration.ofMillis(250);

    /** The journal is saturated if bulk commits take this share of a window. */
    private static final double SATURATED_SHARE = 0.33;

    /** A longer saturation is an overload. Its write-back cannot be saved up for a quiet time. */
    static final Duration BURST = Duration.ofSeconds(10);

    /** @param bytes as of the pass's start, because they must not change during the sort */
    private record Unsynced(SegmentFile file, long bytes) {}

    private final FileHandleCache files;
    private final long stepBytes;
    private final Executor pool;
    private final Runnable onOverload;
    private final BooleanSupplier isDiskTheLimit;
    private final Clock clock;
    private final Scheduler scheduler;

    // Guarded by this.
    private long writtenAtCommit;
    private long writtenAtPass;
    private long windowStartNanos;
    private long bulkNanos;
    private boolean passing;

    /** Grows while the journal is saturated, and shrinks otherwise, so that one quiet window does not begin a new burst. */
    private long saturatedNanos;

    /** The second write of each byte then waits, so that a burst has the disk for itself. */
    private volatile boolean inBurst;

    /**
     * @param stepBytes a file with this many unsynced bytes is synced
     * @param pool runs one blocking sync at a time
     * @param onOverload runs repeatedly while the journal stays saturated beyond a burst. It must not block
     * @param isDiskTheLimit whether a saturation is known to be no burst, as when new segments have ended a bypass of the journal
     */
    public WriteBackPacer(
            FileHandleCache files,
            long stepBytes,
            Executor pool,
            Runnable onOverload,
            BooleanSupplier isDiskTheLimit,
            Clock clock,
            Scheduler scheduler) {
        this.onOverload = onOverload;
        this.isDiskTheLimit = isDiskTheLimit;
        this.files = files;
        this.stepBytes = stepBytes;
        this.pool = pool;
        this.clock = clock;
        this.scheduler = scheduler;
        this.windowStartNanos = clock.monotonicNanos();
    }

    /** Call it after each commit of the journal. It starts a pass over the files once another step was written. */
    public void onCommit(long commitNanos) {
        if (beginPassIfDue(commitNanos)) {
            later(Duration.ZERO, () -> syncNext(dueFiles()));
        }
    }

    private synchronized boolean beginPassIfDue(long commitNanos) {
        long written = files.writtenBytes();
        bulkNanos += written - writtenAtCommit >= BULK_COMMIT_BYTES ? commitNanos : 0;
        writtenAtCommit = written;
        long now = clock.monotonicNanos();
        if (now - windowStartNanos >= WINDOW.toNanos()) {
            endWindow(now - windowStartNanos);
            windowStartNanos = now;
        }
        if (passing || inBurst || written - writtenAtPass < stepBytes) {
            return false;
        }
        writtenAtPass = written;
        passing = true;
        return true;
    }

    private void endWindow(long nanos) {
        boolean saturated = bulkNanos >= SATURATED_SHARE * nanos;
        bulkNanos = 0;
        saturatedNanos = Math.max(0, Math.min(saturatedNanos + (saturated ? nanos : -nanos), 2 * BURST.toNanos()));
        inBurst = saturated && saturatedNanos < BURST.toNanos() && !isDiskTheLimit.getAsBoolean();
        if (saturated && !inBurst) {
            onOverload.run();
        }
    }

    private synchronized void endPass() {
        passing = false;
    }

    /** Largest first. */
    private Queue<SegmentFile> dueFiles() {
        List<Unsynced> unsynced = files.openFiles().stream()
                .map(file -> new Unsynced(file, file.unsyncedBytes()))
                .filter(each -> each.bytes() >= stepBytes / STEP_PARTS)
                .sorted(Comparator.comparingLong(Unsynced::bytes).reversed())
                .toList();
        long left =
                files.openFiles().stream().mapToLong(SegmentFile::unsyncedBytes).sum();
        Queue<SegmentFile> due = new ArrayDeque<>();
        for (Unsynced each : unsynced) {
            if (each.bytes() >= stepBytes || left > TOTAL_STEPS * stepBytes) {
                due.add(each.file());
                left -= each.bytes();
            }
        }
        return due;
    }

    private void syncNext(Queue<SegmentFile> due) {
        SegmentFile file = due.poll();
        if (file == null || inBurst) {
            endPass();
            return;
        }
        boolean behind = file.unsyncedBytes() >= BEHIND_STEPS * stepBytes;
        long begin = clock.monotonicNanos();
        try {
            file.syncWrites();
        } catch (IOException e) {
            // The file keeps the failure, and its log's next write or sync throws it.
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Cannot write back {0}: {1}. Check the disk.",
                    file.path(),
                    e.getMessage());
        } finally {
            long pauseNanos = behind ? 0 : Math.min(clock.monotonicNanos() - begin, PAUSE_MAX.toNanos());
            later(Duration.ofNanos(pauseNanos), () -> syncNext(due));
        }
    }

    /** Always uses a timer, because timers end before the pool does. */
    private void later(Duration pause, Runnable step) {
        scheduler.schedule(pause, () -> submit(step));
    }

    /** The pool starts its thread on demand, and throws an OutOfMemoryError if the operating system has none left. */
    private void submit(Runnable step) {
        try {
            pool.execute(step);
        } catch (OutOfMemoryError e) {
            endPass();
            throw e;
        }
    }
}
