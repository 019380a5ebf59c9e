package io.rowlock.broker.transaction.peer;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.group.store.GroupSlots;
import io.rowlock.broker.group.store.GroupStore;
import io.rowlock.broker.group.store.TransactionSnapshot;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionLookup;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.transaction.OpenTransaction;
import io.rowlock.broker.partition.transaction.TransactionMarker;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Writes markers to the partitions that this node leads. Thread-safe. */
public final class LeaderMarkers {

    /** How long one attempt waits for replication. */
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final ReplicaManager partitions;
    private final GroupStore store;

    public LeaderMarkers(ReplicaManager partitions, GroupStore store) {
        this.partitions = partitions;
        this.store = store;
    }

    CompletionStage<ErrorCode> write(PartitionId id, int leaderEpoch, TransactionMarker marker) {
        PartitionLookup lookup = partitions.find(id.topicId(), "", id.index());
        Partition partition = lookup.partition();
        return partition == null
                ? CompletableFuture.completedFuture(lookup.error())
                : partition.transactions().writeMarker(marker, leaderEpoch, TIMEOUT);
    }

    /**
     * Aborts the producer's open transaction in one partition, unless a coordinator will end it. An abort of such a
     * transaction would tear it, and fails with INVALID_TXN_STATE. Succeeds if there is no open transaction.
     */
    public CompletionStage<ErrorCode> abortHanging(PartitionId id, long producerId, short epoch) {
        PartitionLookup lookup = partitions.find(id.topicId(), "", id.index());
        Partition partition = lookup.partition();
        ErrorCode error = lookup.checkLeader(-1);
        if (partition == null || error != ErrorCode.NONE) {
            return CompletableFuture.completedFuture(error);
        }
        // The store is read after the log. A partition is stored before its first record, and until after its marker.
        return partition.transactions().open().thenCompose(all -> {
            OpenTransaction open = all.stream()
                    .filter(each -> each.producerId() == producerId)
                    .findFirst()
                    .orElse(null);
            if (open == null) {
                return CompletableFuture.completedFuture(lookup.checkLeader(-1));
            }
            return open.producerEpoch() == epoch
                    ? abortUnlessKnown(id, open)
                    : CompletableFuture.completedFuture(ErrorCode.INVALID_PRODUCER_EPOCH);
        });
    }

    private CompletionStage<ErrorCode> abortUnlessKnown(PartitionId id, OpenTransaction open) {
        return store.transactions()
                .findByProducerId(open.producerId())
                .thenCompose(found -> found.stream()
                                .anyMatch(each -> each.markerProducerId() == open.producerId()
                                        && each.partitions().contains(id))
                        ? CompletableFuture.completedFuture(ErrorCode.INVALID_TXN_STATE)
                        : coordinatorEpoch(found)
                                .thenCompose(coordinatorEpoch -> write(
                                        id,
                                        -1,
                                        new TransactionMarker(
                                                open.producerId(),
                                                open.producerEpoch(),
                                                false,
                                                coordinatorEpoch,
                                                false,
                                                -1,
                                                open.firstOffset()))))
                .exceptionally(storeFailure -> ErrorCode.BROKER_NOT_AVAILABLE);
    }

    /** Returns the current epoch. A higher one would fence the coordinator, if the producer still has one. */
    private CompletionStage<Integer> coordinatorEpoch(List<TransactionSnapshot> found) {
        if (found.isEmpty()) {
            return CompletableFuture.completedFuture(Integer.MAX_VALUE);
        }
        TransactionSnapshot state = found.get(0);
        return store.slotHolders()
                .thenApply(holders -> state.coordinatorEpoch(
                        holders.get(GroupSlots.of(state.transactionalId())).epoch()));
    }
}
