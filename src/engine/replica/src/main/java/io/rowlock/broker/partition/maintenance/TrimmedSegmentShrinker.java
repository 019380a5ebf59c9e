package io.rowlock.broker.partition.maintenance;

import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.RepairAccess;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.cleaner.LogCleaner;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.compaction.TrimmedRecords;
import io.rowlock.ports.Clock;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Frees the space of trimmed records that share their segment with later ones. A trim ends at the high watermark, so one uncommitted
 * record would otherwise keep a disk full. Thread-safe.
 */
public final class TrimmedSegmentShrinker {
    private static final System.Logger LOG = System.getLogger(TrimmedSegmentShrinker.class.getName());

    /** A pass may read whole segments in vain, so the next one waits this many times as long as it took. */
    private static final int IDLE_FACTOR = 4;

    private final ReplicaManager partitions;
    private final LogCleaner cleaner;
    private final long reserveBytes;
    private final Clock clock;
    private final Executor thread;
    private final OutageLogger outage;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile long dueNanos;

    /** @param reserveBytes the free space that a new segment must leave */
    public TrimmedSegmentShrinker(
            ReplicaManager partitions, LogCleaner cleaner, long reserveBytes, Clock clock, Executor thread) {
        this.partitions = partitions;
        this.cleaner = cleaner;
        this.reserveBytes = reserveBytes;
        this.clock = clock;
        this.thread = thread;
        this.outage = new OutageLogger(clock, LOG, "Freeing the space of trimmed records");
        this.dueNanos = clock.monotonicNanos();
    }

    /** Starts a pass over all partitions, if one is due. */
    public void makeRoom() {
        long began = clock.monotonicNanos();
        if (began - dueNanos < 0 || !running.compareAndSet(false, true)) {
            return;
        }
        Iterator<Partition> left = partitions
                .all()
                .filter(TrimmedSegmentShrinker::isTrimmed)
                .toList()
                .iterator();
        List<Throwable> failures = new ArrayList<>();
        Stages.repeat(
                        thread,
                        () -> !left.hasNext()
                                ? CompletableFuture.completedFuture(false)
                                : shrink(left.next()).thenApply(done -> true).exceptionally(failures::add))
                .thenRun(() -> {
                    failures.stream().findFirst().ifPresentOrElse(outage::failed, outage::succeeded);
                    long now = clock.monotonicNanos();
                    dueNanos = now + IDLE_FACTOR * (now - began);
                    running.set(false);
                });
    }

    private static boolean isTrimmed(Partition partition) {
        LogSnapshot log = partition.view().snapshot();
        return log != null
                && log.firstSegmentOffset() < log.startOffset()
                && !partition.settings().remote().tiered();
    }

    private CompletionStage<Void> shrink(Partition partition) {
        LogSnapshot log = partition.view().snapshot();
        if (log == null) {
            return CompletableFuture.completedFuture(null);
        }
        return Stages.supply(thread, () -> TrimmedRecords.fillHalfOfFirstSegment(log.latestView()))
                .thenCompose(
                        worthwhile -> worthwhile ? rewrite(partition, log) : CompletableFuture.completedFuture(null));
    }

    private CompletionStage<Void> rewrite(Partition partition, LogSnapshot log) {
        RepairAccess access = partition.repairAccess();
        return access.closeSegment(log.firstSegmentOffset())
                .thenCompose(closed -> access.withIdleSegments(input -> Stages.supply(
                                thread,
                                () -> TrimmedRecords.shrinkFirstSegment(
                                        log.repair().environment(),
                                        input,
                                        reserveBytes,
                                        partition.compaction()::isStopping))
                        .thenCompose(shrunk -> shrunk.map(segment ->
                                        access.swap(segment, thread, files -> cleaner.delete(partition, files)))
                                .orElseGet(() -> CompletableFuture.completedFuture(null)))));
    }
}
