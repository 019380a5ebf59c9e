package io.rowlock.log.segment;

import io.rowlock.log.CompactionAbortedException;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.file.BatchScanner;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.file.SegmentFile;
import io.rowlock.log.index.IndexFile;
import io.rowlock.log.transaction.TransactionIndexChecksums;
import io.rowlock.log.transaction.TransactionIndexEntries;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A closed, read-only segment. Thread-safe. */
public final class Segment {

    private final SegmentFileSet files;
    private final SegmentFile file;
    private final int size;
    private final MaxTimestampScan timestampScan = new MaxTimestampScan();

    private volatile boolean snapshotRetained;

    /** The file name suffix to use after the segment is marked as deleted. */
    private volatile @Nullable String deletedSuffix;

    private volatile boolean firstTimestampKnown;
    private volatile long firstTimestamp;

    /** Loaded lazily from the last time index entry. Racing readers load the same values. */
    private volatile boolean timestampKnown;

    private volatile long maxTimestamp;
    private volatile long maxTimestampOffset;

    Segment(SegmentFileSet files, int size) {
        this.files = files;
        this.file = files.data();
        this.size = size;
    }

    /** Returns a segment whose files exist under their regular names. */
    public static Segment existing(LogEnvironment environment, Path directory, long baseOffset, int size) {
        return readOnly(environment, directory, baseOffset, size, "");
    }

    /** Returns a segment that compaction wrote, whose files still have the suffix {@code .cleaned}. */
    public static Segment cleaned(LogEnvironment environment, Path directory, long baseOffset, int size) {
        return readOnly(environment, directory, baseOffset, size, LogFiles.CLEANED_FILE);
    }

    private static Segment readOnly(
            LogEnvironment environment, Path directory, long baseOffset, int size, String suffix) {
        Path path = LogFiles.withSuffix(LogFiles.log(directory, baseOffset), suffix);
        SegmentFile file = SegmentFile.readOnly(environment, path);
        return new Segment(new SegmentFileSet(environment.disk(), directory, baseOffset, file, suffix), size);
    }

    /** Sets the largest timestamp, so that it need not be read from the index. */
    Segment withMaxTimestamp(long largest, long offset) {
        maxTimestamp = largest;
        maxTimestampOffset = offset;
        timestampKnown = true;
        return this;
    }

    public long baseOffset() {
        return files.baseOffset();
    }

    public SegmentFile file() {
        return file;
    }

    public int size() {
        return size;
    }

    public MaxTimestampScan timestampScan() {
        return timestampScan;
    }

    public Path directory() {
        return files.directory();
    }

    /**
     * Marks the segment as removed from the log.
     *
     * @param number unique for each deleted segment, because a later one may have the same base offset
     */
    void markDeleted(long number) {
        deletedSuffix = LogFiles.deletedSuffix(number);
    }

    public boolean isDeleted() {
        return deletedSuffix != null;
    }

    /** Excludes the producer snapshot from deletion, because a replacement with the same base offset needs it. */
    public void retainSnapshot() {
        snapshotRetained = true;
    }

    /** Renames the files of a deleted segment, so that the next start removes them. Idempotent. */
    public void renameForDeletion() throws IOException {
        String suffix = deletedSuffix;
        if (suffix == null) {
            throw new IllegalStateException(file.path() + " is not marked as deleted");
        }
        files.renameForDeletion(suffix, !snapshotRetained);
    }

    void syncDirectory() throws IOException {
        files.syncDirectory();
    }

    /** Changes the suffix of the file names. */
    public void rename(String newSuffix) throws IOException {
        files.changeSuffix(newSuffix);
    }

    /** Deletes the files that {@link #renameForDeletion()} renamed. */
    void deleteFiles() throws IOException {
        files.delete(!snapshotRetained);
    }

    public void syncIndexes() throws IOException {
        files.syncIndexes();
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

    public boolean hasTransactionIndex() {
        return files.hasTransactionIndex();
    }

    /** Records that the segment has a durable transaction index. */
    public void onTransactionIndexFound(TransactionIndexChecksums checksums) {
        files.onTransactionIndexFound(checksums);
    }

    /** Requires {@link #hasTransactionIndex}. */
    public IndexFile.Transactions openTransactionIndex() throws IOException {
        // A truncation of the log changes the file behind older views.
        return files.openTransactionIndex(file.isIntactUpTo(size));
    }

    /** Replaces the transaction index during recovery, without syncing it. */
    public void restoreTransactionIndex(TransactionIndexEntries entries) throws IOException {
        files.writeTransactionIndex(entries, files.truncateTransactionIndexToMatch(entries));
    }

    /** The largest timestamp of its first batch in milliseconds, or -1. */
    public long firstTimestamp() throws IOException {
        if (!firstTimestampKnown) {
            if (!file.tryRetain()) {
                throw new CompactionAbortedException(file.path() + " was deleted from the log");
            }
            try {
                BatchScanner scanner = new BatchScanner(file, 0, size, RecordBatch.HEADER_BYTES);
                firstTimestamp = scanner.next() ? scanner.batch().maxTimestamp() : RecordBatch.NO_TIMESTAMP;
            } finally {
                file.release();
            }
            firstTimestampKnown = true;
        }
        return firstTimestamp;
    }

    /** The largest timestamp of its batches in milliseconds, or -1. */
    public long maxTimestamp() throws IOException {
        loadMaxTimestamp();
        return maxTimestamp;
    }

    /** The last offset of the first batch with that timestamp. */
    long maxTimestampOffset() throws IOException {
        loadMaxTimestamp();
        return maxTimestampOffset;
    }

    private void loadMaxTimestamp() throws IOException {
        if (timestampKnown) {
            return;
        }
        try (IndexFile.Times times = openTimeIndex()) {
            int last = times.count() - 1;
            maxTimestamp = last < 0 ? -1 : times.timestamp(last);
            maxTimestampOffset = baseOffset() + (last < 0 ? 0 : times.relativeOffset(last));
        }
        timestampKnown = true;
    }
}
