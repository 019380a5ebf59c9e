package io.rowlock.log;

import io.rowlock.ports.DiskFullException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Makes a log's writes durable, by syncs or through the journal. Confined to the partition's owner thread, while the syncs
 * themselves run concurrently with appends.
 *
 * <p>If a full disk rejects the leader epochs, records still become durable. Only the recovery point waits, because a
 * start reads the epochs beyond it from the batches.
 */
public final class LogDurability {

    private final Path directory;
    private final LogHealth health;
    private final LogContents contents;
    private final LogAppender appender;
    private final SyncState sync;
    private final JournalState journal;

    LogDurability(
            Path directory,
            LogHealth health,
            LogContents contents,
            LogAppender appender,
            SyncState sync,
            JournalState journal) {
        this.directory = directory;
        this.health = health;
        this.contents = contents;
        this.appender = appender;
        this.sync = sync;
        this.journal = journal;
    }

    /**
     * Returns a request that makes all writes so far durable. Returns null if all are synced or in the journal, or if a sync is in
     * flight; the next request then covers the newer writes. Each request must be passed to {@link #completeSync}.
     */
    public @Nullable SyncRequest captureSync() throws LogFailedException {
        health.requireUsable();
        return sync.capture(contents.view(), contents.epochs(), false);
    }

    /**
     * Like {@link #captureSync()}, but includes the indexes, so that {@link #recoveryPoint()} reaches the durable end
     * offset. Returns null only while a sync is in flight.
     */
    public @Nullable SyncRequest captureCheckpoint() throws IOException {
        appender.requireUsableAndNothingStaged();
        try {
            if (!sync.inFlight()) {
                contents.active().appendFinalTimeIndexEntry();
                contents.active().writeIndexes();
            }
        } catch (DiskFullException e) {
            // The index entries stay in memory. The records can still be synced, but the recovery point cannot advance.
            return sync.capture(contents.view(), contents.epochs(), false);
        } catch (IOException e) {
            throw health.fail("cannot write indexes to " + directory, e);
        }
        return sync.capture(contents.view(), contents.epochs(), true);
    }

    /**
     * Applies the result of a sync and returns the durable end offset. An error fails the log; see {@link PartitionLog#isFailed}.
     * If the log was truncated since the capture, both success and a missing file are ignored.
     */
    public long completeSync(SyncRequest request, @Nullable IOException error) throws IOException {
        boolean current = sync.complete(request, error == null);
        boolean goneByTruncation = !current && error instanceof NoSuchFileException;
        if (error != null && !goneByTruncation && !health.isFailed()) {
            health.fail("cannot sync " + directory, error);
        }
        confirmJournaled();
        return sync.durableEndOffset();
    }

    /** Sets whether small writes are copied to the journal. The caller then has it committed; see {@link #confirmJournaled}. */
    public void useJournal(boolean use) {
        sync.useJournal(use);
    }

    /** Whether writes in the journal are not durable yet. */
    public boolean awaitsJournal() {
        return journal.hasPending();
    }

    /** Advances {@link #durableEndOffset()} after a commit of the journal. A failed commit fails the log. */
    public void confirmJournaled() throws LogFailedException {
        try {
            if (!health.isFailed()) {
                sync.confirmJournaled();
            }
        } catch (IOException e) {
            throw health.fail("cannot sync " + directory, e);
        }
    }

    /** Everything below this offset is durable, or will be without another {@link #captureSync()}. */
    public long requestedEndOffset() {
        return sync.requestedEndOffset();
    }

    /** Everything below this offset survives a crash of the machine. */
    public long durableEndOffset() {
        return sync.durableEndOffset();
    }

    /** Whether the epoch file is current, so that recovery needs no batch to know the leader epochs. */
    public boolean areEpochsDurable() {
        return sync.areEpochsDurable();
    }

    /** Whether {@link PartitionLog#close} has nothing left to sync. */
    public boolean isFullySynced() {
        return appender.nothingStaged() && sync.isFullySynced(contents.view().logEndOffset());
    }

    /** Everything below this offset is durable, including its index entries. This is the offset to checkpoint. */
    public long recoveryPoint() {
        return sync.recoveryPoint();
    }
}
