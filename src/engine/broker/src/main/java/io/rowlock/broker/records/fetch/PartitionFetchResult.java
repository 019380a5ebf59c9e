package io.rowlock.broker.records.fetch;

import io.netty.buffer.ByteBuf;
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
 * @param substitute heap bytes that are sent in place of a slice, such as the evicted producers for a follower that must restart its log; or null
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
        @Nullable ByteBuf substitute) {

    static PartitionFetchResult failed(CachedPartition target, ErrorCode error) {
        return new PartitionFetchResult(target, error, -1, -1, -1, null, null, false, ReadReplicaSelector.NONE, null);
    }

    PartitionFetchResult with(@Nullable FetchSlice otherSlice, @Nullable ByteBuf otherSubstitute) {
        return new PartitionFetchResult(
                target,
                error,
                highWatermark,
                lastStableOffset,
                logStartOffset,
                diverging,
                otherSlice,
                noRoom,
                preferredReadReplica,
                otherSubstitute);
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
        return slice == null ? bytes() : Math.max(slice.available(), bytes());
    }

    int bytes() {
        return records().sizeInBytes();
    }

    Records records() {
        if (substitute != null) {
            return new BufferRecords(substitute);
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
