package io.rowlock.broker.api.fetch;

import io.rowlock.log.ReadResult.FetchSlice;
import io.rowlock.log.epoch.EpochEnd;
import io.rowlock.protocol.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * What to tell a client about one partition.
 *
 * @param highWatermark -1 with an error, as are the next two
 * @param diverging where the client's log parts from this one (KIP-595), or null
 * @param slice records to send, holding a reference on their file, or null
 * @param noRoom whether there are records for which this answer had no room
 * @param preferredReadReplica node that a consumer is to read from instead (KIP-392), or {@link ReadReplicaSelector#NONE}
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
        int preferredReadReplica) {

    static PartitionFetchResult failed(CachedPartition target, ErrorCode error) {
        return new PartitionFetchResult(target, error, -1, -1, -1, null, null, false, ReadReplicaSelector.NONE);
    }

    /** Whether the client should hear of it at once, without waiting for records. */
    boolean isUrgent() {
        return error != ErrorCode.NONE || diverging != null || preferredReadReplica != ReadReplicaSelector.NONE;
    }

    /** Whether looking at the partition again is of no use until it changes. */
    boolean isIdle() {
        return bytes() == 0 && !isUrgent() && !noRoom;
    }

    /** Whether a replica that is told this asks for something else next. */
    boolean changesFetchPosition() {
        return bytes() > 0 || isUrgent();
    }

    /** What counts towards the bytes that a client waits for. */
    long availableBytes() {
        return slice == null ? 0 : Math.max(slice.available(), bytes());
    }

    int bytes() {
        return slice == null ? 0 : slice.records().sizeInBytes();
    }

    void release() {
        if (slice != null) {
            slice.records().release();
        }
    }
}
