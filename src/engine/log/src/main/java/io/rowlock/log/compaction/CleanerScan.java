package io.rowlock.log.compaction;

import io.rowlock.log.CompactionAbortedException;
import io.rowlock.log.CorruptLogException;
import io.rowlock.log.LogView;
import io.rowlock.log.damage.DamagedRecordsException;
import io.rowlock.log.damage.VerifiedBatches;
import io.rowlock.log.index.DamagedIndexException;
import io.rowlock.log.index.IndexFile;
import io.rowlock.log.segment.Segment;
import io.rowlock.log.transaction.TransactionIndexEntries;
import io.rowlock.protocol.record.RecordBatch;
import java.io.Closeable;
import java.io.IOException;
import java.util.Objects;

/** Iterates over the batches of a closed segment for compaction, and throws on corruption. Not thread-safe. */
final class CleanerScan implements Closeable {

    private final Segment segment;
    private final VerifiedBatches scanner;

    CleanerScan(LogView view, Segment segment, int bufferBytes) throws CompactionAbortedException {
        if (!segment.file().tryRetain()) {
            throw new CompactionAbortedException(segment.file().path() + " was deleted from the log");
        }
        this.segment = segment;
        this.scanner = new VerifiedBatches(
                view, view.segmentIndexOf(segment.baseOffset()), 0, Math.min(bufferBytes, segment.size()));
    }

    /** False at the segment's end. */
    boolean next() throws IOException {
        if (scanner.next()) {
            return true;
        }
        if (scanner.isUnreadable()) {
            throw new DamagedRecordsException(segment.file().path(), Objects.requireNonNull(scanner.skipDamage()));
        }
        if (scanner.problem() != null) {
            throw new CorruptLogException(segment.file().path(), scanner.position(), scanner.problem());
        }
        return false;
    }

    /** The current batch, of which only the header is loaded. */
    RecordBatch header() {
        return scanner.header();
    }

    /** Reads the complete current batch and verifies its CRC, so that a rewrite cannot hide damage behind a new one. */
    RecordBatch load() throws IOException {
        return scanner.load();
    }

    /** Reads the segment's transaction index. */
    TransactionIndexEntries transactionIndex() throws IOException {
        if (!segment.hasTransactionIndex()) {
            return TransactionIndexEntries.EMPTY;
        }
        try (IndexFile.Transactions index = segment.openTransactionIndex()) {
            return index.entriesBelow(Long.MAX_VALUE);
        } catch (DamagedIndexException e) {
            throw corrupt(String.valueOf(e.getMessage()));
        }
    }

    /** Whether the current batch is the segment's last. */
    boolean isLastBatch() {
        return scanner.nextPosition() == segment.size();
    }

    CorruptLogException corrupt(String problem) {
        return new CorruptLogException(segment.file().path(), scanner.position(), problem);
    }

    @Override
    public void close() throws IOException {
        segment.file().release();
    }
}
