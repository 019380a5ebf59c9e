package io.rowlock.log;

import io.rowlock.log.file.LogFiles;
import io.rowlock.log.file.PartitionMetadataFile;
import io.rowlock.log.file.SyncFailureMarker;
import io.rowlock.log.retention.ArrivalFiles;
import io.rowlock.log.retention.ArrivalTimes;
import io.rowlock.log.segment.ActiveSegment;
import io.rowlock.log.segment.Segment;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFullException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Syncs the content that a log had when the request was captured, while the owner thread continues to append.
 * {@link #run()} blocks and must run on a pool thread. Pass its result to {@link LogDurability#completeSync} on the
 * owner thread, exactly once.
 */
public final class SyncRequest {

    private final Disk disk;
    private final Path directory;
    private final int generation;
    private final long endOffset;
    private final List<Segment> closedSegments;
    private final ActiveSegment active;
    private final boolean withIndexes;
    private final boolean withDirectory;
    private final boolean withMetadata;
    private final byte @Nullable [] epochs;
    private final ArrivalTimes arrivals;
    private final JournalState.Release rolledEntries;
    private final AtomicBoolean released = new AtomicBoolean();

    /** Written before the outcome is handed over to the owner, which reads it. */
    private volatile boolean epochsPostponed;

    SyncRequest(
            Disk disk,
            Path directory,
            int generation,
            long endOffset,
            List<Segment> closedSegments,
            ActiveSegment active,
            boolean withIndexes,
            boolean withDirectory,
            boolean withMetadata,
            byte @Nullable [] epochs,
            ArrivalTimes arrivals,
            JournalState.Release rolledEntries) {
        this.disk = disk;
        this.directory = directory;
        this.generation = generation;
        this.endOffset = endOffset;
        this.closedSegments = closedSegments;
        this.active = active;
        this.withIndexes = withIndexes;
        this.withDirectory = withDirectory;
        this.withMetadata = withMetadata;
        this.epochs = epochs;
        this.arrivals = arrivals;
        this.rolledEntries = rolledEntries;
    }

    /** Everything below this offset is durable once {@link #run()} returned. */
    public long endOffset() {
        return endOffset;
    }

    /** Syncs the files. After an exception the log must go offline, because the state on disk is unknown. */
    public void run() throws IOException {
        try {
            sync();
        } finally {
            releaseFiles();
        }
    }

    /** Releases the file references taken at the capture. Idempotent. */
    void releaseFiles() throws IOException {
        if (released.compareAndSet(false, true)) {
            for (Segment segment : closedSegments) {
                segment.file().release();
            }
            active.file().release();
        }
    }

    private void sync() throws IOException {
        if (epochs != null && !arrivals.isEmpty()) {
            replaceArrivals();
        }
        for (Segment segment : closedSegments) {
            syncClosed(segment);
        }
        rolledEntries.run();
        // The producer snapshot at the end of a closed segment is named after the next segment's base offset.
        for (int i = 0; i < closedSegments.size(); i++) {
            long next =
                    i + 1 < closedSegments.size() ? closedSegments.get(i + 1).baseOffset() : active.baseOffset();
            Path snapshot = LogFiles.snapshot(directory, next);
            syncIfExists(snapshot);
        }
        active.file().sync();
        if (withIndexes) {
            active.syncIndexes();
        }
        if (epochs != null && !epochsPostponed) {
            replaceEpochs(epochs);
        } else if (withDirectory) {
            disk.syncDirectory(directory);
        }
        if (withMetadata) {
            PartitionMetadataFile.sync(disk, directory);
        }
    }

    /**
     * On a full disk the old file stays. The recovery point then does not advance, so recovery rebuilds the newer
     * epochs from the batches.
     */
    private void replaceEpochs(byte[] content) throws IOException {
        try {
            disk.replace(directory.resolve(LogFiles.EPOCHS), content);
        } catch (DiskFullException e) {
            epochsPostponed = true;
            disk.syncDirectory(directory);
        }
    }

    /** It precedes the records, which would expire early if they alone survived a power loss. */
    private void replaceArrivals() throws IOException {
        try {
            new ArrivalFiles(disk, directory).writeDurably(arrivals);
        } catch (DiskFullException e) {
            epochsPostponed = true;
            disk.syncDirectory(directory);
            syncIfExists(directory.resolve(LogFiles.UNSYNCED_ARRIVALS));
        }
    }

    private void syncIfExists(Path path) throws IOException {
        try {
            SyncFailureMarker.sync(disk, path);
        } catch (NoSuchFileException e) {
            // Its segment was deleted, so the file is no longer needed.
            return;
        }
    }

    private void syncClosed(Segment segment) throws IOException {
        try {
            segment.file().sync();
            segment.syncIndexes();
        } catch (NoSuchFileException e) {
            // A segment that was deleted since the capture needs no sync.
            if (!segment.isDeleted()) {
                throw e;
            }
        }
    }

    void postponeEpochs() {
        epochsPostponed = epochs != null;
    }

    /** Whether a full disk or a truncation has left the leader epoch file unwritten. Everything else is durable. */
    boolean epochsPostponed() {
        return epochsPostponed;
    }

    int generation() {
        return generation;
    }

    /** The base offset of the active segment at the capture. */
    long activeBaseOffset() {
        return active.baseOffset();
    }

    boolean withMetadata() {
        return withMetadata;
    }

    boolean withIndexes() {
        return withIndexes;
    }
}
