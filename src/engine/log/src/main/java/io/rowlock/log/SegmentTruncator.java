package io.rowlock.log;

import io.rowlock.log.file.BatchScanner;
import io.rowlock.log.file.SegmentFile;
import io.rowlock.log.recovery.SegmentGaps;
import io.rowlock.log.recovery.SegmentLoader;
import io.rowlock.log.segment.ActiveSegment;
import io.rowlock.log.segment.Segment;
import io.rowlock.log.transaction.TransactionIndexEntries;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Truncates the files of a log. Each truncation is durable when its method returns, so a crash cannot undo it. */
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

    /** The segments that remain after a truncation. */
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

        /** Releases the replaced file. Call it after the new view is published, so that readers always find a file. */
        void retireReplaced() throws IOException {
            if (replaced != null) {
                replaced.retire();
            }
        }
    }

    /** A batch boundary at which the log can be truncated. */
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

        /** The base offset of the last remaining segment, whose indexes are rebuilt. */
        long segmentBaseOffset() {
            return segmentBaseOffset;
        }

        /** The requested offset, or the base offset of the batch that contains it. */
        long offset() {
            return offset;
        }
    }

    /**
     * Finds the last boundary that removes {@code offset} and all later offsets. The offset must not be below the first
     * segment.
     */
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
        TransactionIndexEntries aborted = AbortedTransactionSearch.entriesBelow(view, at.segment, at.offset);
        deleteFrom(view, at.segment + 1);
        SegmentFile file = view.segmentFile(at.segment);
        // The new length could otherwise reach the disk without the last few bytes before it. Recovery cannot tell
        // so few zeros from damage.
        file.sync();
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
        loaded.segment().restoreTransactionIndex(aborted);
        loaded.segment().syncIndexes();
        loaded.segment().markRecovered();
        // In an offset gap the log ends below the requested offset. Report the real end, or recovery would see data
        // loss.
        return new Result(
                Arrays.copyOf(view.closedSegments(), at.segment), loaded.segment(), loaded.nextOffset(), file);
    }

    /** Deletes segments that were never published. */
    void deleteUnfinished(long keptBase, List<ActiveSegment> segments) throws IOException {
        for (int i = segments.size() - 1; i >= 0; i--) {
            segments.get(i).file().release();
            SegmentGaps.deleteLast(disk, directory, keptBase, segments.get(i).baseOffset());
        }
        if (!segments.isEmpty()) {
            // A segment behind a hole must not return after the one before it has lost its tail.
            disk.syncDirectory(directory);
        }
    }

    /** Truncates the active segment's file to the size that {@code view} has. */
    Result truncateUnpublished(LogView view) throws IOException {
        int last = view.segmentCount() - 1;
        return truncate(
                view,
                new TruncationPoint(
                        last, view.segmentBaseOffset(last), view.segmentSizeInBytes(last), view.logEndOffset()));
    }

    /** Replaces all segments with an empty one at {@code offset}. */
    Result truncateFully(LogView view, long offset) throws IOException {
        deleteFrom(view, 0);
        // Otherwise a crash could bring back an old segment that overlaps the new one.
        disk.syncDirectory(directory);
        ActiveSegment active = new ActiveSegment(environment, directory, offset);
        active.initializeFiles();
        disk.syncDirectory(directory);
        return new Result(new Segment[0], active, offset, null);
    }

    /** Deletes from the last segment backwards, so that a crash leaves a shorter log and no gap. */
    private void deleteFrom(LogView view, int first) throws IOException {
        long keptBase = view.segmentBaseOffset(Math.max(0, first - 1));
        for (int i = view.segmentCount() - 1; i >= first; i--) {
            if (i == 0 && view.segmentCount() > 1) {
                // A later segment could otherwise return alone, and pass for the log start.
                disk.syncDirectory(directory);
            }
            view.segmentFile(i).retire();
            SegmentGaps.deleteLast(disk, directory, keptBase, view.segmentBaseOffset(i));
        }
    }
}
