package io.rowlock.log.segment;

import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.file.SegmentFile;
import io.rowlock.log.index.IndexFile;
import io.rowlock.log.index.IndexLoader;
import io.rowlock.log.index.OffsetIndex;
import io.rowlock.log.index.OffsetIndexEntries;
import io.rowlock.log.index.RecentBatches;
import io.rowlock.log.index.TimeIndex;
import io.rowlock.log.index.TimeIndexEntries;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.log.transaction.TransactionIndexChecksums;
import io.rowlock.log.transaction.TransactionIndexEntries;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import io.rowlock.ports.DiskFullException;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The last segment of a log, which receives appends. Confined to the partition's owner thread.
 *
 * <p>Index entries are created when a batch is staged, and written to their files in groups. Losing them in a crash
 * costs nothing, because recovery scans everything after the recovery point anyway.
 */
public final class ActiveSegment {

    private static final int INDEX_FLUSH_ENTRIES = 256;

    private final Disk disk;
    private final Path directory;
    private final long baseOffset;
    private final SegmentFile file;
    private final SegmentFileSet files;
    private final long createdMillis;
    private final OffsetIndexEntries index = new OffsetIndexEntries();
    private final TimeIndexEntries timeIndex = new TimeIndexEntries();
    private final RecentBatches recent = new RecentBatches();
    private final MaxTimestampScan timestampScan = new MaxTimestampScan();

    /** Bytes that must not be assumed to be in the page cache, such as those that an earlier process wrote. */
    private int recoveredBytes;

    private int size;
    private int bytesSinceIndexEntry;
    private int indexEntriesInFile;
    private int timeEntriesInFile;

    /** Stays in memory while the segment is active, so that a hot fetch reads no file. */
    private TransactionIndexEntries aborted = TransactionIndexEntries.EMPTY;

    private int abortedInFile;
    private long firstTimestamp = RecordBatch.NO_TIMESTAMP;
    private long maxTimestamp = RecordBatch.NO_TIMESTAMP;
    private long maxTimestampOffset;
    private final AtomicLong coldBelow = new AtomicLong();

    public ActiveSegment(LogEnvironment environment, Path directory, long baseOffset) {
        this.disk = environment.disk();
        this.directory = directory;
        this.baseOffset = baseOffset;
        this.createdMillis = environment.clock().wallMillis();
        this.file = SegmentFile.writable(environment, LogFiles.log(directory, baseOffset));
        this.files = new SegmentFileSet(disk, directory, baseOffset, file, "");
        this.maxTimestampOffset = baseOffset;
    }

    public long baseOffset() {
        return baseOffset;
    }

    public SegmentFile file() {
        return file;
    }

    /** The size in bytes, including staged batches. */
    public int size() {
        return size;
    }

    public int recoveredBytes() {
        return recoveredBytes;
    }

    /** Reads below this offset are verified, even if this process wrote the records. Any thread. */
    public long coldBelow() {
        return coldBelow.get();
    }

    /** Any thread. */
    public void verifyReadsBelow(long offset) {
        coldBelow.accumulateAndGet(offset, Math::max);
    }

    public OffsetIndexEntries index() {
        return index;
    }

    public TimeIndexEntries timeIndex() {
        return timeIndex;
    }

    public TransactionIndexEntries transactionIndex() {
        return aborted;
    }

    /** Indexes the transaction that the last added batch aborted. */
    public void addAborted(AbortedTransaction transaction) {
        aborted = aborted.append(transaction);
    }

    /** Replaces the transaction index, without syncing it. Entries that do not fit on a full disk stay in memory. */
    public void restoreTransactionIndex(TransactionIndexEntries entries) throws IOException {
        aborted = entries;
        abortedInFile = files.truncateTransactionIndexToMatch(entries);
        writeIndexesIgnoringDiskFull();
    }

    /** Adopts the content of a durable transaction index. */
    public void onTransactionIndexFound(TransactionIndexEntries entries) {
        aborted = entries;
        abortedInFile = entries.count();
        files.onTransactionIndexFound(TransactionIndexChecksums.of(entries));
    }

    public RecentBatches recent() {
        return recent;
    }

    public MaxTimestampScan timestampScan() {
        return timestampScan;
    }

    /** The largest timestamp of the first batch, or -1. */
    public long firstTimestamp() {
        return firstTimestamp;
    }

    public long maxTimestamp() {
        return maxTimestamp;
    }

    public long maxTimestampOffset() {
        return maxTimestampOffset;
    }

    /**
     * Whether the batch must go to a new segment, by Kafka's rules. Late records count with their arrival too. A steady flow of them with one old
     * timestamp would otherwise never end the segment, and keep its first records from expiring.
     *
     * @param firstArrival when this segment's first record arrived
     * @param latestArrival when the log's newest record arrived
     */
    public boolean shouldRoll(
            RecordBatch batch,
            long firstArrival,
            long latestArrival,
            LogConfig config,
            long jitterMillis,
            long nowMillis) {
        if (batch.lastOffset() - baseOffset > Integer.MAX_VALUE) {
            return true;
        }
        if (size == 0) {
            return false;
        }
        long byTimestamp = firstTimestamp >= 0 && batch.maxTimestamp() >= 0
                ? batch.maxTimestamp() - firstTimestamp
                : nowMillis - createdMillis;
        long first = Math.max(firstTimestamp, firstArrival);
        long waited = first < 0 ? byTimestamp : Math.max(byTimestamp, latestArrival - first);
        return batch.sizeInBytes() > config.segmentBytes() - size
                || waited > config.segmentMillis() - jitterMillis
                || aborted.sizeInBytes() > config.indexMaxBytes()
                || (index.count() + 1) * OffsetIndex.ENTRY_BYTES > config.indexMaxBytes()
                // Closing the segment adds one more time index entry.
                || (timeIndex.count() + 2) * TimeIndex.ENTRY_BYTES > config.indexMaxBytes();
    }

    /** Updates the size and the indexes for a batch at the end of the file, whether or not it is written yet. */
    public void add(RecordBatch batch, int indexIntervalBytes) {
        long lastOffset = batch.lastOffset();
        if (size == 0) {
            firstTimestamp = batch.maxTimestamp();
        }
        if (batch.maxTimestamp() > maxTimestamp) {
            maxTimestamp = batch.maxTimestamp();
            maxTimestampOffset = lastOffset;
        }
        if (bytesSinceIndexEntry > indexIntervalBytes) {
            index.append((int) (lastOffset - baseOffset), size);
            timeIndex.appendIfLater(maxTimestamp, (int) (maxTimestampOffset - baseOffset));
            bytesSinceIndexEntry = 0;
        }
        recent.append((int) (batch.baseOffset() - baseOffset), (int) (lastOffset - baseOffset), size);
        size += batch.sizeInBytes();
        bytesSinceIndexEntry += batch.sizeInBytes();
    }

    /** Writes batches that were passed to {@link #add}, starting at {@code position}. */
    public void write(int position, ByteBuffer[] batches) throws IOException {
        file.write(position, batches);
        if (index.count() - indexEntriesInFile >= INDEX_FLUSH_ENTRIES) {
            writeIndexesIgnoringDiskFull();
        }
    }

    /** On a full disk the entries stay in memory until the next index write. */
    private void writeIndexesIgnoringDiskFull() throws IOException {
        try {
            writeIndexes();
        } catch (DiskFullException e) {
            // A partial entry may remain. The next write overwrites it, and readers count only complete entries.
            return;
        }
    }

    /** Brings the index files up to date, without syncing them. */
    public void writeIndexes() throws IOException {
        if (indexEntriesInFile < index.count()) {
            try (DiskFile out = disk.openOrCreate(LogFiles.index(directory, baseOffset))) {
                out.write((long) indexEntriesInFile * OffsetIndex.ENTRY_BYTES, index.encode(indexEntriesInFile));
            }
            indexEntriesInFile = index.count();
        }
        if (timeEntriesInFile < timeIndex.count()) {
            try (DiskFile out = disk.openOrCreate(LogFiles.timeIndex(directory, baseOffset))) {
                out.write((long) timeEntriesInFile * TimeIndex.ENTRY_BYTES, timeIndex.encode(timeEntriesInFile));
            }
            timeEntriesInFile = timeIndex.count();
        }
        files.writeTransactionIndex(aborted, abortedInFile);
        abortedInFile = aborted.count();
    }

    public IndexFile.Offsets openIndex() throws IOException {
        return files.openIndex();
    }

    /** The content of the index file with this suffix. */
    public byte[] readIndex(String kind) throws IOException {
        return files.readIndex(kind);
    }

    public IndexFile.Times openTimeIndex() throws IOException {
        return files.openTimeIndex();
    }

    /** Whether the index files contain every in-memory entry. */
    public boolean hasWrittenIndexes() {
        return indexEntriesInFile == index.count()
                && timeEntriesInFile == timeIndex.count()
                && abortedInFile == aborted.count();
    }

    /**
     * Frees the in-memory indexes after writing them, and closes the file handle unless it is in use. All added batches
     * must be written. Later entries are held in memory again.
     */
    public void releaseIdleResources() throws IOException {
        writeIndexes();
        index.spill();
        timeIndex.spill();
        recent.clear();
        recoveredBytes = size;
        file.tryClose(false);
    }

    /** Makes the time index end with the segment's largest timestamp, as readers of closed segments expect. */
    public void appendFinalTimeIndexEntry() {
        timeIndex.appendIfLater(maxTimestamp, (int) (maxTimestampOffset - baseOffset));
    }

    /** Creates the files of a new segment, and empties any that a crash left under the same names. */
    public void initializeFiles() throws IOException {
        file.truncate(0);
        createFiles();
    }

    /**
     * Creates the data file and both index files if necessary, and writes all index entries, including the largest
     * timestamp. The segment can then be closed without further writes.
     */
    public void createFiles() throws IOException {
        prepareFiles();
        writeIndexes();
    }

    /** Like {@link #createFiles}, but index entries that do not fit on a full disk stay in memory. */
    public void createFilesIgnoringDiskFull() throws IOException {
        prepareFiles();
        writeIndexesIgnoringDiskFull();
    }

    private void prepareFiles() throws IOException {
        file.create();
        appendFinalTimeIndexEntry();
        try (DiskFile out = disk.openOrCreate(LogFiles.index(directory, baseOffset))) {
            out.truncate((long) indexEntriesInFile * OffsetIndex.ENTRY_BYTES);
        }
        try (DiskFile out = disk.openOrCreate(LogFiles.timeIndex(directory, baseOffset))) {
            out.truncate((long) timeEntriesInFile * TimeIndex.ENTRY_BYTES);
        }
    }

    /** Whether {@link #createFiles()} changes the index files. */
    public boolean indexFilesDiffer() throws IOException {
        appendFinalTimeIndexEntry();
        return indexEntriesInFile < index.count()
                || timeEntriesInFile < timeIndex.count()
                || sizeOf(LogFiles.index(directory, baseOffset)) != (long) index.count() * OffsetIndex.ENTRY_BYTES
                || sizeOf(LogFiles.timeIndex(directory, baseOffset))
                        != (long) timeIndex.count() * TimeIndex.ENTRY_BYTES;
    }

    private long sizeOf(Path path) throws IOException {
        try (DiskFile open = disk.openForRead(path)) {
            return open.size();
        } catch (NoSuchFileException missing) {
            return -1;
        }
    }

    public void syncIndexes() throws IOException {
        files.syncIndexes();
    }

    /** Closes the segment for appends and returns its read-only form. All added batches must be written. */
    public Segment close() throws IOException {
        createFiles();
        file.seal();
        return new Segment(files, size).withMaxTimestamp(maxTimestamp, maxTimestampOffset);
    }

    /**
     * Initializes the segment from trusted index entries. Afterwards {@link #size()} is the position of the last
     * indexed batch, and the caller adds the batches from there on.
     */
    public void restore(IndexLoader.Entries trusted, long firstBatchTimestamp) {
        for (int i = 0; i < trusted.indexCount(); i++) {
            index.append(trusted.relativeOffset(i), trusted.position(i));
        }
        for (int i = 0; i < trusted.timeCount(); i++) {
            timeIndex.appendIfLater(trusted.timestamp(i), trusted.timeRelativeOffset(i));
        }
        indexEntriesInFile = index.count();
        timeEntriesInFile = timeIndex.count();
        firstTimestamp = firstBatchTimestamp;
        if (timeIndex.count() > 0) {
            maxTimestamp = timeIndex.timestamp(timeIndex.count() - 1);
            maxTimestampOffset = baseOffset + timeIndex.relativeOffset(timeIndex.count() - 1);
        }
        size = index.count() == 0 ? 0 : index.position(index.count() - 1);
    }

    /** Marks the current content as not written by this process, so that reads do not expect it in the page cache. */
    public void markRecovered() {
        recoveredBytes = size;
        recent.clear();
    }
}
