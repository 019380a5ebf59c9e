package io.rowlock.broker.records.fetch;

import io.netty.buffer.Unpooled;
import io.rowlock.broker.partition.GapBatches;
import io.rowlock.log.ReadResult.FetchSlice;
import io.rowlock.log.file.BatchScanner;
import io.rowlock.log.transaction.LinkBoundary;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import java.io.IOException;
import java.util.function.LongFunction;

/**
 * Leaves a link's boundaries and the gaps of elections out of a consumer's fetch. kafka-python 2.0.2 passes control records to the application, and fails on a response that has only empty batches. Blocks on the disk.
 *
 * @param reader reads the partition from an offset
 * @param end the consumer may read up to this offset
 */
record BoundaryFilter(LongFunction<PartitionFetchResult> reader, long end) {
    /** That client's highest version of Fetch. */
    static final int LAST_VERSION = 4;

    PartitionFetchResult read(long fetchOffset) throws IOException {
        for (long offset = fetchOffset; ; ) {
            PartitionFetchResult result = reader.apply(offset);
            FetchSlice slice = result.slice();
            if (slice == null || result.bytes() == 0) {
                return offset > fetchOffset && offset >= end ? passLastBoundary(fetchOffset, result) : result;
            }
            boolean sent = false;
            try {
                BatchScanner batches = slice.records().batches();
                while (next(batches) && isHidden(batches.batch())) {
                    offset = batches.batch().nextOffset();
                }
                int from = batches.position();
                while (batches.hasBatch() && !isHidden(batches.batch())) {
                    next(batches);
                }
                sent = batches.position() > from;
                if (sent) {
                    return result.with(
                            new FetchSlice(
                                    slice.records().narrow(from, batches.position()),
                                    slice.hot(),
                                    slice.available(),
                                    slice.aborted()),
                            null);
                }
            } finally {
                if (!sent) {
                    result.release();
                }
            }
        }
    }

    private static boolean isHidden(RecordBatch batch) {
        return LinkBoundary.mayBe(batch) || GapBatches.isGap(batch);
    }

    private static boolean next(BatchScanner batches) throws IOException {
        if (!batches.next() && batches.problem() != null) {
            throw new IOException(batches.problem());
        }
        return batches.hasBatch();
    }

    /** Moves the consumer's position to the end with an empty batch. The previous batch goes first, and the consumer skips it by its offsets. */
    private PartitionFetchResult passLastBoundary(long fetchOffset, PartitionFetchResult empty) throws IOException {
        if (fetchOffset <= empty.logStartOffset()) {
            return empty;
        }
        PartitionFetchResult previous = reader.apply(fetchOffset - 1);
        try {
            FetchSlice slice = previous.slice();
            BatchScanner batches = slice == null || previous.bytes() == 0
                    ? null
                    : slice.records().batches();
            if (batches == null
                    || !next(batches)
                    || batches.batch().isControl()
                    || batches.batch().count() == 0) {
                return empty;
            }
            RecordBatch batch = batches.load();
            return empty.with(
                    null,
                    Unpooled.copiedBuffer(
                            batch.buffer().slice(batch.start(), batch.sizeInBytes()),
                            new RecordBatchBuilder(CompressionType.NONE)
                                    .baseOffset(end - 1)
                                    .build()));
        } finally {
            previous.release();
        }
    }
}
