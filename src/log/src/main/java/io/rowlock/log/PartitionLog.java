package io.rowlock.log;

import io.netty.buffer.ByteBuf;
import io.rowlock.log.compaction.CompactionInput;
import io.rowlock.log.compaction.SegmentReplacement;
import io.rowlock.log.file.InconsistentTopicIdException;
import io.rowlock.log.file.PartitionMetadataFile;
import io.rowlock.log.producer.ActiveProducer;
import io.rowlock.log.producer.ProducerState;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.log.producer.ProducerStateStore;
import io.rowlock.log.recovery.LogRecovery;
import io.rowlock.log.recovery.TransactionIndexRecovery;
import io.rowlock.log.segment.Segment;
import io.rowlock.log.segment.SegmentDeletion;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFullException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The log of one partition. Only the partition's owner thread changes it. Any thread may read from a {@link #view()}.
 *
 * <p>An append has two steps: {@link #stage} for each batch, then one {@link #write} for all of them. A drained queue
 * therefore costs one system call. Syncs run concurrently with appends; see {@link #captureSync}.
 *
 * <p>An {@link IOException} from a write or a sync fails the log. Published records stay readable. All other operations
 * throw {@link LogFailedException} until the log is reopened or, after a full disk, until
 * {@link #rollBackFailedWrite()}.
 */
public final class PartitionLog {

    private final LogEnvironment environment;
    private final Path directory;
    private final long scannedBytes;
    private final LogHealth health = new LogHealth();
    private final JournalState journal;
    private final SyncState sync;
    private final LogContents contents;
    private final ProducerState producers;
    private final ProducerStateStore producerStore;
    private final LogAppender appender;
    private final SegmentRemoval removal;
    private final LogTruncation truncation;
    private final RetryingLookup lookup = new RetryingLookup(this::view);
    private volatile long truncationCount;
    private long endOffsetAtIdleCheck = -1;
    private boolean closed;

    private PartitionLog(
            LogEnvironment environment,
            Path directory,
            LogConfig config,
            ProducerStateConfig producerConfig,
            LogOpenContext context,
            LogRecovery.Recovered recovered) {
        Disk disk = environment.disk();
        this.environment = environment;
        this.directory = directory;
        this.scannedBytes = recovered.scannedBytes();
        this.truncationCount = context.initialTruncationCount();
        this.producers = new ProducerState(producerConfig);
        this.producerStore = new ProducerStateStore(disk, directory);
        this.journal = new JournalState(context.journal(), directory);
        this.sync = new SyncState(disk, directory, journal, recovered);
        this.contents = new LogContents(recovered, sync);
        this.appender = new LogAppender(environment, directory, config, contents, producers, sync, health);
        this.removal = new SegmentRemoval(disk, directory, contents, sync);
        this.truncation = new LogTruncation(
                environment, directory, context.recoveryPoints(), contents, removal, producers, producerStore, sync);
    }

    /**
     * Opens the log in {@code directory}, and creates it if there is none. Blocks on the disk.
     *
     * @param topicId written to a new log's {@code partition.metadata}
     * @throws CorruptLogException if no crash explains what the directory holds
     * @throws InconsistentTopicIdException if the directory belongs to another topic of the same name
     */
    public static PartitionLog open(
            LogEnvironment environment,
            Path directory,
            UUID topicId,
            LogConfig config,
            ProducerStateConfig producerConfig,
            LogOpenContext context)
            throws IOException {
        Disk disk = environment.disk();
        boolean created = PartitionMetadataFile.createOrVerify(disk, directory, topicId);
        LogRecovery.Recovered recovered = new LogRecovery(environment, directory, config, context).run();
        PartitionLog log = new PartitionLog(environment, directory, config, producerConfig, context, recovered);
        boolean snapshotsDeleted = log.producerStore.load(
                log.view(), log.producers, environment.clock().wallMillis());
        log.producerStore.deleteStraySnapshots(log.view());
        new TransactionIndexRecovery(disk, directory, context, log.producerStore, producerConfig)
                .run(log.view(), recovered);
        log.contents.publish(log.view().closedSegments());
        if (snapshotsDeleted) {
            // The deleted snapshots must not reappear after the log has grown past their offsets again.
            disk.syncDirectory(directory);
        }
        boolean everSynced = recovered.logEndOffset() > 0 && context.recoveryPoint() > 0;
        if (created || !everSynced) {
            log.sync.metadataUnsynced();
        }
        return log;
    }

    /** The log's content after the last write. Thread-safe. */
    public LogView view() {
        return contents.view();
    }

    public Path directory() {
        return directory;
    }

    /** The bytes that recovery scanned. Small after a clean shutdown. */
    public long scannedBytes() {
        return scannedBytes;
    }

    /** Takes effect with the next batch. */
    public void updateConfig(LogConfig newConfig) {
        appender.updateConfig(newConfig);
    }

    /**
     * Returns the offsets of a retried batch. Null if the batch is new or not from an idempotent producer. Changes
     * nothing.
     */
    public StageResult.@Nullable Duplicate findDuplicate(ByteBuf batchBytes) throws LogFailedException {
        health.requireUsable();
        return appender.findDuplicate(batchBytes);
    }

    /**
     * Checks the producer state for one validated batch, assigns its offsets and leader epoch in place, and queues it
     * for the next {@link #write()}. The log retains the buffer until then, and the caller keeps its own reference.
     * Later batches are checked against the staged ones.
     *
     * @param leaderEpoch at least {@link LogView#latestEpoch()}, because a fenced leader must not append
     */
    public StageResult stage(ByteBuf batchBytes, int leaderEpoch, AppendOrigin origin) throws LogFailedException {
        health.requireUsable();
        return appender.stage(batchBytes, leaderEpoch, origin);
    }

    /**
     * Stages and writes batches from the leader, with their offsets and epochs unchanged. Throws
     * {@link IllegalArgumentException} for a batch that begins below the log end offset.
     */
    public void appendAsFollower(ByteBuf batches) throws IOException {
        health.requireUsable();
        appender.stageAssigned(batches);
        appender.write();
    }

    /**
     * Closes the active segment and starts a new one at the log end offset. Does nothing if the active segment is
     * empty.
     */
    public void roll() throws IOException {
        health.requireUsable();
        appender.roll();
    }

    /** Writes and publishes the staged batches, and releases their buffers. If this throws, none of them is visible. */
    public void write() throws IOException {
        health.requireUsable();
        appender.write();
    }

    /**
     * Durably removes the remains of a write that failed on a full disk, and resumes from the published state. Needs no
     * free space. Blocks on the disk.
     */
    public void rollBackFailedWrite() throws IOException {
        if (!health.isDiskFull()) {
            throw new IllegalStateException("no write to " + directory + " has failed on a full disk");
        }
        health.clearFailure();
        try {
            truncation.rollBackFailedWrite(appender.takeUnfinishedSegments(), appender.config());
        } catch (IOException e) {
            throw health.fail("cannot roll back a write to " + directory, e);
        }
    }

    /**
     * Frees the index memory and the file handle if nothing was written since the last call. May write the indexes.
     * Reads then use the index files, and appends remain possible.
     */
    public void releaseResourcesIfIdle() throws IOException {
        requireUsableAndNothingStaged();
        if (endOffsetAtIdleCheck != contents.nextOffset()) {
            endOffsetAtIdleCheck = contents.nextOffset();
        } else if (view().hasIndexesInMemory()) {
            try {
                contents.active().releaseIdleResources();
            } catch (DiskFullException e) {
                // The entries could not be written, so they stay in memory.
                return;
            } catch (IOException e) {
                throw health.fail("cannot write indexes to " + directory, e);
            }
            contents.publish(view().closedSegments());
        }
    }

    /**
     * Returns a request that makes all writes so far durable. Returns null if all are synced or in the journal, or if a sync is in
     * flight; the next request then covers the newer writes. Each request must be passed to {@link #completeSync}.
     */
    public @Nullable SyncRequest captureSync() throws LogFailedException {
        health.requireUsable();
        return sync.capture(view(), contents.epochs(), false);
    }

    /**
     * Like {@link #captureSync()}, but includes the indexes, so that {@link #recoveryPoint()} reaches the durable end
     * offset. Returns null only while a sync is in flight.
     */
    public @Nullable SyncRequest captureCheckpoint() throws IOException {
        requireUsableAndNothingStaged();
        try {
            if (!sync.inFlight()) {
                contents.active().appendFinalTimeIndexEntry();
                contents.active().writeIndexes();
            }
        } catch (DiskFullException e) {
            // The index entries stay in memory. The records can still be synced, but the recovery point cannot advance.
            return sync.capture(view(), contents.epochs(), false);
        } catch (IOException e) {
            throw health.fail("cannot write indexes to " + directory, e);
        }
        return sync.capture(view(), contents.epochs(), true);
    }

    /**
     * Applies the result of a sync and returns the durable end offset. An error fails the log; see {@link #isFailed}.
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

    /** Whether the log is unusable until it is reopened. */
    public boolean isFailed() {
        return health.isFailed();
    }

    /** Everything below this offset survives a crash of the machine. */
    public long durableEndOffset() {
        return sync.durableEndOffset();
    }

    /**
     * A counter that is incremented before each truncation. Offsets taken from the log remain valid while it is
     * unchanged. No two logs of a data directory share a value. Thread-safe.
     */
    public long truncationCount() {
        return truncationCount;
    }

    /** Whether {@link #close} has nothing left to sync. */
    public boolean isFullySynced() {
        return appender.nothingStaged() && sync.isFullySynced(view().logEndOffset());
    }

    /** Everything below this offset is durable, including its index entries. This is the offset to checkpoint. */
    public long recoveryPoint() {
        return sync.recoveryPoint();
    }

    /**
     * Reads complete batches, from the one that contains {@code offset} to the last that ends below
     * {@code upperBoundOffset}. Thread-safe. May block on the disk unless {@link LogView#isHot} is true.
     *
     * @param maxBytes the size limit; the result can be smaller at a segment's end or at an index boundary
     * @param atLeastOneBatch whether to return the first batch even if it exceeds the limit
     */
    public ReadResult read(LogView from, long offset, long upperBoundOffset, int maxBytes, boolean atLeastOneBatch)
            throws IOException {
        return Objects.requireNonNull(lookup.find(
                from, each -> LogReader.read(each, offset, upperBoundOffset, maxBytes, atLeastOneBatch, false)));
    }

    /**
     * Like {@link #read}, and includes the aborted transactions among the records. Both come from the same view, because
     * compaction removes an index entry after its records.
     */
    public ReadResult readCommitted(
            LogView from, long offset, long lastStableOffset, int maxBytes, boolean atLeastOneBatch)
            throws IOException {
        return Objects.requireNonNull(lookup.find(
                from, each -> LogReader.read(each, offset, lastStableOffset, maxBytes, atLeastOneBatch, true)));
    }

    /**
     * The offset below which every transaction has a marker below {@code highWatermark}. An open transaction holds it no
     * lower than the log start offset. The high watermark may decrease only with a truncation.
     */
    public long lastStableOffset(long highWatermark) {
        producers.onHighWatermark(highWatermark);
        return Math.min(highWatermark, Math.max(producers.firstUnstableOffset(), contents.logStartOffset()));
    }

    /**
     * Returns the first record below {@code upperBoundOffset} whose timestamp is at or after {@code timestamp}, or
     * null. Decompresses batches to find it. Thread-safe. Blocks on the disk.
     */
    public @Nullable TimestampOffset offsetForTimestamp(LogView from, long timestamp, long upperBoundOffset)
            throws IOException {
        return lookup.find(from, each -> new TimestampSearch(each).firstAtOrAfter(timestamp, upperBoundOffset));
    }

    /**
     * Returns the first record with the largest timestamp below {@code upperBoundOffset} (KIP-734), or null.
     * Thread-safe. Blocks on the disk.
     */
    public @Nullable TimestampOffset maxTimestampOffset(LogView from, long upperBoundOffset) throws IOException {
        return lookup.find(from, each -> new TimestampSearch(each).maxTimestampRecord(upperBoundOffset));
    }

    /** Records that leader epoch {@code epoch} begins at {@code startOffset}. */
    public void assignEpochStart(int epoch, long startOffset) throws LogFailedException {
        requireUsableAndNothingStaged();
        contents.assignEpochStart(epoch, startOffset);
    }

    /**
     * Removes {@code offset} and all later offsets, as a follower does after diverging from its leader. A batch that
     * contains the offset is removed entirely. In an offset gap, the log ends with the previous batch.
     *
     * <p>Blocks until the truncation is durable, and rebuilds the producer state. Must not be called between
     * {@link #beginReplacement} and {@link #endReplacement}.
     *
     * @throws TruncationPostponedException if the disk is full
     */
    public void truncateTo(long offset) throws IOException {
        requireUsableAndNothingStaged();
        removal.requireNotReplacing();
        if (offset >= contents.nextOffset()) {
            return;
        }
        if (offset < view().segmentBaseOffset(0)) {
            truncateFullyAndStartAt(offset);
            return;
        }
        countTruncation();
        try {
            journal.release();
            truncation.truncateTo(offset, appender.config());
        } catch (TruncationPostponedException e) {
            throw e;
        } catch (IOException e) {
            throw health.fail("cannot truncate " + directory, e);
        }
    }

    /**
     * Deletes all records and continues at {@code offset}. Blocks until that is durable.
     *
     * @throws TruncationPostponedException if the disk is full
     */
    public void truncateFullyAndStartAt(long offset) throws IOException {
        requireUsableAndNothingStaged();
        removal.requireNotReplacing();
        countTruncation();
        try {
            journal.release();
            truncation.truncateFullyAndStartAt(offset, appender.config());
        } catch (TruncationPostponedException e) {
            throw e;
        } catch (IOException e) {
            throw health.fail("cannot truncate " + directory, e);
        }
    }

    // Only the owner writes it.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    private void countTruncation() {
        truncationCount++;
    }

    /**
     * Raises the log start offset to {@code offset}, which must not exceed the log end offset. Segments entirely below
     * it are removed; see {@link #takeDeletion()}. The offset must already be checkpointed durably, so that a crash
     * cannot bring records back.
     */
    public void advanceLogStart(long offset) throws LogFailedException {
        requireUsableAndNothingStaged();
        if (offset > contents.nextOffset()) {
            throw new IllegalArgumentException(
                    "offset " + offset + " is above the log end offset " + contents.nextOffset());
        }
        if (offset > contents.logStartOffset()) {
            removal.advanceLogStart(offset);
        }
    }

    /**
     * Like {@link #advanceLogStart}, for an offset from {@link LogView#firstRetainedOffset}. If it is the log end
     * offset, the active segment is rolled and removed too.
     */
    public void deleteSegmentsBefore(long offset) throws IOException {
        advanceLogStart(offset);
        if (offset == contents.nextOffset()) {
            roll();
        }
        if (offset > view().segmentBaseOffset(0)) {
            removal.advanceLogStart(contents.logStartOffset());
        }
    }

    /**
     * Takes the snapshot that a compaction works on.
     *
     * @param mayRemoveTombstones whether tombstones and transaction markers past their delete horizon may be removed. Pass false
     *     while another replica may lack one, because that replica would retain the deleted records
     */
    public CompactionInput captureCompaction(boolean mayRemoveTombstones) throws LogFailedException {
        health.requireUsable();
        return new CompactionInput(
                directory,
                view(),
                appender.config(),
                producers.lastBatches(),
                producers.firstOpenOffset(),
                mayRemoveTombstones);
    }

    /**
     * Starts a replacement. Returns false if another is in progress, its segments were deleted, or the journal still
     * has entries for one of them; the caller then discards it.
     */
    public boolean beginReplacement(SegmentReplacement replacement) throws LogFailedException {
        health.requireUsable();
        return !journal.hasEntriesFor(replacement) && removal.beginReplacement(replacement);
    }

    /**
     * Directs new reads to the new segment. Reads of the old segments continue. Call after
     * {@link SegmentReplacement#commit()}.
     */
    public void publishReplacement(SegmentReplacement replacement) throws LogFailedException {
        requireUsableAndNothingStaged();
        removal.publishReplacement(replacement);
    }

    /** Ends the replacement. Call after {@link SegmentReplacement#finishRenames()}. */
    public void endReplacement() throws LogFailedException {
        requireUsableAndNothingStaged();
        removal.endReplacement();
    }

    /** Returns the segments removed since the last call, or null. The caller deletes their files on a pool thread. */
    public @Nullable SegmentDeletion takeDeletion() {
        return removal.takeDeletion();
    }

    /**
     * Releases the files. Slices that are being sent retain theirs.
     *
     * <p>A clean close first syncs the data and the indexes, so that the next start scans nothing. It blocks unless
     * {@link #isFullySynced()} is true, and no sync may be in flight.
     */
    public void close(boolean clean) throws IOException {
        appender.release();
        try {
            if (clean) {
                health.requireUsable();
                removal.requireNotReplacing();
                SyncRequest request = isFullySynced() ? null : captureCheckpoint();
                if (request != null) {
                    request.run();
                    sync.complete(request, true);
                }
                sync.requireFullySynced(contents.nextOffset());
                producerStore.takeSnapshot(view(), producers);
            }
        } finally {
            if (!closed) {
                closed = true;
                health.fail("the log is closed", new ClosedChannelException());
                releaseFiles();
            }
        }
    }

    private void releaseFiles() throws IOException {
        journal.onClose();
        // The caller may delete the directory next.
        removal.abandon();
        for (Segment segment : view().closedSegments()) {
            segment.file().retire();
        }
        view().activeSegment().file().retire();
    }

    /** Removes the producers that have not written within {@code producer.id.expiration.ms}. */
    public void expireProducers() {
        producers.expire(environment.clock().wallMillis());
    }

    /** The producers in the producer state. */
    public List<ActiveProducer> activeProducers() {
        return producers.active();
    }

    /** The state of one producer, including staged batches, or null if it is unknown. */
    public @Nullable ActiveProducer activeProducer(long producerId) {
        return producers.active(producerId);
    }

    /** The producers that have an open transaction, by its first offset. */
    public List<ActiveProducer> openTransactions() {
        return producers.withOpenTransaction();
    }

    /** The number of producers in the producer state. */
    public int producerCount() {
        return producers.count();
    }

    private void requireUsableAndNothingStaged() throws LogFailedException {
        health.requireUsable();
        appender.requireNothingStaged();
    }
}
