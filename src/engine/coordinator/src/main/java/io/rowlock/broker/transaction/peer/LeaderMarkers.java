package io.rowlock.broker.transaction.peer;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionLookup;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.transaction.TransactionMarker;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongPredicate;

/**
 * Writes markers to the partitions that this node leads. Thread-safe.
 *
 * <p>In protocol V1 the producer epoch does not change, so a delayed marker could end the next transaction. The
 * partition therefore rejects a marker if it has verified a later transaction number, or if a later coordinator has
 * written a marker. It also rejects a marker for an earlier leader epoch, because a new leader does not know the
 * numbers.
 */
public final class LeaderMarkers {

    /** How long one attempt waits for replication. */
    public static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final ReplicaManager partitions;
    private final LongPredicate retired;

    /** @param retired whether a producer id belongs to an earlier timeline */
    public LeaderMarkers(ReplicaManager partitions, LongPredicate retired) {
        this.retired = retired;
        this.partitions = partitions;
    }

    CompletionStage<ErrorCode> write(PartitionId id, int leaderEpoch, TransactionMarker marker) {
        if (retired.test(marker.producerId())) {
            // Leaders decide such transactions from the markers in the logs, so no marker may arrive late.
            return CompletableFuture.completedFuture(ErrorCode.TRANSACTION_COORDINATOR_FENCED);
        }
        PartitionLookup lookup = partitions.find(id.topicId(), "", id.index());
        Partition partition = lookup.partition();
        return partition == null
                ? CompletableFuture.completedFuture(lookup.error())
                : partition.transactions().writeMarker(marker, leaderEpoch, TIMEOUT);
    }
}
