package io.rowlock.log;

import io.rowlock.log.epoch.LeaderEpochs;
import io.rowlock.log.file.SegmentFile;
import io.rowlock.log.recovery.LogRecovery;
import io.rowlock.log.segment.Segment;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFullException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which part of a log is durable, and what the next sync must cover. A write becomes durable through a sync of the
 * log's files, or through the journal. Confined to the partition's owner thread.
 *
 * <p>A replica confirms only a contiguous prefix of its log, so a journaled write also waits for a running sync of
 * earlier writes. A crash could otherwise leave a hole before a confirmed record.
 */
final class SyncState {

    private final Disk disk;
    private final Path directory;
    private final JournalState journal;

    /** Closed segments that were not synced since they were closed, oldest first. */
    private final List<Segment> unsynced;

    /** The segments that the in-flight sync covers and that are still in the log. */
    private final List<Segment> beingSynced = new ArrayList<>();

    private long durableEndOffset;

    /** Everything below this offset is durable, in the journal, or covered by the in-flight sync. */
    private long requestedEndOffset;

    /** The size of the active segment when the last sync was captured, and when the last successful one was. */
    private int capturedSize;

    private int syncedSize;

    /** Whether a sync was captured since the last journaled write. */
    private boolean capturedSinceJournaled;

    private boolean useJournal;
    private long recoveryPoint;
    private boolean newFiles = true;
    private boolean metadataUnsynced;
    private boolean epochsChanged;

    /** The disk was too full for the epoch file. The next sync retries it, but this alone triggers no sync. */
    private boolean epochsPostponed;

    /** An epoch has no record yet. It is written with the next sync, but triggers none. */
    private boolean epochAssigned;

    private boolean inFlight;
    private @Nullable SyncRequest inFlightRequest;
    private Captured captured = Captured.NOTHING;
    private int generation;

    /** The pending work, besides records, that the in-flight sync took over. */
    private record Captured(boolean newFiles, boolean epochsChanged, boolean epochsPostponed, boolean epochAssigned) {
        static final Captured NOTHING = new Captured(false, false, false, false);
    }

    SyncState(Disk disk, Path directory, JournalState journal, LogRecovery.Recovered recovered) {
        this.disk = disk;
        this.directory = directory;
        this.journal = journal;
        this.unsynced = new ArrayList<>(recovered.unsynced());
        this.durableEndOffset = recovered.durableEndOffset();
        this.requestedEndOffset = recovered.durableEndOffset();
        this.recoveryPoint = recovered.durableEndOffset();
        this.epochsChanged = recovered.epochsChanged();
    }

    long durableEndOffset() {
        return durableEndOffset;
    }

    long recoveryPoint() {
        return recoveryPoint;
    }

    boolean inFlight() {
        return inFlight;
    }

    long requestedEndOffset() {
        return requestedEndOffset;
    }

    void useJournal(boolean use) {
        useJournal = use;
    }

    /**
     * Journals a write if that is enough to make it durable. It is not if an earlier write still needs a sync, or if
     * files or leader epochs have changed.
     */
    void onWritten(StagedGroup group, long startOffset, long endOffset) {
        boolean filesDurable = !newFiles && !metadataUnsynced && unsynced.isEmpty() && !captured.newFiles();
        boolean epochsDurable = !epochsChanged && !epochsPostponed && !epochAssigned;
        if (useJournal && startOffset == requestedEndOffset && filesDurable && epochsDurable) {
            int durablePosition = inFlight && capturedSinceJournaled ? syncedSize : group.position();
            if (journal.append(group, durablePosition, startOffset, endOffset)) {
                requestedEndOffset = endOffset;
                capturedSinceJournaled = false;
            }
        }
    }

    /** Advances the durable end offset over the committed journal entries. Throws if a commit has failed. */
    void confirmJournaled() throws IOException {
        durableEndOffset = journal.confirm(durableEndOffset);
    }

    void onRoll(Segment closed) {
        unsynced.add(closed);
        newFiles = true;
    }

    /** Notes that the directory and {@code partition.metadata} are not durable yet. */
    void metadataUnsynced() {
        metadataUnsynced = true;
    }

    /** Returns and clears the flag that {@link #metadataUnsynced()} sets. If it was set, the caller syncs both. */
    boolean takeMetadataUnsynced() {
        boolean unsynced = metadataUnsynced;
        metadataUnsynced = false;
        return unsynced;
    }

    /** The sync that writes the leader epochs also writes the arrival times, so the same flags serve both. */
    void arrivalsChanged() {
        epochsChanged();
    }

    void epochsChanged() {
        epochsChanged = true;
    }

    /**
     * Notes that a leader epoch began at the log end. This triggers no sync: an epoch without records does not change
     * any epoch's end offset, and thousands of partitions may change leaders at once.
     */
    void epochAssigned() {
        epochAssigned = true;
    }

    /** Leaves the epoch file to the next sync, if the captured one has not written it yet. */
    void postponeCapturedEpochs() {
        if (inFlightRequest != null) {
            inFlightRequest.postponeEpochs();
        }
    }

    /** See {@link LogDurability#areEpochsDurable}. */
    boolean areEpochsDurable() {
        boolean beingWritten = captured.epochsChanged() || captured.epochsPostponed() || captured.epochAssigned();
        return !epochsChanged && !epochsPostponed && !epochAssigned && !beingWritten;
    }

    /** Whether the data and the indexes are durable, so that the next start scans nothing even without another sync. */
    boolean isFullySynced(long logEndOffset) {
        return !inFlight && recoveryPoint == logEndOffset && !epochsChanged && !epochsPostponed && unsynced.isEmpty();
    }

    @Nullable
    SyncRequest capture(LogView view, LeaderEpochs epochs, boolean withIndexes) {
        boolean anythingNew = view.logEndOffset() > requestedEndOffset || epochsChanged || !unsynced.isEmpty();
        if (inFlight || (!anythingNew && !withIndexes)) {
            return null;
        }
        SyncRequest request = new SyncRequest(
                disk,
                directory,
                generation,
                view.logEndOffset(),
                List.copyOf(unsynced),
                view.activeSegment(),
                withIndexes,
                newFiles,
                metadataUnsynced,
                epochsChanged || epochAssigned || epochsPostponed ? epochs.encode() : null,
                view.arrivals(),
                journal.releaseIfRolled(view.activeSegment().baseOffset()));
        for (Segment segment : unsynced) {
            retain(segment.file());
        }
        retain(view.activeSegment().file());
        beginSync();
        requestedEndOffset = view.logEndOffset();
        capturedSize = view.segmentSizeInBytes(view.segmentCount() - 1);
        capturedSinceJournaled = true;
        inFlight = true;
        inFlightRequest = request;
        return request;
    }

    private void beginSync() {
        beingSynced.addAll(unsynced);
        unsynced.clear();
        captured = new Captured(newFiles, epochsChanged, epochsPostponed, epochAssigned);
        newFiles = false;
        epochsChanged = false;
        epochsPostponed = false;
        epochAssigned = false;
    }

    /** Returns the work of a failed or stale sync to the next one, because its effect is unknown. */
    private void requeue() {
        unsynced.addAll(0, beingSynced);
        newFiles |= captured.newFiles();
        epochsChanged |= captured.epochsChanged();
        epochsPostponed |= captured.epochsPostponed();
        epochAssigned |= captured.epochAssigned();
    }

    private static void retain(SegmentFile file) {
        if (!file.tryRetain()) {
            throw new IllegalStateException(file.path() + " is closed");
        }
    }

    /** Returns whether the request was captured after the last truncation. */
    boolean complete(SyncRequest request, boolean synced) throws IOException {
        inFlight = false;
        inFlightRequest = null;
        request.releaseFiles();
        if (synced && request.withMetadata()) {
            metadataUnsynced = false;
        }
        epochsPostponed |= request.epochsPostponed();
        boolean current = request.generation() == generation;
        if (synced && current) {
            durableEndOffset = Math.max(durableEndOffset, request.endOffset());
            syncedSize = capturedSize;
        }
        if (synced && current && !epochsPostponed) {
            // Closed segments are synced with their indexes in any case.
            recoveryPoint =
                    request.withIndexes() ? request.endOffset() : Math.max(recoveryPoint, request.activeBaseOffset());
        }
        if (!synced || !current) {
            requeue();
        }
        beingSynced.clear();
        captured = Captured.NOTHING;
        return current;
    }

    /**
     * Records a truncation to {@code offset}, with the active segment at {@code activeBase}. Invalidates an in-flight
     * sync.
     */
    void onTruncation(long offset, long activeBase) {
        // An in-flight sync may stop at a deleted file before it writes the epochs.
        epochsChanged |= inFlight;
        generation++;
        durableEndOffset = Math.min(durableEndOffset, offset);
        requestedEndOffset = durableEndOffset;
        journal.clearPending();
        recoveryPoint = Math.min(recoveryPoint, offset);
        unsynced.removeIf(segment -> segment.baseOffset() >= activeBase);
        beingSynced.removeIf(segment -> segment.baseOffset() >= activeBase);
        newFiles = true;
    }

    /** Records that all segments were deleted. */
    void onFullTruncation() {
        unsynced.clear();
        beingSynced.clear();
    }

    /** Throws unless the log is fully synced. */
    void requireFullySynced(long logEndOffset) throws IOException {
        if (inFlight) {
            throw new IllegalStateException(directory + " is being synced");
        }
        if (!isFullySynced(logEndOffset)) {
            throw new DiskFullException("no disk space for the indexes or leader epochs of " + directory, null);
        }
    }

    void onSegmentDeleted(Segment segment) {
        unsynced.remove(segment);
        beingSynced.remove(segment);
    }
}
