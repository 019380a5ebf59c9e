package io.rowlock.broker.link.copy;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.ReadResult;
import io.rowlock.log.file.BatchScanner;
import io.rowlock.log.file.FileRecords;
import io.rowlock.log.transaction.LinkBoundary;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Identifies the last batch of a local log, for a comparison with the source.
 *
 * @param isGap whether it is a {@link LinkBoundary#GAP}, which the source does not have and before which no records remain
 */
record LastBatch(RecordBatch header, boolean isGap) {

    /** Blocks on the disk. The log must have a batch. */
    static LastBatch read(LogSnapshot log) {
        try {
            if (log.read(log.endOffset() - 1, log.endOffset(), 1, true) instanceof ReadResult.FetchSlice slice
                    && slice.records().sizeInBytes() > 0) {
                return first(slice.records());
            }
            throw new IOException("the log has no batch at offset " + (log.endOffset() - 1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static LastBatch first(FileRecords records) throws IOException {
        try {
            BatchScanner scanner = records.batches();
            if (!scanner.next()) {
                throw new IOException("cannot read the last batch: " + scanner.problem());
            }
            RecordBatch batch = scanner.batch().isControl() ? scanner.load() : scanner.batch();
            LinkBoundary boundary = LinkBoundary.of(batch);
            return new LastBatch(
                    new RecordBatch(Unpooled.wrappedBuffer(
                            ByteBufUtil.getBytes(batch.buffer(), batch.start(), RecordBatch.HEADER_BYTES))),
                    boundary != null && boundary.copyId().equals(LinkBoundary.GAP));
        } finally {
            records.release();
        }
    }

    boolean matches(RecordBatch batch) {
        return batch.baseOffset() == header.baseOffset()
                && batch.lastOffset() == header.lastOffset()
                && (batch.crc() == header.crc()
                        || ((isRewritten(batch) || isRewritten(header)) && hasSameOrigin(batch)));
    }

    /** Each cluster compacts and erases at its own times, which changes the checksum. */
    private static boolean isRewritten(RecordBatch batch) {
        return batch.count() <= batch.lastOffsetDelta() || batch.deleteHorizon() != RecordBatch.NO_TIMESTAMP;
    }

    /** A rewrite can change either timestamp. */
    private boolean hasSameOrigin(RecordBatch batch) {
        return batch.producerId() == header.producerId()
                && batch.producerEpoch() == header.producerEpoch()
                && batch.baseSequence() == header.baseSequence()
                && (isSameTime(batch.baseTimestamp(), header.baseTimestamp())
                        || isSameTime(batch.maxTimestamp(), header.maxTimestamp()));
    }

    private static boolean isSameTime(long one, long other) {
        return one == other && one != RecordBatch.NO_TIMESTAMP;
    }
}
