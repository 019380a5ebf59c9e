package io.rowlock.log;

import io.rowlock.log.epoch.LeaderEpochs;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.file.PartitionMetadataFile;
import io.rowlock.log.producer.ProducerState;
import io.rowlock.log.producer.ProducerStateStore;
import io.rowlock.log.segment.ActiveSegment;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Cuts the end off a log, and makes producer state and epochs what is left of them. Confined to the log's owner, with nothing
 * staged; blocks until a cut is durable.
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
            SegmentRemoval turnover,
            ProducerState producers,
            ProducerStateStore replay,
            SyncState sync) {
        this.environment = environment;
        this.disk = environment.disk();
        this.directory = directory;
        this.recoveryPoints = recoveryPoints;
        this.contents = contents;
        this.removal = turnover;
        this.producers = producers;
        this.producerStore = replay;
        this.sync = sync;
    }

    /** As {@link PartitionLog#truncateTo}, for an offset that the log holds. */
    void truncateTo(long offset, LogConfig config) throws IOException {
        SegmentTruncator cutter = new SegmentTruncator(environment, directory, config);
        SegmentTruncator.TruncationPoint point = cutter.findTruncationPoint(contents.view(), offset);
        // Not only to the cut: indexes below a recovery point are trusted, and the cut segment's are written anew.
        recoveryPoints.lowerTo(point.segmentBaseOffset(), point.offset());
        if (point.offset() <= contents.logStartOffset()) {
            deleteEpochCheckpoint();
        }
        producerStore.deleteSnapshotsAfter(point.offset());
        apply(cutter.truncate(contents.view(), point));
        contents.setLogStartOffset(Math.min(contents.logStartOffset(), contents.nextOffset()));
        finish(contents.epochs().truncateFromEnd(contents.nextOffset()));
    }

    /** As {@link PartitionLog#truncateFullyAndStartAt}. */
    void truncateFullyAndStartAt(long offset, LogConfig config) throws IOException {
        // What left the log must not come back with what a crash in between can leave: any first part of the old log.
        removal.renameDeletedSegments();
        recoveryPoints.lowerTo(0, 0);
        deleteEpochCheckpoint();
        producerStore.deleteSnapshotsAfter(-1);
        sync.onFullTruncation();
        apply(new SegmentTruncator(environment, directory, config).truncateFully(contents.view(), offset));
        contents.setLogStartOffset(offset);
        finish(LeaderEpochs.NONE);
    }

    /** As {@link PartitionLog#rollBackFailedWrite()}. */
    void rollBackFailedWrite(List<ActiveSegment> unfinished, LogConfig config) throws IOException {
        SegmentTruncator cutter = new SegmentTruncator(environment, directory, config);
        cutter.deleteUnfinished(unfinished);
        LeaderEpochs before = contents.view().epochs();
        apply(cutter.truncateUnpublished(contents.view()));
        finish(before);
    }

    private void apply(SegmentTruncator.Result remains) throws IOException {
        contents.applyTruncation(remains);
        remains.retireReplaced();
    }

    /** Before nothing is left that would contradict the file: a start would believe that the log once had what it says. */
    private void deleteEpochCheckpoint() throws IOException {
        disk.deleteIfExists(directory.resolve(LogFiles.EPOCHS));
        disk.syncDirectory(directory);
    }

    private void finish(LeaderEpochs remaining) throws IOException {
        if (sync.takeMetadataUnsynced()) {
            PartitionMetadataFile.sync(disk, directory);
        }
        // The file follows with the next sync: until then a start finds in it what the log no longer has, and drops
        // that.
        contents.setEpochs(remaining);
        contents.publish(contents.view().closedSegments());
        producerStore.load(contents.view(), producers, environment.clock().wallMillis());
    }
}
