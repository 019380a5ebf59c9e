package io.rowlock.log.segment;

import io.rowlock.log.CompactionAbortedException;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.file.BatchScanner;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.file.SegmentFile;
import io.rowlock.log.index.IndexFile;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A closed segment: it never grows again. Thread-safe. */
public final class Segment {

    private final SegmentFileSet files;
    private final SegmentFile file;
    private final int size;
    private final MaxTimestampScan timestampScan = new MaxTimestampScan();

    private volatile boolean snapshotRetained;

    /** What the names of its files are to end with since it left the log. */
    private volatile @Nullable String deletedSuffix;

    private volatile boolean firstTimestampKnown;
    private volatile long firstTimestamp;

    /** Read from the end of the time index when first needed; every reader would find the same. */
    private volatile boolean timestampKnown;

    private volatile long maxTimestamp;
    private volatile long maxTimestampOffset;

    Segment(SegmentFileSet names, int size) {
        this.files = names;
        this.file = names.data();
        this.size = size;
    }

    /** One that stands whole under the names of a log's files. */
    public static Segment existing(LogEnvironment environment, Path directory, long baseOffset, int size) {
        return readOnly(environment, directory, baseOffset, size, "");
    }

    /** A segment that compaction has written, under names that are not those of a log's files yet. */
    public static Segment cleaned(LogEnvironment environment, Path directory, long baseOffset, int size) {
        return readOnly(environment, directory, baseOffset, size, LogFiles.CLEANED_FILE);
    }

    private static Segment readOnly(
            LogEnvironment environment, Path directory, long baseOffset, int size, String suffix) {
        Path path = LogFiles.withSuffix(LogFiles.log(directory, baseOffset), suffix);
        SegmentFile file = SegmentFile.readOnly(environment, path);
        return new Segment(new SegmentFileSet(environment.disk(), directory, baseOffset, file, suffix), size);
    }

    /** Its largest timestamp is known already, and need not be read. */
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
     * The segment left the log.
     *
     * @param number another one for each segment that leaves the log: the next may begin where this one does
     */
    void markDeleted(long number) {
        deletedSuffix = LogFiles.deletedSuffix(number);
    }

    public boolean isDeleted() {
        return deletedSuffix != null;
    }

    /** Another segment that begins where this one does takes its place, and the producers' state there. */
    public void retainSnapshot() {
        snapshotRetained = true;
    }

    /** Gives the files of a segment that left the log names that are rubbish to the next start. May be repeated. */
    public void renameForDeletion() throws IOException {
        String suffix = deletedSuffix;
        if (suffix == null) {
            throw new IllegalStateException(file.path() + " has not left the log");
        }
        files.renameForDeletion(suffix, !snapshotRetained);
    }

    /** Gives the files names that end with {@code newSuffix}. */
    public void rename(String newSuffix) throws IOException {
        files.changeSuffix(newSuffix);
    }

    /** Deletes what {@link #renameForDeletion()} renamed. */
    void deleteFiles() throws IOException {
        files.delete(!snapshotRetained);
    }

    public void syncIndexes() throws IOException {
        files.syncIndexes();
    }

    public IndexFile.Offsets openIndex() throws IOException {
        return files.openIndex();
    }

    public IndexFile.Times openTimeIndex() throws IOException {
        return files.openTimeIndex();
    }

    /** The largest timestamp of its first batch in milliseconds, or -1. */
    public long firstTimestamp() throws IOException {
        if (!firstTimestampKnown) {
            if (!file.tryRetain()) {
                throw new CompactionAbortedException(file.path() + " has left the log");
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
