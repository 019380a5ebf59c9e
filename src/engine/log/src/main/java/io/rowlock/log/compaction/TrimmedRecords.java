package io.rowlock.log.compaction;

import io.rowlock.log.LogEnvironment;
import io.rowlock.log.LogReader;
import io.rowlock.log.LogView;
import io.rowlock.log.segment.Segment;
import io.rowlock.log.transaction.TransactionIndexEntries;
import io.rowlock.ports.DiskFullException;
import io.rowlock.protocol.record.BatchRewriter;
import io.rowlock.protocol.record.InvalidRecordsException;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Removes the records below a log start offset from the segment or the batch that also has later ones. Headers and markers stay, so
 * offsets, leader epochs, producers and transactions replay as before.
 */
public final class TrimmedRecords {

    private static final int BUFFER_BYTES = 64 << 10;

    private TrimmedRecords() {}

    /** Returns the batch without its records below {@code start}. */
    public static RecordBatch removeFrom(RecordBatch batch, long start) throws IOException {
        if (batch.baseOffset() >= start || batch.isControl() || batch.count() == 0) {
            return batch;
        }
        if (batch.nextOffset() <= start) {
            return new RecordBatch(BatchRewriter.empty(batch));
        }
        BatchRewriter rest = new BatchRewriter(batch);
        try (RecordReader reader = RecordReader.open(batch, LogCompaction.DECOMPRESSED_BYTES_MAX)) {
            while (reader.next()) {
                if (reader.offset() >= start) {
                    rest.retain(reader);
                }
            }
        } catch (InvalidRecordsException e) {
            throw new IOException("cannot read the batch at offset " + batch.baseOffset() + ": " + e.getMessage(), e);
        }
        return rest.count() == batch.count()
                ? batch
                : new RecordBatch(
                        rest.count() == 0 ? BatchRewriter.empty(batch) : rest.build(RecordBatch.NO_TIMESTAMP));
    }

    /** Writes the first segment again. Empty if it has no records below the log start offset. Blocks on the disk. */
    public static Optional<SegmentReplacement> removeFrom(
            LogEnvironment environment, CompactionInput input, long reserveBytes, BooleanSupplier stopping)
            throws IOException {
        LogView view = input.view();
        if (!areIn(view)) {
            return Optional.empty();
        }
        return rewrite(environment, input, reserveBytes + 2L * view.segmentSizeInBytes(0), stopping);
    }

    /** Whether the log start offset is in the second half of the first segment. Blocks on the disk. */
    public static boolean fillHalfOfFirstSegment(LogView view) throws IOException {
        long start = view.logStartOffset();
        if (start <= view.segmentBaseOffset(0)
                || start >= view.segmentEndOffset(0)
                || view.segmentSizeInBytes(0) == 0) {
            return false;
        }
        try (LogReader.Lookup lookup = new LogReader.Lookup(view, 0)) {
            return lookup.positionOf(start) > view.segmentSizeInBytes(0) / 2;
        }
    }

    /** Writes the first segment again on a full disk. It reads the segment twice, to require no more space than the result takes. */
    public static Optional<SegmentReplacement> shrinkFirstSegment(
            LogEnvironment environment, CompactionInput input, long reserveBytes, BooleanSupplier stopping)
            throws IOException {
        LogView view = input.view();
        if (!areIn(view)) {
            return Optional.empty();
        }
        long kept = 0;
        try (CleanerScan scan = new CleanerScan(view, view.closedSegments()[0], BUFFER_BYTES)) {
            while (scan.next()) {
                RecordBatch batch = scan.header();
                kept += batch.nextOffset() <= view.logStartOffset() && !batch.isControl()
                        ? RecordBatch.HEADER_BYTES
                        : batch.sizeInBytes();
            }
        }
        return rewrite(environment, input, reserveBytes + kept, stopping);
    }

    private static Optional<SegmentReplacement> rewrite(
            LogEnvironment environment, CompactionInput input, long needed, BooleanSupplier stopping)
            throws IOException {
        LogView view = input.view();
        Segment first = view.closedSegments()[0];
        if (environment.disk().usableBytes(input.directory()) < needed) {
            throw new DiskFullException("it needs " + needed + " bytes of free disk space", null);
        }
        CleanedSegmentWriter writer = new CleanedSegmentWriter(
                environment,
                input.directory(),
                first.baseOffset(),
                input.config().indexIntervalBytes(),
                BUFFER_BYTES);
        try (writer;
                CleanerScan scan = new CleanerScan(view, first, BUFFER_BYTES)) {
            while (scan.next()) {
                if (stopping.getAsBoolean()) {
                    throw new IOException("the log is being closed or truncated");
                }
                writer.append(removeFrom(scan.load(), view.logStartOffset()));
            }
            TransactionIndexEntries aborted = scan.transactionIndex();
            for (int i = 0; i < aborted.count(); i++) {
                writer.addAborted(aborted.get(i));
            }
            return Optional.of(new SegmentReplacement(environment.disk(), List.of(first), List.of(writer.finish())));
        } catch (IOException | RuntimeException e) {
            CleanedSegmentWriter.delete(environment.disk(), input.directory(), first.baseOffset());
            throw e;
        }
    }

    private static boolean areIn(LogView view) throws IOException {
        long start = view.logStartOffset();
        if (view.segmentBaseOffset(0) >= start || view.sizeInBytes() == 0) {
            return false;
        }
        if (view.segmentCount() == 1 || view.segmentEndOffset(0) < start) {
            throw new IOException("the log has changed meanwhile");
        }
        try (CleanerScan scan = new CleanerScan(view, view.closedSegments()[0], BUFFER_BYTES)) {
            while (scan.next() && scan.header().baseOffset() < start) {
                RecordBatch batch = scan.load();
                if (removeFrom(batch, start).count() < batch.count()) {
                    return true;
                }
            }
            return false;
        }
    }
}
