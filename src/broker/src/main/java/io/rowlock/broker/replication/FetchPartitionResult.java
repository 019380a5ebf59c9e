package io.rowlock.broker.replication;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.log.epoch.EpochEnd;
import io.rowlock.protocol.ErrorCode;

/** What a leader's answer says of one partition. After all but {@link Progress} it is named again once that is dealt with. */
sealed interface FetchPartitionResult {

    PartitionId partition();

    /** @param records hold a reference that is the receiver's to release */
    record Fetched(PartitionId partition, ByteBuf records, long highWatermark, long logStartOffset)
            implements FetchPartitionResult {}

    /** No records, but perhaps news of how far the others are. */
    record Progress(PartitionId partition, long highWatermark, long logStartOffset) implements FetchPartitionResult {}

    /** The logs part, at {@code end} at the latest. */
    record Diverged(PartitionId partition, EpochEnd end) implements FetchPartitionResult {}

    /** The leader's log does not have what was asked for. */
    record OutOfRange(PartitionId partition, long logStartOffset) implements FetchPartitionResult {}

    record Failed(PartitionId partition, ErrorCode error) implements FetchPartitionResult {}
}
