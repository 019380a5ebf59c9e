package io.rowlock.log;

import io.netty.buffer.ByteBuf;
import io.rowlock.log.damage.LogDamage;
import io.rowlock.log.file.PartitionMetadataFile;
import io.rowlock.log.producer.ProducerState;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.log.producer.ProducerStateStore;
import io.rowlock.log.recovery.LogRecovery;
import io.rowlock.log.recovery.TransactionIndexRecovery;
import io.rowlock.log.retention.ArrivalFiles;
import io.rowlock.log.retention.ArrivalTimes;
import io.rowlock.log.retention.LateRecords;
import io.rowlock.log.segment.Segment;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFullException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The log of one partition. Only the partition's owner thread changes it. Any thread may read from a {@link #view()}.
 *
 * <p>An append has two steps: {@link #stage} for each batch, then one {@link #write} for all of them. A drained queue
 * therefore costs one system call. This class opens, appends, truncates and closes. The other jobs are in
 * {@link #reads()}, {@link #durability()}, {@link #cleanup()} and {@link #producers()}.
 *
 * <p>An {@link IOException} from a write or a sync fails the log. Published records stay readable. All other operations
 * throw {@link LogFailedException} until the log is reopened or, after a full disk, until
 * {@link #rollBackFailedWrite()}.
 *
 * <p>That rollback truncates the log to its last published batch, syncs it, and rebuilds the producer state. Without
 * the sync, a crash could bring back the bytes of the failed write after newer ones.
 *
 * <p>An idle log releases its in-memory indexes and its file handle. A new leader epoch is written only with its first
 * record, and a shutdown syncs only unsynced data. The cost of a restart therefore depends more on recent writes than
 * on the number of partitions.
 */
public final class PartitionLog {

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
    private final LogReads reads;
    private final LogRepair repair;
    private final LogDurability durability;
    private final LogCleanup cleanup;
    private final LogProducers logProducers;
    private volatile long truncationCount;
    private long endOffsetAtIdleCheck = -1;
    private boolean closed;

    private PartitionLog(
            LogEnvironment environment,
            Path directory,
            LogConfig config,
            ProducerStateConfig producerConfig,
            LogOpenContext context,
            LogRecovery.Recovered recovered,
            ArrivalTimes arrivals) {
        Disk disk = environment.disk();
        this.directory = directory;
        this.scannedBytes = recovered.scannedBytes();
        this.truncationCount = context.initialTruncationCount();
        this.producers = new ProducerState(producerConfig);
        this.producerStore = new ProducerStateStore(disk, directory);
        this.journal = new JournalState(context.journal(), directory);
        this.sync = new SyncState(disk, directory, journal, recovered);
        this.contents = new LogContents(recovered, arrivals, sync);
        this.appender = new LogAppender(environment, directory, config, contents, producers, sync, health);
        this.removal = new SegmentRemoval(disk, directory, contents, sync);
        this.truncation = new LogTruncation(
                environment, directory, context.recoveryPoints(), contents, removal, producers, producerStore, sync);
        this.repair = new LogRepair(
                environment, directory, new LogDamage(disk, directory, recovered.damaged()), producerStore);
        this.reads = new LogReads(this::view, environment.clock(), repair.damage());
        this.durability = new LogDurability(directory, health, contents, appender, sync, journal);
        this.cleanup = new LogCleanup(directory, health, contents, appender, removal, producers, journal);
        this.logProducers = new LogProducers(producers, contents, environment.clock());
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
        ArrivalFiles.Loaded arrivals =
                new ArrivalFiles(disk, directory).load(environment.clock().wallMillis());
        PartitionLog log =
                new PartitionLog(environment, directory, config, producerConfig, context, recovered, arrivals.times());
        if (!arrivals.durable()) {
            log.sync.arrivalsChanged();
        }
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

    /** Stores when the late segments of earlier releases arrived. Call it before the log is used. Blocks on the disk. */
    public void adoptFileTimes(long arrivalsSinceMillis) throws IOException {
        ArrivalTimes times = LateRecords.withFileTimes(view(), appender.config().retention(), arrivalsSinceMillis);
        if (!times.equals(contents.arrivals())) {
            contents.setArrivals(times);
            contents.publish(view().closedSegments());
            sync.arrivalsChanged();
        }
    }

    /** The log's content after the last write. Thread-safe. */
    public LogView view() {
        return contents.view();
    }

    public LogReads reads() {
        return reads;
    }

    public LogRepair repair() {
        return repair;
    }

    public LogDurability durability() {
        return durability;
    }

    public LogCleanup cleanup() {
        return cleanup;
    }

    public LogProducers producers() {
        return logProducers;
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

    /** Notes that validated batches arrive at the partition now, if they are late. A leader calls it before {@link #stage}. */
    public void stampArrival(ByteBuf batches, AppendOrigin origin) {
        appender.stampArrival(batches, origin);
    }

    /** The offset after the last staged batch. */
    public long stagedEndOffset() {
        return contents.nextOffset();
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
        appendAsFollower(batches, ArrivalTimes.NONE);
    }

    /** @param arrivals the leader's, for these batches */
    public void appendAsFollower(ByteBuf batches, ArrivalTimes arrivals) throws IOException {
        health.requireUsable();
        appender.stageAssigned(batches, arrivals);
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
        appender.requireUsableAndNothingStaged();
        if (endOffsetAtIdleCheck != contents.nextOffset()) {
            // The tail of a log with few writes can be days old, and then comes from the disk.
            view().verifyReadsBelow(Math.min(endOffsetAtIdleCheck, contents.nextOffset()));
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

    /** Whether the log is unusable until it is reopened. */
    public boolean isFailed() {
        return health.isFailed();
    }

    /**
     * A counter that is incremented before each truncation. Offsets taken from the log remain valid while it is
     * unchanged. No two logs of a data directory share a value. Thread-safe.
     */
    public long truncationCount() {
        return truncationCount;
    }

    /** Records that leader epoch {@code epoch} begins at {@code startOffset}. */
    public void assignEpochStart(int epoch, long startOffset) throws LogFailedException {
        appender.requireUsableAndNothingStaged();
        contents.assignEpochStart(epoch, startOffset);
    }

    /**
     * Removes {@code offset} and all later offsets, as a follower does after diverging from its leader. A batch that
     * contains the offset is removed entirely. In an offset gap, the log ends with the previous batch.
     *
     * <p>Blocks until the truncation is durable, and rebuilds the producer state. Must not be called between
     * {@link LogCleanup#beginReplacement} and {@link LogCleanup#endReplacement}.
     *
     * @throws TruncationPostponedException if the disk is full
     */
    public void truncateTo(long offset) throws IOException {
        appender.requireUsableAndNothingStaged();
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
        truncateFullyAndStartAt(offset, null);
    }

    /** @param producerSnapshot from {@link LogProducers#snapshotBelow} of another replica, or null to know no producer */
    public void truncateFullyAndStartAt(long offset, byte @Nullable [] producerSnapshot) throws IOException {
        appender.requireUsableAndNothingStaged();
        removal.requireNotReplacing();
        countTruncation();
        try {
            journal.release();
            truncation.truncateFullyAndStartAt(offset, producerSnapshot, appender.config());
        } catch (TruncationPostponedException e) {
            throw e;
        } catch (IOException e) {
            throw health.fail("cannot truncate " + directory, e);
        }
    }

    /**
     * Durably stores a {@link LogProducers#snapshotBelow} of the next log start offset. Does nothing if the log has been closed, or
     * truncated since it had that count. Any thread; blocks on the disk.
     */
    public void saveEvictedProducers(byte[] snapshot, long offset, long atTruncationCount) throws IOException {
        producerStore.evicted().advance(snapshot, offset, () -> truncationCount == atTruncationCount);
    }

    // Only the owner writes it.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    private void countTruncation() {
        truncationCount++;
    }

    /**
     * Releases the files. Slices that are being sent retain theirs.
     *
     * <p>A clean close first syncs the data and the indexes, so that the next start scans nothing. It blocks unless
     * {@link LogDurability#isFullySynced()} is true, and no sync may be in flight.
     */
    public void close(boolean clean) throws IOException {
        appender.release();
        try {
            if (clean) {
                health.requireUsable();
                removal.requireNotReplacing();
                SyncRequest request = durability.isFullySynced() ? null : durability.captureCheckpoint();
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
        producerStore.evicted().close();
        journal.onClose();
        // The caller may delete the directory next.
        removal.abandon();
        for (Segment segment : view().closedSegments()) {
            segment.file().retire();
        }
        view().activeSegment().file().retire();
    }
}
