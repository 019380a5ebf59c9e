package io.rowlock.broker.records.fetch;

import io.rowlock.broker.partition.FetchVisibility;
import io.rowlock.broker.partition.Partition;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The size limits and the visibility of one fetch.
 *
 * @param minBytes from 0 to {@code maxBytes}: the fetch waits for this many bytes, or until it times out
 * @param maxBytes for the whole response. The first batch is sent even if it is larger (KIP-74), unless a follower
 *     allows 0 bytes
 * @param visibility up to which offset the client may read
 * @param throttled the partitions for which the follower has exceeded its replication quota
 * @param replicaSelector set for a consumer that may read from followers; null if only the leader serves it
 * @param oldClient whether the client needs a {@link BoundaryFilter}
 */
record FetchLimits(
        int minBytes,
        int maxBytes,
        FetchVisibility visibility,
        Predicate<Partition> throttled,
        @Nullable ReadReplicaSelector replicaSelector,
        boolean oldClient) {

    boolean forReplica() {
        return visibility == FetchVisibility.REPLICA;
    }

    /** The limits for a partition that no longer fits into the response. */
    FetchLimits withoutRecords() {
        return new FetchLimits(0, 0, visibility, throttled, replicaSelector, oldClient);
    }

    boolean hidesBoundariesOf(Partition partition) {
        return oldClient && !forReplica() && (partition.settings().link() != null || partition.hasGap());
    }
}
