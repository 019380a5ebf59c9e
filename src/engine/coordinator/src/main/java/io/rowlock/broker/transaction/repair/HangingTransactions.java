package io.rowlock.broker.transaction.repair;

import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionStore;
import io.rowlock.broker.partition.transaction.OpenTransaction;
import io.rowlock.broker.partition.transaction.TransactionMarker;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Aborts the open transactions whose partition the store does not list for their producer. Thread-safe.
 *
 * <p>The transaction may end after the query, so the marker applies only while the same first offset is open. The
 * partition itself closes two more races. It aborts the hanging records before it appends the first batch of a later
 * producer epoch, whose commit would include them. It also rejects a verification whose coordinator epoch is below that
 * of the last marker, because a replaced coordinator may have verified the batch from memory.
 */
final class HangingTransactions {

    private final TransactionStore store;
    private final RestoreGuard guard;

    HangingTransactions(TransactionStore store, RestoreGuard guard) {
        this.guard = guard;
        this.store = store;
    }

    /**
     * Checks all transactions with one query. They must have been read from the logs before this call, because a partition
     * is stored from before its first record until after its marker.
     *
     * @return a result for each transaction; INVALID_TXN_STATE if a coordinator will end it, or if the store was restored
     */
    CompletionStage<List<ErrorCode>> abort(List<LedTransaction> candidates) {
        if (candidates.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        Set<Long> producerIds =
                candidates.stream().map(each -> each.open().producerId()).collect(Collectors.toSet());
        return store.findByProducerIds(producerIds).thenCompose(rows -> {
            Map<Long, TransactionSnapshot> byProducerId = new HashMap<>();
            for (TransactionSnapshot row : rows) {
                byProducerId.put(row.producer().producerId(), row);
                byProducerId.put(row.producer().lastProducerId(), row);
            }
            boolean allListed = candidates.stream()
                    .allMatch(
                            each -> isListed(each, byProducerId.get(each.open().producerId())));
            CompletionStage<?> confirmed = allListed ? CompletableFuture.completedFuture(null) : guard.confirm();
            return confirmed.thenCompose(done -> Stages.forEach(
                    candidates,
                    each -> abortUnlessListed(each, byProducerId.get(each.open().producerId()))));
        });
    }

    private static boolean isListed(LedTransaction led, @Nullable TransactionSnapshot row) {
        return row != null
                && row.markerProducerId() == led.open().producerId()
                && row.partitions().contains(led.id());
    }

    private CompletionStage<ErrorCode> abortUnlessListed(LedTransaction led, @Nullable TransactionSnapshot row) {
        if (isListed(led, row) || guard.isRetired(led.open().producerId())) {
            return CompletableFuture.completedFuture(ErrorCode.INVALID_TXN_STATE);
        }
        OpenTransaction open = led.open();
        // In protocol V1 the producer may have begun its next transaction since the query, under the same first offset.
        boolean mayContinue = row != null && row.producer().isCurrent(open.producerId(), open.producerEpoch());
        return led.end(
                TransactionMarker.abortOf(open, mayContinue ? open.lastSequence() : -1), "no coordinator knows it");
    }
}
