package io.rowlock.log;

import io.netty.buffer.ByteBuf;
import io.rowlock.log.StageResult.Duplicate;
import io.rowlock.log.StageResult.Rejected;
import io.rowlock.log.StageResult.Staged;
import io.rowlock.log.epoch.LeaderEpochs;
import io.rowlock.log.producer.ProducerState;
import io.rowlock.log.retention.ArrivalFiles;
import io.rowlock.log.retention.ArrivalTimes;
import io.rowlock.log.retention.LateRecords;
import io.rowlock.log.segment.ActiveSegment;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.ports.DiskFullException;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatches;
import io.rowlock.protocol.record.TimestampType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Assigns offsets and segments to batches, and writes the staged batches together. Confined to the owner thread. */
final class LogAppender {

    private final LogEnvironment environment;
    private final Path directory;
    private final LogContents contents;
    private final ProducerState producers;
    private final SyncState sync;
    private final LogHealth health;
    private final StagedBatches staged;

    /** New segments of a write that failed on a full disk. */
    private final List<ActiveSegment> unfinished = new ArrayList<>();

    private LogConfig config;
    private long segmentJitterMillis;

    /** Whether the next write must store new arrival times first. */
    private boolean arrivalsChanged;

    LogAppender(
            LogEnvironment environment,
            Path directory,
            LogConfig config,
            LogContents contents,
            ProducerState producers,
            SyncState sync,
            LogHealth health) {
        this.environment = environment;
        this.directory = directory;
        this.config = config;
        this.contents = contents;
        this.producers = producers;
        this.sync = sync;
        this.health = health;
        this.staged = new StagedBatches(environment.disk(), directory);
        chooseJitter();
    }

    LogConfig config() {
        return config;
    }

    void updateConfig(LogConfig newConfig) {
        if (!newConfig.equals(config)) {
            config = newConfig;
            chooseJitter();
        }
    }

    boolean nothingStaged() {
        return staged.isEmpty();
    }

    void requireUsableAndNothingStaged() throws LogFailedException {
        health.requireUsable();
        requireNothingStaged();
    }

    private void requireNothingStaged() {
        if (!staged.isEmpty()) {
            throw new IllegalStateException(directory + " has staged batches that are not written");
        }
    }

    /** As {@link PartitionLog#findDuplicate}. */
    @Nullable
    Duplicate findDuplicate(ByteBuf batchBytes) {
        RecordBatch batch = new RecordBatch(batchBytes);
        Duplicate duplicate = batch.hasProducerId() ? producers.findDuplicate(batch) : null;
        return duplicate == null ? null : withoutCreateTime(duplicate);
    }

    /** As {@link PartitionLog#stampArrival}. */
    void stampArrival(ByteBuf batches, AppendOrigin origin) {
        if (origin == AppendOrigin.LINK || config.timestampType() != TimestampType.LOG_APPEND_TIME) {
            long now = environment.clock().wallMillis();
            for (RecordBatch batch : RecordBatches.in(batches)) {
                setArrivals(
                        LateRecords.stamp(contents.arrivals(), batch, contents.nextOffset(), config.retention(), now));
            }
        }
    }

    private void setArrivals(ArrivalTimes times) {
        arrivalsChanged |= !times.equals(contents.arrivals());
        contents.setArrivals(times);
    }

    /** As {@link PartitionLog#stage}. */
    StageResult stage(ByteBuf batchBytes, int leaderEpoch, AppendOrigin origin) {
        RecordBatch batch = new RecordBatch(batchBytes);
        if (origin == AppendOrigin.LINK) {
            stageAssigned(batchBytes, ArrivalTimes.NONE);
            return new Staged(batch.baseOffset(), contents.nextOffset() - 1, RecordBatch.NO_TIMESTAMP);
        }
        if (batch.hasProducerId()) {
            StageResult result = producers.check(batch, origin);
            if (result != null) {
                return result instanceof Duplicate duplicate ? withoutCreateTime(duplicate) : result;
            }
        }
        if (batch.sizeInBytes() > config.segmentBytes()) {
            return new Rejected(
                    ErrorCode.RECORD_LIST_TOO_LARGE,
                    "a batch of " + batch.sizeInBytes() + " bytes exceeds the segment size of "
                            + config.segmentBytes());
        }
        long nextOffset = contents.nextOffset();
        if (batch.lastOffsetDelta() >= Long.MAX_VALUE - nextOffset) {
            return new Rejected(
                    ErrorCode.UNKNOWN_SERVER_ERROR,
                    "the batch would overflow the offset range after offset " + nextOffset);
        }
        long now = environment.clock().wallMillis();
        batch.setBaseOffset(nextOffset);
        batch.setPartitionLeaderEpoch(leaderEpoch);
        boolean appendTime = config.timestampType() == TimestampType.LOG_APPEND_TIME;
        batch.setTimestamp(config.timestampType(), appendTime ? now : batch.maxTimestamp());
        stageAssigned(batch, now);
        return new Staged(batch.baseOffset(), batch.lastOffset(), appendTime ? now : RecordBatch.NO_TIMESTAMP);
    }

    private Duplicate withoutCreateTime(Duplicate duplicate) {
        return config.timestampType() == TimestampType.LOG_APPEND_TIME
                ? duplicate
                : new Duplicate(duplicate.baseOffset(), duplicate.lastOffset(), RecordBatch.NO_TIMESTAMP);
    }

    /** Stages batches that already have their offsets and leader epochs. */
    void stageAssigned(ByteBuf batches, ArrivalTimes arrivals) {
        long now = environment.clock().wallMillis();
        int end = batches.writerIndex();
        for (int at = batches.readerIndex(); at < end; ) {
            RecordBatch header = new RecordBatch(batches, at);
            int size = end - at < RecordBatch.HEADER_BYTES ? Integer.MAX_VALUE : header.sizeInBytes();
            if (size > end - at
                    || size < RecordBatch.HEADER_BYTES
                    || header.baseOffset() < contents.nextOffset()
                    || header.nextOffset() < header.baseOffset()) {
                throw new IllegalArgumentException("expected a complete batch with base offset " + contents.nextOffset()
                        + " or later at byte " + at);
            }
            if (header.partitionLeaderEpoch() < contents.epochs().latest()) {
                // This replica led an epoch without records, and the new leader's log continues an earlier epoch.
                contents.setEpochs(contents.epochs().truncateFromEnd(contents.nextOffset()));
            }
            long arrival = arrivals.of(header.lastOffset());
            setArrivals(contents.arrivals().cappedAt(arrival).plus(contents.nextOffset(), arrival));
            stageAssigned(new RecordBatch(batches.slice(at, size)), now);
            at += size;
        }
    }

    private void stageAssigned(RecordBatch batch, long now) {
        LeaderEpochs epochs = contents.epochs();
        if (batch.partitionLeaderEpoch() < epochs.latest()) {
            throw new IllegalArgumentException("a batch of leader epoch " + batch.partitionLeaderEpoch()
                    + " must not follow one of " + epochs.latest());
        }
        ArrivalTimes arrivals = contents.arrivals();
        long firstArrival = arrivals.of(contents.active().baseOffset());
        if (contents.active().shouldRoll(batch, firstArrival, arrivals.latest(), config, segmentJitterMillis, now)) {
            beginSegment(nextSegmentBaseOffset(batch));
        }
        staged.add(contents.active(), batch.buffer());
        contents.active().add(batch, config.indexIntervalBytes());
        AbortedTransaction aborted = producers.append(batch, now);
        if (aborted != null) {
            contents.active().addAborted(aborted);
        }
        if (batch.partitionLeaderEpoch() > epochs.latest()) {
            contents.setEpochs(epochs.assign(batch.partitionLeaderEpoch(), batch.baseOffset()));
        }
        contents.setNextOffset(batch.nextOffset());
    }

    /**
     * Returns the log end offset, even if a batch from a compacted leader begins later. Contiguous segments let
     * recovery verify that no segment lost its tail. The batch's own offset is used only if a relative offset would
     * overflow.
     */
    private long nextSegmentBaseOffset(RecordBatch batch) {
        long end = contents.nextOffset();
        return batch.lastOffset() - end > Integer.MAX_VALUE ? batch.baseOffset() : end;
    }

    private void beginSegment(long baseOffset) {
        contents.active().appendFinalTimeIndexEntry();
        ActiveSegment next = new ActiveSegment(environment, directory, baseOffset);
        contents.setActiveSegment(next);
        chooseJitter();
        staged.beginSegment(next, producers.encode());
    }

    /** As {@link PartitionLog#roll()}. */
    void roll() throws IOException {
        requireNothingStaged();
        if (contents.active().size() > 0) {
            beginSegment(contents.nextOffset());
            write();
        }
    }

    /** As {@link PartitionLog#write()}. */
    void write() throws IOException {
        if (staged.isEmpty()) {
            return;
        }
        LogView before = contents.view();
        try {
            if (arrivalsChanged) {
                new ArrivalFiles(environment.disk(), directory).writeUnsynced(contents.arrivals());
                sync.arrivalsChanged();
                arrivalsChanged = false;
            }
            contents.publish(staged.write(before.closedSegments(), before.activeSegment(), sync));
            sync.onWritten(staged.last(), before.logEndOffset(), contents.nextOffset());
        } catch (DiskFullException e) {
            unfinished.addAll(staged.newSegments(before.activeSegment()));
            throw health.failDiskFull("cannot write to " + directory, e);
        } catch (IOException | RuntimeException e) {
            // The offsets are already assigned, and the bytes may or may not be on disk.
            throw health.fail("cannot write to " + directory, e);
        } finally {
            staged.release();
        }
    }

    /** Returns and clears the new segments of a write that failed on a full disk. The caller deletes them. */
    List<ActiveSegment> takeUnfinishedSegments() {
        List<ActiveSegment> taken = List.copyOf(unfinished);
        unfinished.clear();
        return taken;
    }

    /** Discards the staged batches. */
    void release() {
        staged.release();
    }

    private void chooseJitter() {
        long bound = Math.min(config.segmentJitterMillis(), config.segmentMillis());
        segmentJitterMillis = bound <= 0 ? 0 : (environment.random().nextLong() >>> 1) % bound;
    }
}
