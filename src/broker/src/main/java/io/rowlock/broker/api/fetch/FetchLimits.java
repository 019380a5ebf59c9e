package io.rowlock.broker.api.fetch;

import io.rowlock.broker.partition.Partition;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a fetch may take and must at least bring.
 *
 * @param minBytes from 0 to {@code maxBytes}: wait until there is so much, or the time is up
 * @param maxBytes for the whole answer; the first batch is sent even if it is larger (KIP-74), but to a replica that leaves no
 *     room at all
 * @param visibility how far it sees
 * @param throttled of which partitions a replica gets no records for now, because it copies fast enough
 * @param replicaSelector where a consumer is that may read from followers; null where only the leader serves
 */
record FetchLimits(
        int minBytes,
        int maxBytes,
        FetchVisibility visibility,
        Predicate<Partition> throttled,
        @Nullable ReadReplicaSelector replicaSelector) {

    boolean forReplica() {
        return visibility == FetchVisibility.REPLICA;
    }

    /** For what is told of a partition for which there is no room. */
    FetchLimits withoutRecords() {
        return new FetchLimits(0, 0, visibility, throttled, replicaSelector);
    }
}
