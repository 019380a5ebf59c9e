package io.rowlock.broker.api.fetch;

import io.netty.buffer.Unpooled;
import io.rowlock.broker.partition.remote.EvictedProducers;
import io.rowlock.log.ReadResult.FetchSlice;
import io.rowlock.log.epoch.EpochEnd;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.Records;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a fetch for one partition.
 *
 * @param highWatermark -1 on an error, like the next two
 * @param diverging where the client's log diverges from this one (KIP-595), or null
 * @param slice records to send, holding a reference on their file, or null
 * @param noRoom whether records exist that did not fit into the response
 * @param preferredReadReplica the node that the consumer should use instead (KIP-392), or
 *     {@link ReadReplicaSelector#NONE}
 * @param evictedProducers for a follower that must restart its log, sent in place of records; or null
 */
record PartitionFetchResult(
        CachedPartition target,
        ErrorCode error,
        long highWatermark,
        long lastStableOffset,
        long logStartOffset,
        @Nullable EpochEnd diverging,
        @Nullable FetchSlice slice,
        boolean noRoom,
        int preferredReadReplica,
        @Nullable EvictedProducers evictedProducers) {

    static PartitionFetchResult failed(CachedPartition target, ErrorCode error) {
        return new PartitionFetchResult(target, error, -1, -1, -1, null, null, false, ReadReplicaSelector.NONE, null);
    }

    /** Whether to respond immediately, without waiting for records. */
    boolean isUrgent() {
        return error != ErrorCode.NONE || diverging != null || preferredReadReplica != ReadReplicaSelector.NONE;
    }

    /** Whether the partition needs no further check until it changes. */
    boolean isIdle() {
        return bytes() == 0 && !isUrgent() && !noRoom;
    }

    /** Whether this result makes a follower change its next request for the partition. */
    boolean changesFetchPosition() {
        return bytes() > 0 || isUrgent();
    }

    /** The bytes that count towards the fetch's minimum. */
    long availableBytes() {
        return slice == null ? 0 : Math.max(slice.available(), bytes());
    }

    int bytes() {
        return records().sizeInBytes();
    }

    Records records() {
        if (evictedProducers != null) {
            return new BufferRecords(Unpooled.wrappedBuffer(evictedProducers.snapshot()));
        }
        return slice == null ? BufferRecords.EMPTY : slice.records();
    }

    List<AbortedTransaction> aborted() {
        return slice == null ? List.of() : slice.aborted();
    }

    void release() {
        if (slice != null) {
            slice.records().release();
        }
    }
}
