package io.rowlock.broker.partition;

import io.rowlock.broker.partition.storage.CompactionState;
import io.rowlock.log.LogFailedException;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.compaction.CompactionInput;
import io.rowlock.log.compaction.SegmentReplacement;
import io.rowlock.log.directory.LogDirectory.Checkpoint;
import io.rowlock.log.segment.SegmentDeletion;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What makes a partition's log smaller and keeps it tidy, whatever the replica's role is. Confined to the partition's owner. */
public final class LogMaintenance {
    private final Partition partition;
    private final PartitionOwner owner;
    private final ReplicaLog log;
    private final PublishedView published;
    private final CompactionState compaction;

    LogMaintenance(
            Partition partition,
            PartitionOwner owner,
            ReplicaLog log,
            PublishedView published,
            CompactionState compaction) {
        this.partition = partition;
        this.owner = owner;
        this.log = log;
        this.published = published;
        this.compaction = compaction;
    }

    /**
     * Has the log begin at {@code offset}, which the directory keeps already; returns the segments that left it, or null. To be
     * called {@link #whenWritten}.
     *
     * @param cuts how often the log had been cut when somebody asked: if it was cut since, the directory keeps nothing of this
     * @param activeToo whether at the log's end the active segment leaves as well
     */
    @Nullable
    SegmentDeletion advanceLogStart(long offset, long cuts, boolean activeToo) {
        owner.assertOwned();
        PartitionLog current = log.log();
        if (current == null || current.truncationCount() != cuts) {
            return null;
        }
        boolean begun = log.change("cannot begin at offset " + offset, target -> {
            if (activeToo) {
                target.deleteSegmentsBefore(offset);
            } else {
                target.advanceLogStart(offset);
            }
        });
        if (!begun) {
            return null;
        }
        if (partition.view().snapshot() != null) {
            published.publish(partition, partition.view().with(log.snapshot()));
        }
        return current.takeDeletion();
    }

    /** Writes the staged batches and then runs {@code task}. Defers the task while a write that hit a full disk is rolled back. */
    void whenWritten(Runnable task) {
        partition.writeStaged();
        if (log.rollingBack()) {
            owner.execute(partition, () -> whenWritten(task));
        } else {
            task.run();
        }
    }

    /** Runs a truncation later, on the owner's own thread, when no batch is staged and no sync or compaction is running. */
    void runExclusively(Runnable task) {
        owner.execute(
                partition, () -> compaction.pauseThen(() -> log.whenNotSyncing(() -> runWhileCompactionPaused(task))));
    }

    private void runWhileCompactionPaused(Runnable task) {
        partition.writeStaged();
        if (log.rollingBack()) {
            compaction.resume();
            runExclusively(task);
            return;
        }
        try {
            task.run();
        } finally {
            compaction.resume();
        }
    }

    /**
     * Syncs the log and its indexes, so that recovery after a crash can skip the current content.
     *
     * @param done receives the checkpoint, or null if the log is not open or fails
     */
    public void checkpoint(Consumer<@Nullable Checkpoint> done) {
        owner.assertOwned();
        log.whenNotSyncing(() -> {
            partition.writeStaged();
            PartitionLog current = log.log();
            if (current == null || !log.startCheckpoint()) {
                done.accept(null);
                return;
            }
            log.whenNotSyncing(() -> done.accept(
                    log.log() == current
                            ? Checkpoint.of(current, published.get().highWatermark())
                            : null));
        });
    }

    public void expireProducers() {
        owner.assertOwned();
        PartitionLog current = log.log();
        if (current != null) {
            current.expireProducers();
        }
    }

    /** Gives up what only a log in use needs, if this one was not written to since the last call. */
    public void releaseIndexesIfIdle() {
        owner.assertOwned();
        if (log.isUsable() && !partition.isClosing() && !partition.hasStagedAppends()) {
            if (log.change("cannot write its indexes", PartitionLog::releaseResourcesIfIdle)) {
                publishLog();
            }
        }
    }

    /** What a compaction of the log works on; null if none may begin now. */
    public @Nullable CompactionInput beginCompaction() throws LogFailedException {
        owner.assertOwned();
        PartitionLog current = log.log();
        return current == null || partition.isClosing() || log.rollingBack()
                ? null
                : compaction.begin(current, partition.isFullyReplicated());
    }

    /** Has readers find what a compaction wrote instead of what it read. */
    public void publishCompacted(SegmentReplacement replacement) throws LogFailedException {
        owner.assertOwned();
        partition.writeStaged();
        compaction.publishReplacement(replacement);
        publishLog();
    }

    /** The compacted segment has its names; returns the segments that can go. */
    public @Nullable SegmentDeletion finishCompacted() throws LogFailedException {
        owner.assertOwned();
        partition.writeStaged();
        SegmentDeletion files = compaction.endReplacement();
        publishLog();
        return files;
    }

    private void publishLog() {
        PartitionLog current = log.log();
        if (current != null) {
            published.refreshSnapshot(current);
        }
    }
}
