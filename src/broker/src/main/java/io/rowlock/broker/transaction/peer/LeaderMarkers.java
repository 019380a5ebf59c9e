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

/** Writes markers to the partitions that this node leads. Thread-safe. */
public final class LeaderMarkers {

    /** How long one attempt waits for replication. */
    public static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final ReplicaManager partitions;

    public LeaderMarkers(ReplicaManager partitions) {
        this.partitions = partitions;
    }

    CompletionStage<ErrorCode> write(PartitionId id, int leaderEpoch, TransactionMarker marker) {
        PartitionLookup lookup = partitions.find(id.topicId(), "", id.index());
        Partition partition = lookup.partition();
        return partition == null
                ? CompletableFuture.completedFuture(lookup.error())
                : partition.transactions().writeMarker(marker, leaderEpoch, TIMEOUT);
    }
}
