package io.rowlock.broker.partition;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.cluster.loss.OffsetGap;
import io.rowlock.protocol.record.BatchRewriter;
import io.rowlock.protocol.record.RecordBatch;

/** Builds the batches without records that fill an {@link OffsetGap}. Clients pass them as they pass those that compaction leaves. */
public final class GapBatches {

    private static final int SPAN_MIN = Math.toIntExact(OffsetGap.MARGIN);

    private GapBatches() {}

    /** Whether the header is that of such a batch. No batch of a producer, compacted or not, spans as many offsets. */
    public static boolean isGap(RecordBatch batch) {
        return batch.count() == 0 && !batch.hasProducerId() && batch.lastOffsetDelta() >= SPAN_MIN - 1;
    }

    /** Whether records were removed from a batch, or between {@code previousEnd} and it. A gap has never had any. */
    public static boolean lacksRecords(RecordBatch batch, long previousEnd) {
        return batch.baseOffset() > previousEnd || (batch.count() <= batch.lastOffsetDelta() && !isGap(batch));
    }

    /** A batch spans fewer than 2^31 offsets. A log may jump further than that, so two batches then enclose the gap. */
    static ByteBuf between(long from, long until, int leaderEpoch, long nowMillis) {
        return until - from <= Integer.MAX_VALUE
                ? empty(from, (int) (until - from), leaderEpoch, nowMillis)
                : Unpooled.copiedBuffer(
                        empty(from, SPAN_MIN, leaderEpoch, nowMillis),
                        empty(until - SPAN_MIN, SPAN_MIN, leaderEpoch, nowMillis));
    }

    private static ByteBuf empty(long baseOffset, int offsets, int leaderEpoch, long nowMillis) {
        ByteBuf bytes = BatchRewriter.spanning(offsets, nowMillis);
        RecordBatch batch = new RecordBatch(bytes);
        batch.setBaseOffset(baseOffset);
        batch.setPartitionLeaderEpoch(leaderEpoch);
        return bytes;
    }
}
