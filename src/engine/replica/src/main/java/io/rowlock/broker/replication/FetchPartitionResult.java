package io.rowlock.broker.replication;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.log.epoch.EpochEnd;
import io.rowlock.log.retention.ArrivalTimes;
import io.rowlock.protocol.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * One partition's result in a leader's fetch response. After any result except {@link Progress}, the partition is
 * paused until the result is processed.
 */
sealed interface FetchPartitionResult {

    PartitionId partition();

    /** @param records the receiver must release this reference */
    record Fetched(
            PartitionId partition, ByteBuf records, long highWatermark, long logStartOffset, ArrivalTimes arrivals)
            implements FetchPartitionResult {}

    /** No records, but possibly a new high watermark or log start offset. */
    record Progress(PartitionId partition, long highWatermark, long logStartOffset) implements FetchPartitionResult {}

    /** The logs diverge at or before {@code end}. */
    record Diverged(PartitionId partition, EpochEnd end) implements FetchPartitionResult {}

    /**
     * The fetch offset is outside the leader's log.
     *
     * @param producerSnapshot null unless the partition is tiered
     */
    @SuppressWarnings("ArrayRecordComponent") // The bytes are only passed on.
    record OutOfRange(PartitionId partition, long logStartOffset, byte @Nullable [] producerSnapshot)
            implements FetchPartitionResult {}

    record Failed(PartitionId partition, ErrorCode error) implements FetchPartitionResult {}
}
