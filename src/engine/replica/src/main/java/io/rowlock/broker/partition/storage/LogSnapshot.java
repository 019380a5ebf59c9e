package io.rowlock.broker.partition.storage;

import io.rowlock.log.LogReads;
import io.rowlock.log.LogRepair;
import io.rowlock.log.LogView;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.ReadAhead;
import io.rowlock.log.ReadResult;
import io.rowlock.log.TimestampOffset;
import io.rowlock.log.compaction.CleanableLog;
import io.rowlock.log.compaction.CleanableRange;
import io.rowlock.log.compaction.CompactionConfig;
import io.rowlock.log.directory.LogDirectory.Checkpoint;
import io.rowlock.log.epoch.EpochEnd;
import io.rowlock.log.file.FileRecords;
import io.rowlock.log.retention.ArrivalTimes;
import io.rowlock.log.retention.ExpiryCheck;
import io.rowlock.log.retention.RetentionConfig;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A log as its owner last published it. Any thread may read from it. */
public final class LogSnapshot {

    private final PartitionLog log;
    private final LogView view;
    private final long recoveryPoint;
    private final long truncationCount;

    /** Called by the owner. */
    public LogSnapshot(PartitionLog log) {
        this.log = log;
        this.view = log.view();
        this.recoveryPoint = log.durability().recoveryPoint();
        this.truncationCount = log.truncationCount();
    }

    /** The checkpoint of this snapshot, with the given high watermark. */
    public Checkpoint checkpoint(long highWatermark) {
        return new Checkpoint(recoveryPoint, view.logStartOffset(), highWatermark, truncationCount);
    }

    /** See {@link PartitionLog#truncationCount}. */
    public long truncationCount() {
        return truncationCount;
    }

    public long startOffset() {
        return view.logStartOffset();
    }

    /** The base offset of the oldest segment, at most {@link #startOffset()}. */
    public long firstSegmentOffset() {
        return view.segmentBaseOffset(0);
    }

    public int segmentCount() {
        return view.segmentCount();
    }

    public long sizeInBytes() {
        return view.sizeInBytes();
    }

    public int firstSegmentBytes() {
        return view.segmentSizeInBytes(0);
    }

    /** The time from which the age of the oldest segment counts, or -1. Blocks on the disk. */
    public long firstSegmentAgeStart() throws IOException {
        return firstSegmentBytes() == 0 ? -1 : view.ageStartMillis(0);
    }

    /** Without the evicted records of a tiered partition. */
    public ArrivalTimes arrivals() {
        return view.arrivals();
    }

    /** See {@link LogView#firstRetainedOffset}. Blocks on the disk. */
    public long firstRetainedOffset(RetentionConfig retention, long highWatermark, long nowMillis, ExpiryCheck expiry)
            throws IOException {
        return view.firstRetainedOffset(retention, highWatermark, nowMillis, expiry);
    }

    /** The range that can be compacted. Blocks on the disk. */
    public CleanableRange cleanable(long cleanedUntil, long lastStableOffset, long nowMillis, CompactionConfig config)
            throws IOException {
        return CleanableLog.range(view, cleanedUntil, compactableUntil(lastStableOffset), nowMillis, config);
    }

    /** Stops at the recovery point, because a record may be removed only once its successor is durable. */
    public long compactableUntil(long lastStableOffset) {
        return Math.min(lastStableOffset, recoveryPoint);
    }

    public long endOffset() {
        return view.logEndOffset();
    }

    /** The newest leader epoch in the log, or -1. */
    public int latestEpoch() {
        return view.latestEpoch();
    }

    /** The leader epoch of the record at {@code offset}, or -1. */
    public int epochOf(long offset) {
        return view.epochOf(offset);
    }

    /** Where the first leader epoch after {@code offset} begins, or the log end offset. */
    public long nextEpochStartOffset(long offset) {
        return view.nextEpochStartOffset(offset);
    }

    /**
     * The leader epoch of the last record, even if that record is below the log start offset; -1 if there never was
     * one.
     */
    public int lastRecordEpoch() {
        long end = endOffset();
        return startOffset() == end ? latestEpoch() : epochOf(end - 1);
    }

    /** The end offset of {@code epoch}, or of the largest earlier epoch (KIP-101, KIP-320). */
    public EpochEnd epochEnd(int epoch) {
        return view.epochEndOffset(epoch);
    }

    /** Whether the log holds index memory that it needs only for appends. */
    public boolean holdsIndexes() {
        return view.hasIndexesInMemory();
    }

    /** Whether a read at {@code offset} is served without blocking on the disk. */
    public boolean isHot(long offset) {
        return view.isHot(offset);
    }

    /** See {@link LogReads#read}: whole batches from {@code offset} up to {@code upperBound}. */
    public ReadResult read(long offset, long upperBound, int maxBytes, boolean atLeastOneBatch) throws IOException {
        return log.reads().read(view, offset, upperBound, maxBytes, atLeastOneBatch);
    }

    /** See {@link LogReads#readCommitted}. */
    public ReadResult readCommitted(long offset, long lastStableOffset, int maxBytes, boolean atLeastOneBatch)
            throws IOException {
        return log.reads().readCommitted(view, offset, lastStableOffset, maxBytes, atLeastOneBatch);
    }

    /** See {@link LogReads#readVerified}. */
    public ReadResult readVerified(long offset, long upperBound, int maxBytes, boolean withAborted) throws IOException {
        return log.reads().readVerified(view, new ReadAhead.Read(offset, upperBound, maxBytes, withAborted));
    }

    public LogRepair repair() {
        return log.repair();
    }

    /** The log's segments now, which may be later than this snapshot. */
    public LogView latestView() {
        return log.view();
    }

    /** See {@link LogReads#readAhead}. */
    public @Nullable ReadAhead readAhead(
            ReadAhead.Read read, FileRecords current, @Nullable ReadAhead previous, long bytesMax) throws IOException {
        return log.reads().readAhead(view, read, current, previous, bytesMax);
    }

    /** See {@link ReadAhead#serves}. */
    public boolean isPrepared(ReadAhead.Read read, @Nullable ReadAhead ahead) {
        return ahead != null && ahead.serves(view, read);
    }

    /** See {@link ReadAhead#take}. */
    public ReadResult.@Nullable FetchSlice readPrepared(ReadAhead.Read read, @Nullable ReadAhead ahead, int room) {
        return ahead == null ? null : ahead.take(view, read, room);
    }

    /** The first record below {@code upperBound} at or after {@code timestamp}, or null. Blocks on the disk. */
    public @Nullable TimestampOffset offsetForTimestamp(long timestamp, long upperBound) throws IOException {
        return log.reads().offsetForTimestamp(view, timestamp, upperBound);
    }

    /** The first record with the largest timestamp below {@code upperBound}, or null. Blocks on the disk. */
    public @Nullable TimestampOffset maxTimestampOffset(long upperBound) throws IOException {
        return log.reads().maxTimestampOffset(view, upperBound);
    }
}
