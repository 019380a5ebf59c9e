package io.rowlock.log;

import io.rowlock.log.epoch.LeaderEpochs;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.file.PartitionMetadataFile;
import io.rowlock.log.file.TruncationMarker;
import io.rowlock.log.producer.ProducerState;
import io.rowlock.log.producer.ProducerStateStore;
import io.rowlock.log.segment.ActiveSegment;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFullException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Truncates a log, and brings its producer state and leader epochs in line. Confined to the owner thread. Requires that
 * nothing is staged, and blocks until the truncation is durable.
 */
final class LogTruncation {

    private final LogEnvironment environment;
    private final Disk disk;
    private final Path directory;
    private final LogOpenContext.RecoveryPoints recoveryPoints;
    private final LogContents contents;
    private final SegmentRemoval removal;
    private final ProducerState producers;
    private final ProducerStateStore producerStore;
    private final SyncState sync;

    LogTruncation(
            LogEnvironment environment,
            Path directory,
            LogOpenContext.RecoveryPoints recoveryPoints,
            LogContents contents,
            SegmentRemoval removal,
            ProducerState producers,
            ProducerStateStore producerStore,
            SyncState sync) {
        this.environment = environment;
        this.disk = environment.disk();
        this.directory = directory;
        this.recoveryPoints = recoveryPoints;
        this.contents = contents;
        this.removal = removal;
        this.producers = producers;
        this.producerStore = producerStore;
        this.sync = sync;
    }

    /** As {@link PartitionLog#truncateTo}, for an offset that the log holds. */
    void truncateTo(long offset, LogConfig config) throws IOException {
        SegmentTruncator truncator = new SegmentTruncator(environment, directory, config);
        SegmentTruncator.TruncationPoint point = truncator.findTruncationPoint(contents.view(), offset);
        // Lower to the segment's base offset: its indexes are rebuilt, and indexes below the recovery point are
        // trusted.
        lowerCheckpoints(point.segmentBaseOffset(), point.offset());
        TruncationMarker.create(disk, directory);
        if (point.offset() <= contents.logStartOffset()) {
            deleteEpochCheckpoint();
        }
        producerStore.deleteSnapshotsAfter(point.offset());
        apply(truncator.truncate(contents.view(), point));
        contents.setLogStartOffset(Math.min(contents.logStartOffset(), contents.nextOffset()));
        finish(contents.epochs().truncateFromEnd(contents.nextOffset()));
    }

    /** As {@link PartitionLog#truncateFullyAndStartAt}. */
    void truncateFullyAndStartAt(long offset, byte @Nullable [] producerSnapshot, LogConfig config) throws IOException {
        // A crash here can leave any prefix of the old log. Deleted segments must not reappear with it.
        removal.renameDeletedSegments();
        discardOutdatedEpochs();
        lowerCheckpoints(0, 0);
        replaceEvictedProducers(producerSnapshot, offset);
        TruncationMarker.create(disk, directory);
        deleteEpochCheckpoint();
        producerStore.deleteSnapshotsAfter(-1);
        sync.onFullTruncation();
        apply(new SegmentTruncator(environment, directory, config).truncateFully(contents.view(), offset));
        contents.setLogStartOffset(offset);
        finish(LeaderEpochs.NONE);
    }

    /** As {@link PartitionLog#rollBackFailedWrite()}. */
    void rollBackFailedWrite(List<ActiveSegment> unfinished, LogConfig config) throws IOException {
        SegmentTruncator truncator = new SegmentTruncator(environment, directory, config);
        TruncationMarker.create(disk, directory);
        truncator.deleteUnfinished(
                contents.view().segmentBaseOffset(contents.view().segmentCount() - 1), unfinished);
        LeaderEpochs before = contents.view().epochs();
        apply(truncator.truncateUnpublished(contents.view()));
        finish(before);
    }

    /** Outdated epochs may cover deleted segments. Without the checkpointed log start, recovery would report those as missing. */
    private void discardOutdatedEpochs() throws IOException {
        sync.postponeCapturedEpochs();
        if (!sync.areEpochsDurable() && contents.view().segmentBaseOffset(0) > 0) {
            sync.epochsChanged();
            deleteEpochCheckpoint();
        }
    }

    /** This step writes data, so a full disk can reject it. It runs before any record is removed. */
    private void lowerCheckpoints(long recoveryPoint, long logStart) throws IOException {
        try {
            recoveryPoints.lowerTo(recoveryPoint, logStart);
        } catch (DiskFullException e) {
            throw new TruncationPostponedException(directory, e);
        }
    }

    private void replaceEvictedProducers(byte @Nullable [] snapshot, long offset) throws IOException {
        try {
            if (snapshot == null) {
                producerStore.evicted().delete();
            } else {
                producerStore.evicted().replace(snapshot, offset);
            }
        } catch (DiskFullException e) {
            throw new TruncationPostponedException(directory, e);
        }
    }

    private void apply(SegmentTruncator.Result result) throws IOException {
        contents.applyTruncation(result);
        result.retireReplaced();
    }

    /** Call before the log is emptied. Without batches, recovery could not tell that the epoch file is stale. */
    private void deleteEpochCheckpoint() throws IOException {
        disk.deleteIfExists(directory.resolve(LogFiles.EPOCHS));
        disk.syncDirectory(directory);
    }

    private void finish(LeaderEpochs remaining) throws IOException {
        TruncationMarker.delete(disk, directory);
        if (sync.takeMetadataUnsynced()) {
            PartitionMetadataFile.sync(disk, directory);
        }
        // The next sync writes the epoch file. Until then, recovery drops the entries beyond the log end.
        contents.setEpochs(remaining);
        contents.publish(contents.view().closedSegments());
        producerStore.load(contents.view(), producers, environment.clock().wallMillis());
    }
}
