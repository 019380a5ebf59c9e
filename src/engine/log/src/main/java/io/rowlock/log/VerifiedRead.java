package io.rowlock.log;

import io.rowlock.log.ReadResult.FetchSlice;
import io.rowlock.log.damage.DamagedRange;
import io.rowlock.log.damage.DamagedRecordsException;
import io.rowlock.log.damage.LogDamage;
import io.rowlock.log.damage.VerifiedBatches;
import io.rowlock.log.file.BatchScanner;
import io.rowlock.log.file.FileRecords;
import io.rowlock.log.file.SegmentFile;
import io.rowlock.log.file.VerifiedRanges;
import io.rowlock.log.segment.SegmentDeletedException;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One read that returns only intact batches, and never skips damaged ones. It ends before damage, and throws if it begins there.
 *
 * @param clock null for a lasting copy, which does not rely on what another read has just verified
 */
record VerifiedRead(
        LogView view,
        LogDamage damage,
        ReadAhead.Read read,
        boolean atLeastOneBatch,
        @Nullable Clock clock) {
    private static final System.Logger LOG = System.getLogger(VerifiedRead.class.getName());

    ReadResult run() throws IOException {
        try {
            ReadResult result = LogReader.read(
                    view, read.offset(), read.upperBound(), read.maxBytes(), atLeastOneBatch, read.withAborted());
            if (!(result instanceof FetchSlice slice) || read.offset() >= upperBound() || keepIfIntact(slice)) {
                return result;
            }
        } catch (IOException e) {
            if (!VerifiedBatches.indicatesDamage(e)) {
                throw e;
            }
            LOG.log(System.Logger.Level.DEBUG, "A lookup has failed, so the read verifies each batch on its way", e);
        }
        for (int i = view.segmentIndexOf(read.offset()); i < view.segmentCount(); i++) {
            FetchSlice slice = walkRetained(i);
            if (slice != null) {
                return slice;
            }
        }
        return empty(0);
    }

    private long upperBound() {
        return Math.min(read.upperBound(), view.logEndOffset());
    }

    private static FetchSlice empty(long available) {
        return new FetchSlice(FileRecords.empty(), true, available, List.of());
    }

    /** The lookup has trusted the headers on its way. They cannot have misled it if it has arrived at exactly the wanted offset. */
    private boolean keepIfIntact(FetchSlice slice) throws IOException {
        int bytes = slice.records().sizeInBytes();
        if (bytes == 0) {
            return !atLeastOneBatch && slice.available() > 0;
        }
        int segment = view.segmentIndexOf(read.offset());
        int end = slice.records().endPositionIn(view.segmentFile(segment));
        boolean intact = false;
        try {
            intact = end >= 0
                    && (clock == null
                            ? load(slice.records(), segment, end - bytes)
                            : isIntact(segment, end - bytes, end, clock.monotonicNanos()));
            return intact;
        } finally {
            if (!intact) {
                slice.records().release();
            }
        }
    }

    private boolean isIntact(int segment, int from, int until, long nowNanos) throws IOException {
        VerifiedRanges verified = view.segmentFile(segment).verified();
        if (verified.areCached(from, until, nowNanos)) {
            try (LogReader.Lookup lookup = new LogReader.Lookup(view, segment)) {
                boolean endsSegment = until == view.segmentSizeInBytes(segment);
                long endOffset = endsSegment ? view.segmentEndOffset(segment) : lookup.offsetAt(until);
                return lookup.offsetAt(from) == read.offset() && endOffset <= upperBound();
            }
        }
        boolean intact = verify(new VerifiedBatches(view, segment, from, until - from), until);
        if (intact) {
            verified.add(from, until, nowNanos);
        }
        return intact;
    }

    /** Verifies the records of a copy, and keeps their bytes, so that they are read once. */
    private boolean load(FileRecords records, int segment, int from) throws IOException {
        if (records.sizeInBytes() > read.maxBytes()) {
            // The size is that of one batch, whose length may be damaged.
            return verify(
                    new VerifiedBatches(view, segment, from, records.sizeInBytes()), from + records.sizeInBytes());
        }
        byte[] bytes = new byte[Math.max(RecordBatch.HEADER_BYTES, records.sizeInBytes())];
        VerifiedBatches batches = new VerifiedBatches(view, segment, from, bytes);
        boolean intact = verify(batches, from + records.sizeInBytes());
        if (intact && batches.isWindowAt(from)) {
            records.setLoaded(bytes);
        }
        return intact;
    }

    private boolean verify(VerifiedBatches batches, int until) throws IOException {
        return batches.next() && batches.header().baseOffset() == read.offset() && batches.reaches(until, upperBound());
    }

    private @Nullable FetchSlice walkRetained(int segment) throws IOException {
        SegmentFile file = view.segmentFile(segment);
        if (!file.tryRetain()) {
            throw new SegmentDeletedException(file.path());
        }
        FetchSlice slice = null;
        try {
            VerifiedBatches batches = new VerifiedBatches(
                    view, segment, indexedStart(segment), Math.min(read.maxBytes(), view.segmentSizeInBytes(segment)));
            slice = seek(batches, segment) ? take(batches, segment) : null;
            return slice;
        } finally {
            if (slice == null || slice.records().sizeInBytes() == 0) {
                file.release();
            }
        }
    }

    /** The position of an intact batch that is not behind the wanted one, and whose offset the index confirms. */
    private int indexedStart(int segment) throws IOException {
        long base = view.segmentBaseOffset(segment);
        try (LogReader.Lookup lookup = new LogReader.Lookup(view, segment)) {
            for (long back = 0; back < read.offset() - base; back = 2 * back + 1) {
                int at = lookup.indexedPositionFor(read.offset() - base - back);
                VerifiedBatches batches = new VerifiedBatches(view, segment, at, BatchScanner.LOOKUP_BUFFER_BYTES);
                if (at == 0
                        || (at > 0
                                && at < view.segmentSizeInBytes(segment)
                                && batches.next()
                                && batches.header().baseOffset() <= read.offset()
                                && lookup.indexedPositionFor(batches.header().lastOffset() - base) == at)) {
                    return at;
                }
            }
        } catch (IOException e) {
            reportIndex(segment, e, false);
        }
        return 0;
    }

    /** Advances to the first batch that ends at or after the offset. Returns false if the segment has none. */
    private boolean seek(VerifiedBatches batches, int segment) throws IOException {
        while (true) {
            while (batches.next()) {
                if (batches.header().lastOffset() >= read.offset()) {
                    return true;
                }
            }
            DamagedRange range = batches.skipDamage();
            if (range == null) {
                return false;
            }
            damage.report(view, segment, new LogDamage.Finding(range.toString(), true));
            if (range.until() > read.offset()) {
                throw new DamagedRecordsException(view.segmentFile(segment).path(), range);
            }
        }
    }

    private FetchSlice take(VerifiedBatches batches, int segment) throws IOException {
        int start = batches.position();
        int end = start;
        long endOffset = read.offset();
        boolean full = false;
        for (boolean more = true; more && batches.header().nextOffset() <= upperBound(); more = batches.next()) {
            full = batches.nextPosition() - start > read.maxBytes();
            if (full && (end > start || !atLeastOneBatch)) {
                break;
            }
            end = batches.nextPosition();
            endOffset = batches.header().nextOffset();
        }
        boolean waitingAddsNothing = batches.problem() != null || upperBound() > view.segmentEndOffset(segment);
        long available = waitingAddsNothing ? FetchSlice.ENOUGH : full ? read.maxBytes() : end - start;
        return end == start
                ? empty(available)
                : new FetchSlice(
                        new FileRecords(view.segmentFile(segment), start, end - start),
                        false,
                        available,
                        aborted(segment, endOffset));
    }

    private List<AbortedTransaction> aborted(int segment, long endOffset) throws IOException {
        try {
            return read.withAborted() ? view.abortedTransactions(read.offset(), endOffset) : List.of();
        } catch (IOException failure) {
            for (int i = segment; i < view.closedSegments().length; i++) {
                try {
                    view.transactionIndex(i);
                } catch (IOException e) {
                    reportIndex(i, e, true);
                }
            }
            throw failure;
        }
    }

    private void reportIndex(int segment, IOException e, boolean failsReads) throws IOException {
        if (!VerifiedBatches.indicatesDamage(e)
                || (segment < view.closedSegments().length && view.closedSegments()[segment].isDeleted())) {
            throw e;
        }
        damage.report(view, segment, new LogDamage.Finding("an index is unreadable: " + e.getMessage(), failsReads));
    }
}
