package io.rowlock.log;

import io.rowlock.log.file.BatchScanner;
import io.rowlock.log.file.SegmentFile;
import io.rowlock.log.recovery.LogRecovery;
import io.rowlock.log.recovery.SegmentLoader;
import io.rowlock.log.segment.ActiveSegment;
import io.rowlock.log.segment.Segment;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes the end off a log's files, so that it is gone for good when a method returns: a crash must not bring it back. */
final class SegmentTruncator {

    private final LogEnvironment environment;
    private final Disk disk;
    private final Path directory;
    private final LogConfig config;

    SegmentTruncator(LogEnvironment environment, Path directory, LogConfig config) {
        this.environment = environment;
        this.disk = environment.disk();
        this.directory = directory;
        this.config = config;
    }

    /** What is left. */
    static final class Result {
        private final Segment[] closed;
        private final ActiveSegment active;
        private final long endOffset;
        private final @Nullable SegmentFile replaced;

        private Result(Segment[] closed, ActiveSegment active, long endOffset, @Nullable SegmentFile replaced) {
            this.closed = closed;
            this.active = active;
            this.endOffset = endOffset;
            this.replaced = replaced;
        }

        Segment[] closed() {
            return closed;
        }

        ActiveSegment active() {
            return active;
        }

        long endOffset() {
            return endOffset;
        }

        /** Lets go of what readers used until they saw what is left: before, they would find nothing to read from. */
        void retireReplaced() throws IOException {
            if (replaced != null) {
                replaced.retire();
            }
        }
    }

    /** Where a log can be cut. */
    static final class TruncationPoint {
        private final int segment;
        private final long segmentBaseOffset;
        private final int position;
        private final long offset;

        private TruncationPoint(int segment, long segmentBaseOffset, int position, long offset) {
            this.segment = segment;
            this.segmentBaseOffset = segmentBaseOffset;
            this.position = position;
            this.offset = offset;
        }

        /** Where the last segment begins that stays; its indexes are written anew. */
        long segmentBaseOffset() {
            return segmentBaseOffset;
        }

        /** At most the offset asked for; less if that lies within a batch, which goes as a whole. */
        long offset() {
            return offset;
        }
    }

    /** The last place to cut at which nothing of {@code offset} and later is left; it is not below the first segment. */
    TruncationPoint findTruncationPoint(LogView view, long offset) throws IOException {
        int segment = view.segmentIndexOf(offset);
        try (LogReader.Lookup lookup = new LogReader.Lookup(view, segment)) {
            int position = lookup.positionOf(offset);
            BatchScanner scanner = lookup.scanFrom(position, BatchScanner.LOOKUP_BUFFER_BYTES);
            boolean within = scanner.next() && scanner.batch().baseOffset() < offset;
            lookup.requireNoProblem(scanner);
            return new TruncationPoint(
                    segment,
                    view.segmentBaseOffset(segment),
                    position,
                    within ? scanner.batch().baseOffset() : offset);
        }
    }

    Result truncate(LogView view, TruncationPoint at) throws IOException {
        deleteFrom(view, at.segment + 1);
        SegmentFile file = view.segmentFile(at.segment);
        file.markTruncatedAt(at.position);
        try (DiskFile writable = disk.openOrCreate(file.path())) {
            writable.truncate(at.position);
        }
        file.sync();
        disk.syncDirectory(directory);
        SegmentLoader loader = new SegmentLoader(environment, directory, config);
        SegmentLoader.Loaded loaded = loader.load(view.segmentBaseOffset(at.segment), at.offset, false, batch -> {});
        if (loaded.problem() != null) {
            throw new CorruptLogException(file.path(), loaded.segment().size(), loaded.problem());
        }
        loaded.segment().createFilesIgnoringDiskFull();
        loaded.segment().syncIndexes();
        loaded.segment().markRecovered();
        // Within a hole that is below what was asked for: a start finds this, and would take it for a loss.
        return new Result(
                Arrays.copyOf(view.closedSegments(), at.segment), loaded.segment(), loaded.nextOffset(), file);
    }

    /** Removes segments that no view ever had. */
    void deleteUnfinished(List<ActiveSegment> segments) throws IOException {
        for (int i = segments.size() - 1; i >= 0; i--) {
            segments.get(i).file().release();
            LogRecovery.deleteSegment(disk, directory, segments.get(i).baseOffset());
        }
    }

    /** Cuts what the last segment's file holds behind what {@code view} knows of. */
    Result truncateUnpublished(LogView view) throws IOException {
        int last = view.segmentCount() - 1;
        return truncate(
                view,
                new TruncationPoint(
                        last, view.segmentBaseOffset(last), view.segmentSizeInBytes(last), view.logEndOffset()));
    }

    /** Leaves nothing but an empty segment at {@code offset}. */
    Result truncateFully(LogView view, long offset) throws IOException {
        deleteFrom(view, 0);
        // Or an old segment that came back in a crash would reach into the new one.
        disk.syncDirectory(directory);
        ActiveSegment active = new ActiveSegment(environment, directory, offset);
        active.initializeFiles();
        disk.syncDirectory(directory);
        return new Result(new Segment[0], active, offset, null);
    }

    /** From the end: a crash in between leaves a log that ends earlier, and no gap. */
    private void deleteFrom(LogView view, int first) throws IOException {
        for (int i = view.segmentCount() - 1; i >= first; i--) {
            view.segmentFile(i).retire();
            LogRecovery.deleteSegment(disk, directory, view.segmentBaseOffset(i));
        }
    }
}
