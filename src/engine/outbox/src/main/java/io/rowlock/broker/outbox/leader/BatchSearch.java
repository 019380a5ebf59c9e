package io.rowlock.broker.outbox.leader;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.outbox.source.LogPosition;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.ReadResult;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatches;
import java.io.IOException;

/**
 * The result of searching a log for the batch of a producer id and epoch.
 *
 * @param nextOffset the offset after the batch, or -1 if it was not found
 * @param complete false if retention, compaction or DeleteRecords has removed a part of the searched range
 */
record BatchSearch(long nextOffset, boolean complete) {
    static final BatchSearch ABSENT = new BatchSearch(-1, true);

    private static final int READ_BYTES = 256 * 1024;

    boolean found() {
        return nextOffset >= 0;
    }

    /** The lowest offset that a batch can have if it was first sent after the log stood at {@code position}. */
    static long firstOffset(LogSnapshot log, LogPosition position) {
        // After an unclean election, later epochs may begin below an earlier high watermark.
        long epochEnd = log.epochEnd(position.leaderEpoch()).endOffset();
        return Math.min(position.highWatermark(), epochEnd < 0 ? log.endOffset() : epochEnd);
    }

    /** Searches from {@code from} to the end of the log. Blocks on the disk. */
    static BatchSearch run(LogSnapshot log, long from, long producerId, short producerEpoch) throws IOException {
        long next = Math.max(from, log.startOffset());
        boolean complete = next == from;
        while (next < log.endOffset()) {
            ByteBuf batches = read(log, next);
            if (!batches.isReadable()) {
                return new BatchSearch(-1, false);
            }
            for (RecordBatch batch : RecordBatches.in(batches)) {
                if (batch.producerId() == producerId && batch.producerEpoch() == producerEpoch) {
                    return new BatchSearch(batch.nextOffset(), complete);
                }
                complete &= batch.baseOffset() <= next;
                next = batch.nextOffset();
            }
        }
        return new BatchSearch(-1, complete);
    }

    private static ByteBuf read(LogSnapshot log, long offset) throws IOException {
        if (!(log.read(offset, log.endOffset(), READ_BYTES, true) instanceof ReadResult.FetchSlice slice)) {
            throw new IOException("offset " + offset + " was removed during the search");
        }
        return Unpooled.wrappedBuffer(slice.records().readAndRelease());
    }
}
