package io.rowlock.broker.link.copy;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.partition.GapBatches;
import io.rowlock.broker.partition.fetch.FetchedBatches;
import io.rowlock.log.transaction.EndTransactionMarker;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatches;
import org.jspecify.annotations.Nullable;

/**
 * The leading batches of a fetch response that have the same leader epoch in the source. They are validated, and stamped with the local
 * leader epoch, which their checksum excludes.
 *
 * @param bytes a slice of the response, without its own reference
 * @param thinned whether compaction has removed a record from them, or before them
 */
record SourceBatches(ByteBuf bytes, long baseOffset, long nextOffset, int sourceEpoch, boolean thinned) {

    /**
     * Returns null if the response has no complete batch.
     *
     * @param logEnd the offset at which a source without compaction would continue
     * @throws IllegalArgumentException if a batch is invalid
     */
    static @Nullable SourceBatches of(ByteBuf records, long logEnd, int leaderEpoch) {
        RecordBatch first = completeBatch(records, records.readerIndex());
        if (first == null) {
            return null;
        }
        int sourceEpoch = first.partitionLeaderEpoch();
        int at = first.start();
        long next = logEnd;
        boolean thinned = false;
        for (RecordBatch batch = first;
                batch != null && batch.partitionLeaderEpoch() == sourceEpoch;
                batch = completeBatch(records, at)) {
            thinned |= GapBatches.lacksRecords(batch, next);
            batch.setPartitionLeaderEpoch(leaderEpoch);
            next = batch.nextOffset();
            at += batch.sizeInBytes();
        }
        ByteBuf bytes = records.slice(first.start(), at - first.start());
        FetchedBatches.validate(bytes, leaderEpoch);
        requireReadableMarkers(bytes);
        return new SourceBatches(bytes, first.baseOffset(), next, sourceEpoch, thinned);
    }

    /** A response may end in the middle of a batch. */
    static @Nullable RecordBatch completeBatch(ByteBuf records, int at) {
        int remaining = records.writerIndex() - at;
        if (remaining <= RecordBatch.MAGIC_INDEX) {
            return null;
        }
        RecordBatch batch = new RecordBatch(records, at);
        if (batch.magic() != RecordBatch.MAGIC) {
            throw new IllegalArgumentException("the record at offset " + batch.baseOffset() + " has message format "
                    + batch.magic() + ", and Rowlock stores only format 2");
        }
        if (batch.sizeInBytes() < RecordBatch.HEADER_BYTES) {
            throw new IllegalArgumentException("the batch at offset " + batch.baseOffset() + " has an invalid length");
        }
        return batch.sizeInBytes() <= remaining ? batch : null;
    }

    /** The log parses control batches, and would go offline on a malformed one. */
    private static void requireReadableMarkers(ByteBuf bytes) {
        for (RecordBatch batch : RecordBatches.in(bytes)) {
            if (batch.isControl()) {
                EndTransactionMarker.of(batch);
            }
        }
    }
}
