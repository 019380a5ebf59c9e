package io.rowlock.broker.erasure;

import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.RepairAccess;
import io.rowlock.broker.partition.cleaner.LogCleaner;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.LogView;
import io.rowlock.log.compaction.CompactionConfig;
import io.rowlock.log.compaction.TrimmedRecords;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.message.EraseDeletedRequest.ErasureGoal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Brings one replica's log to the goals of the rounds. Thread-safe, and blocks on the disk. */
final class LogErasure {

    /** The log had no records below {@code start}. */
    private record Trimmed(long start, long truncationCount) {}

    private final Partition partition;
    private final LogCleaner cleaner;
    private final ErasureContext node;
    private final Consumer<Supplier<CompletionStage<?>>> queue;
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile Trimmed trimmed = new Trimmed(0, 0);
    private volatile long rolledFor;
    private volatile String failure = "";

    /** @param queue runs the work of all replicas one at a time */
    LogErasure(
            Partition partition,
            LogCleaner cleaner,
            ErasureContext node,
            Consumer<Supplier<CompletionStage<?>>> queue) {
        this.partition = partition;
        this.cleaner = cleaner;
        this.node = node;
        this.queue = queue;
    }

    /** Starts the next step, and returns what the log waits for, or null. */
    @Nullable
    String advance(PartitionView view, ErasureGoal goal) {
        LogSnapshot log = view.openLog();
        if (log.startOffset() < goal.start()) {
            return "it has not adopted the log start offset";
        }
        if (goal.end() > log.startOffset() && cleaner.cleanedUntil(partition) < goal.end()) {
            // The markers of earlier transactions must be in closed segments too.
            if (view.lastStableOffset() < goal.end()) {
                return "it is behind, or has an open transaction";
            }
            LogView segments = log.latestView();
            long activeBase = segments.segmentBaseOffset(segments.segmentCount() - 1);
            if (rolledFor != goal.end() || log.compactableUntil(activeBase) < goal.end()) {
                run(() -> partition.repairAccess().closeSegment(Long.MAX_VALUE).thenRun(() -> rolledFor = goal.end()));
            }
            CompactionConfig config = partition.settings().compaction();
            return "it is not compacted yet"
                    + (config != null && config.minLagMillis() > 0
                            ? ", and min.compaction.lag.ms counts from the records' timestamps or arrivals"
                            : "")
                    + failure;
        }
        Trimmed known = trimmed;
        if (log.firstSegmentOffset() >= goal.start()
                || (known.start() >= goal.start() && known.truncationCount() == log.truncationCount())) {
            return null;
        }
        run(() -> trim(log));
        return "its first segment has deleted records" + failure;
    }

    private CompletionStage<Void> trim(LogSnapshot log) {
        RepairAccess access = partition.repairAccess();
        return access.closeSegment(log.firstSegmentOffset())
                .thenCompose(closed -> access.withIdleSegments(input -> Stages.supply(
                                node.thread(),
                                () -> TrimmedRecords.removeFrom(
                                        log.repair().environment(),
                                        input,
                                        node.diskReserveBytes(),
                                        partition.compaction()::isStopping))
                        .thenCompose(replacement -> replacement.isEmpty()
                                ? CompletableFuture.<Void>completedFuture(null)
                                : access.swap(
                                        replacement.get(), node.thread(), files -> cleaner.delete(partition, files)))
                        .thenRun(() -> trimmed = new Trimmed(input.view().logStartOffset(), log.truncationCount()))));
    }

    private void run(Supplier<CompletionStage<Void>> step) {
        if (busy.compareAndSet(false, true)) {
            queue.accept(() -> Stages.call(step).handle((done, thrown) -> {
                failure = thrown == null ? "" : " (" + OutageLogger.reason(thrown) + ")";
                busy.set(false);
                if (thrown != null) {
                    LogCleaner.reportDamage(partition, Stages.cause(thrown));
                }
                return true;
            }));
        }
    }
}
