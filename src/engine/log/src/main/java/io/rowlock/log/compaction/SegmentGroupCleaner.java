package io.rowlock.log.compaction;

import io.rowlock.log.LogView;
import io.rowlock.log.segment.Segment;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.log.transaction.TransactionIndexEntries;
import io.rowlock.protocol.record.BatchRewriter;
import io.rowlock.protocol.record.InvalidRecordsException;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordReader;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Merges adjacent segments into one, without the records that the {@link BatchFilter} removes. Not thread-safe. */
final class SegmentGroupCleaner implements Closeable {

    private final LogView view;
    private final List<Segment> group;
    private final BatchFilter batchFilter;
    private final CleanedBatches writer;
    private final CompactionStats stats;
    private final long newDeleteHorizon;
    private final int bufferBytes;

    private int current = -1;
    private @Nullable CleanerScan scan;
    /** The transaction index of the current segment, and its first entry that the scan has not passed. */
    private TransactionIndexEntries aborted = TransactionIndexEntries.EMPTY;

    private int nextAborted;
    private boolean changed;
    private boolean done;

    /** @param newHorizon the delete horizon for tombstones and markers that have none yet, in milliseconds */
    SegmentGroupCleaner(
            LogView view,
            List<Segment> group,
            BatchFilter batchFilter,
            CleanedBatches writer,
            CompactionStats stats,
            long newHorizon,
            int bufferBytes) {

        this.view = view;
        this.group = group;
        this.batchFilter = batchFilter;
        this.writer = writer;
        this.stats = stats;
        this.newDeleteHorizon = newHorizon;
        this.bufferBytes = bufferBytes;
        this.changed = group.size() > 1;
    }

    boolean isDone() {
        return done;
    }

    /** Processes about {@code bytes} of batches. Returns the bytes read plus the bytes written. */
    long step(int bytes) throws IOException {
        long read = 0;
        int before = writer.size();
        while (!done && read < bytes) {
            if (scan == null || !scan.next()) {
                openNext();
            } else {
                read += scan.header().sizeInBytes();
                handle(scan);
            }
        }
        stats.addCopied(read, writer.size() - before);
        return read + writer.size() - before;
    }

    private void openNext() throws IOException {
        close();
        current++;
        if (current == group.size()) {
            done = true;
        } else {
            scan = new CleanerScan(view, group.get(current), bufferBytes);
            aborted = scan.transactionIndex();
            nextAborted = 0;
        }
    }

    private void handle(CleanerScan at) throws IOException {
        RecordBatch header = at.header();
        switch (batchFilter.decide(header)) {
            case KEEP -> retain(at.load());
            case KEEP_WITH_HORIZON, FILTER -> filter(at, at.load());
            case CLEAR -> removeRecords(at, header);
        }
    }

    private void retain(RecordBatch batch) throws IOException {
        writer.append(batch);
        stats.addRetained(batch.count());
        if (batch.isControl() && batch.count() > 0) {
            retainIndexEntry(batch.lastOffset());
        }
    }

    /** An entry stays exactly as long as its marker, because a consumer needs the marker to end the aborted range. */
    private void retainIndexEntry(long markerOffset) {
        while (nextAborted < aborted.count() && aborted.get(nextAborted).lastOffset() <= markerOffset) {
            AbortedTransaction entry = aborted.get(nextAborted++);
            if (entry.lastOffset() == markerOffset) {
                writer.addAborted(entry);
            }
        }
    }

    private void filter(CleanerScan at, RecordBatch batch) throws IOException {
        BatchRewriter rewriter = new BatchRewriter(batch);
        boolean hasTombstones = false;
        try (RecordReader reader = RecordReader.open(batch, LogCompaction.DECOMPRESSED_BYTES_MAX)) {
            while (reader.next()) {
                if (batch.isControl() || batchFilter.shouldRetainRecord(batch, reader)) {
                    rewriter.retain(reader);
                    hasTombstones |= batch.isControl() || (reader.key() != null && reader.value() == null);
                }
            }
        } catch (InvalidRecordsException e) {
            throw at.corrupt("cannot read the records of a batch: " + e.getMessage());
        }
        boolean needsHorizon = hasTombstones && batch.deleteHorizon() == RecordBatch.NO_TIMESTAMP;
        if (rewriter.count() == 0) {
            removeRecords(at, batch);
        } else if (rewriter.count() == batch.count() && !needsHorizon) {
            retain(batch);
        } else {
            changed = true;
            stats.addRemoved(batch.count() - rewriter.count());
            retain(new RecordBatch(rewriter.build(needsHorizon ? newDeleteHorizon : RecordBatch.NO_TIMESTAMP)));
        }
    }

    /**
     * Removes all records of a batch. The group's last batch is kept as an empty batch, so that the segment ends
     * where the next one begins. A gap between segments then always means data loss.
     */
    private void removeRecords(CleanerScan at, RecordBatch batch) throws IOException {
        stats.addRemoved(batch.count());
        boolean last = current == group.size() - 1 && at.isLastBatch();
        if (!last && !batchFilter.shouldRetainEmptyBatch(batch)) {
            changed = true;
        } else if (batch.count() == 0) {
            writer.append(at.load());
        } else {
            changed = true;
            writer.append(new RecordBatch(BatchRewriter.empty(batch)));
        }
    }

    /** Whether the batches so far differ from the group's, or merge its segments. */
    boolean hasChanged() {
        return changed;
    }

    List<Segment> group() {
        return group;
    }

    @Override
    public void close() throws IOException {
        if (scan != null) {
            scan.close();
            scan = null;
        }
    }
}
