package io.rowlock.log;

import io.rowlock.log.epoch.EpochEnd;
import io.rowlock.log.epoch.LeaderEpochs;
import io.rowlock.log.file.SegmentFile;
import io.rowlock.log.index.OffsetIndex;
import io.rowlock.log.index.OffsetIndexEntries;
import io.rowlock.log.index.RecentBatches;
import io.rowlock.log.index.SpilledIndex;
import io.rowlock.log.index.TimeIndex;
import io.rowlock.log.index.TimeIndexEntries;
import io.rowlock.log.retention.ArrivalTimes;
import io.rowlock.log.retention.ExpiryCheck;
import io.rowlock.log.retention.RetentionConfig;
import io.rowlock.log.retention.RetentionPolicy;
import io.rowlock.log.segment.ActiveSegment;
import io.rowlock.log.segment.MaxTimestampScan;
import io.rowlock.log.segment.Segment;
import io.rowlock.log.segment.SegmentDeletedException;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.log.transaction.TransactionIndexEntries;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of a log, which any thread may read without involving the owner.
 *
 * <p>Every write creates a new view, so views are cheap. They share the array of closed segments. They also share the
 * active segment's index arrays, which only grow beyond the entry counts that a view has.
 */
public final class LogView implements RetentionPolicy.Segments {

    /** Bytes this close to the log end are assumed to be in the page cache, if this process wrote them. */
    private static final int HOT_BYTES = 32 << 20;

    private final long logStartOffset;
    private final long logEndOffset;
    private final LeaderEpochs epochs;
    private final ArrivalTimes arrivals;
    private final Segment[] closedSegments;
    private final ActiveSegment activeSegment;
    private final int activeSize;
    private final int hotFrom;
    private final OffsetIndexEntries.Snapshot index;
    private final TimeIndexEntries.Snapshot times;
    private final RecentBatches.Snapshot recent;
    private final TransactionIndexEntries aborted;
    private final long activeFirstTimestamp;
    private final long activeMaxTimestamp;
    private final long activeMaxTimestampOffset;

    /** Called by the owner when nothing is staged. */
    LogView(
            long logStartOffset,
            long logEndOffset,
            LeaderEpochs epochs,
            ArrivalTimes arrivals,
            Segment[] closed,
            ActiveSegment active) {
        this.logStartOffset = logStartOffset;
        this.logEndOffset = logEndOffset;
        this.epochs = epochs;
        this.arrivals = arrivals;
        this.closedSegments = closed;
        this.activeSegment = active;
        this.activeSize = active.size();
        this.hotFrom = Math.max(active.recoveredBytes(), activeSize - HOT_BYTES);
        this.index = active.index().snapshot();
        this.times = active.timeIndex().snapshot();
        this.recent = active.recent().snapshot();
        this.aborted = active.transactionIndex();
        this.activeFirstTimestamp = active.firstTimestamp();
        this.activeMaxTimestamp = active.maxTimestamp();
        this.activeMaxTimestampOffset = active.maxTimestampOffset();
    }

    /** The first offset that may be read. */
    @Override
    public long logStartOffset() {
        return logStartOffset;
    }

    /** The offset that the next record gets. */
    public long logEndOffset() {
        return logEndOffset;
    }

    @Override
    public int segmentCount() {
        return closedSegments.length + 1;
    }

    /** The first offset of segment {@code i}, from the oldest (0) to the active one. */
    @Override
    public long segmentBaseOffset(int i) {
        return i < closedSegments.length ? closedSegments[i].baseOffset() : activeSegment.baseOffset();
    }

    /** The bytes of segment {@code i}. */
    @Override
    public int segmentSizeInBytes(int i) {
        return i < closedSegments.length ? closedSegments[i].size() : activeSize;
    }

    @Override
    public long ageStartMillis(int i) throws IOException {
        long inHeaders = i < closedSegments.length ? closedSegments[i].maxTimestamp() : activeMaxTimestamp;
        return Math.max(Math.max(inHeaders, timestampScan(i).largest()), arrivals.of(segmentEndOffset(i) - 1));
    }

    /** The time from which the age of the first batch in segment {@code i} counts, or -1. May block on the disk. */
    public long firstAgeStartMillis(int i) throws IOException {
        long timestamp = i < closedSegments.length ? closedSegments[i].firstTimestamp() : activeFirstTimestamp;
        return Math.max(timestamp, arrivals.of(segmentBaseOffset(i)));
    }

    public ArrivalTimes arrivals() {
        return arrivals;
    }

    /**
     * Returns the log start offset that results from applying retention now: a segment's base offset, or the log end
     * offset. May block on the disk.
     *
     * @param highWatermark records at or above it are always retained
     * @param nowMillis wall-clock time
     */
    public long firstRetainedOffset(RetentionConfig config, long highWatermark, long nowMillis, ExpiryCheck expiry)
            throws IOException {
        return RetentionPolicy.firstRetainedOffset(
                this, highWatermark, config, nowMillis, (i, cutoff) -> expiry.isExpired(this, i, cutoff));
    }

    /** The bytes of all segments. */
    public long sizeInBytes() {
        long size = activeSize;
        for (Segment segment : closedSegments) {
            size += segment.size();
        }
        return size;
    }

    /** The leader epoch under which the log was last appended to, or -1. */
    public int latestEpoch() {
        return epochs.latest();
    }

    /** The leader epoch that {@code offset} belongs to, or -1 where that is not known. */
    public int epochOf(long offset) {
        return epochs.epochOf(offset);
    }

    /** Where the first leader epoch after {@code offset} begins, or the log end offset. */
    public long nextEpochStartOffset(long offset) {
        return Math.min(epochs.nextStartOffset(offset), logEndOffset);
    }

    /**
     * The end offset of {@code epoch}, or of the largest epoch below it (KIP-101, KIP-320). Unknown for an epoch above
     * the log's latest.
     */
    public EpochEnd epochEndOffset(int epoch) {
        return epochs.endOffsetFor(epoch, logEndOffset);
    }

    /** Whether a read from {@code offset} needs neither disk I/O nor opening a file. */
    public boolean isHot(long offset) {
        return offset >= logEndOffset
                || (offset >= activeSegment.baseOffset()
                        && activeSegment.file().isOpen()
                        && offset >= activeSegment.coldBelow()
                        && isInMemory(offset));
    }

    /** Makes the records below this offset cold, also in other views. */
    public void verifyReadsBelow(long offset) {
        activeSegment.verifyReadsBelow(offset);
    }

    /** Like {@link #verifyReadsBelow}, also for the records that a fetch has just verified. Call it if they may be damaged. */
    public void verifyAgainBelow(long offset) {
        verifyReadsBelow(offset);
        for (int i = 0; i < segmentCount() && segmentBaseOffset(i) < offset; i++) {
            segmentFile(i).verified().clear();
        }
    }

    /** The transaction index of segment {@code i}. May block on the disk. */
    public TransactionIndexEntries transactionIndex(int i) throws IOException {
        return AbortedTransactionSearch.entriesBelow(this, i, Long.MAX_VALUE);
    }

    /** The aborted transactions that overlap the offsets from {@code from} up to {@code until}. May block on the disk. */
    public List<AbortedTransaction> abortedTransactions(long from, long until) throws IOException {
        return AbortedTransactionSearch.overlapping(this, from, until);
    }

    private boolean isInMemory(long offset) {
        return recent.covers(offset - activeSegment.baseOffset()) || memoryPositionFor(offset) >= hotFrom;
    }

    private int memoryPositionFor(long offset) {
        try {
            return index.positionFor(offset - activeSegment.baseOffset());
        } catch (IOException e) {
            throw new IllegalStateException("an in-memory index threw an IOException", e);
        }
    }

    LeaderEpochs epochs() {
        return epochs;
    }

    public Segment[] closedSegments() {
        return closedSegments;
    }

    ActiveSegment activeSegment() {
        return activeSegment;
    }

    int hotFrom() {
        return hotFrom;
    }

    /**
     * Opens the active segment's offset index if some entries are only in the file, otherwise returns null. The caller
     * closes it.
     */
    SpilledIndex.@Nullable Offsets openSpilledIndex() throws IOException {
        return index.spilled() == 0 ? null : new SpilledIndex.Offsets(activeSegment.openIndex(), index);
    }

    /** Like {@link #openSpilledIndex()}, for the time index. */
    SpilledIndex.@Nullable Times openSpilledTimeIndex() throws IOException {
        return times.spilled() == 0 ? null : new SpilledIndex.Times(activeSegment.openTimeIndex(), times);
    }

    /** Whether the active segment has in-memory index entries, which only a log that is being written needs. */
    public boolean hasIndexesInMemory() {
        return index.count() > 0 || times.count() > 0 || recent.count() > 0;
    }

    /** The entries that are in memory. */
    OffsetIndex activeIndex() {
        return index;
    }

    TimeIndex activeTimeIndex() {
        return times;
    }

    TransactionIndexEntries activeTransactionIndex() {
        return aborted;
    }

    RecentBatches.Snapshot recent() {
        return recent;
    }

    long activeMaxTimestamp() {
        return activeMaxTimestamp;
    }

    long activeMaxTimestampOffset() {
        return activeMaxTimestampOffset;
    }

    public MaxTimestampScan timestampScan(int i) {
        return i < closedSegments.length ? closedSegments[i].timestampScan() : activeSegment.timestampScan();
    }

    /** The content of segment {@code i}'s index file with this suffix. Blocks on the disk. */
    public byte[] readIndex(int i, String kind) throws IOException {
        return i < closedSegments.length ? closedSegments[i].readIndex(kind) : activeSegment.readIndex(kind);
    }

    /** Keeps the file of segment {@code i} readable until the result is closed. */
    public Closeable retainSegment(int i) throws SegmentDeletedException {
        if (!segmentFile(i).tryRetain()) {
            throw new SegmentDeletedException(segmentFile(i).path());
        }
        return segmentFile(i);
    }

    /** Whether this view has the segment {@code i} of an earlier one. */
    public boolean hasSegmentOf(LogView earlier, int i) {
        return segmentFile(segmentIndexOf(earlier.segmentBaseOffset(i))) == earlier.segmentFile(i);
    }

    public SegmentFile segmentFile(int i) {
        return i < closedSegments.length ? closedSegments[i].file() : activeSegment.file();
    }

    @Override
    public long segmentEndOffset(int i) {
        return i < closedSegments.length ? segmentBaseOffset(i + 1) : logEndOffset;
    }

    /** The segment that holds {@code offset}, which is not below the first one. */
    public int segmentIndexOf(long offset) {
        if (offset >= activeSegment.baseOffset()) {
            return closedSegments.length;
        }
        int low = 0;
        int high = closedSegments.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (closedSegments[middle].baseOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return Math.max(0, low - 1);
    }

    @Override
    public String toString() {
        return "LogView(" + logStartOffset + " to " + logEndOffset + ", " + segmentCount() + " segments)";
    }
}
