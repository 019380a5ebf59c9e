package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.store.WriteSequence;
import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.consumer.ConsumerId;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.consumer.ConsumerStatus;
import io.rowlock.broker.consumer.ConsumerStore;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.InterceptedShareStateStore;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.coordinator.store.group.GroupWrite;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetCopy;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.group.OffsetPage;
import io.rowlock.broker.coordinator.store.group.StoredGroup;
import io.rowlock.broker.coordinator.store.share.ShareStateStore;
import io.rowlock.broker.coordinator.store.slot.SlotGrant;
import io.rowlock.broker.coordinator.store.slot.SlotHolder;
import io.rowlock.broker.coordinator.store.transaction.RestoredTransaction;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionStore;
import io.rowlock.broker.coordinator.store.transaction.TransactionalOffsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One process's connection to the group store. */
record SimGroupStore(CoordinatorStore store, SimStoreConnection line, StoreRestores restores)
        implements CoordinatorStore {

    @Override
    public CompletionStage<Void> splitSlots(int count) {
        return line.call(() -> store.splitSlots(count));
    }

    @Override
    public CompletionStage<List<SlotHolder>> slotHolders() {
        return line.call(store::slotHolders);
    }

    @Override
    public CompletionStage<Map<Integer, SlotGrant>> acquireSlots(int nodeId, long brokerEpoch) {
        return line.call(() -> store.acquireSlots(nodeId, brokerEpoch));
    }

    @Override
    public CompletionStage<Map<Integer, SlotGrant>> takeSlots(
            int nodeId, long brokerEpoch, Map<Integer, Long> seen, boolean patient) {
        return line.call(() -> store.takeSlots(nodeId, brokerEpoch, seen, patient));
    }

    @Override
    public CompletionStage<Set<Integer>> releaseSlots(Map<Integer, Long> held) {
        return line.call(() -> store.releaseSlots(held));
    }

    @Override
    public CompletionStage<List<StoredGroup>> loadGroups(Set<Integer> slots) {
        return line.call(() -> store.loadGroups(slots));
    }

    @Override
    public CompletionStage<Set<Integer>> writeGroups(Map<Integer, Long> held, List<? extends GroupWrite> groups) {
        return line.call(() -> store.writeGroups(held, groups));
    }

    @Override
    public CompletionStage<OffsetCopy.Result> copyOffsets(Map<Integer, Long> held, List<OffsetCopy> copies) {
        return line.call(() -> store.copyOffsets(held, copies));
    }

    @Override
    public CompletionStage<CommitResult> commitOffsets(Map<Integer, Long> held, List<OffsetCommit> commits) {
        return line.call(() -> store.commitOffsets(held, commits));
    }

    @Override
    public CompletionStage<List<List<CommittedOffset>>> fetchOffsets(List<CommittedOffsetQuery> queries) {
        return line.call(() -> store.fetchOffsets(queries));
    }

    @Override
    public CompletionStage<OffsetPage> scanOffsets(@Nullable OffsetKey after, int limit) {
        return line.call(() -> store.scanOffsets(after, limit));
    }

    @Override
    public CompletionStage<Set<Integer>> deleteOffsets(Map<Integer, Long> held, List<OffsetKey> offsets) {
        return line.call(() -> store.deleteOffsets(held, offsets));
    }

    @Override
    public CompletionStage<Set<Integer>> deleteGroups(Map<Integer, Long> held, Set<String> groupIds) {
        return line.call(() -> store.deleteGroups(held, groupIds));
    }

    @Override
    public CompletionStage<Set<String>> expireOffsets(Map<Integer, Long> held, OffsetRetention retention) {
        return line.call(() -> store.expireOffsets(held, retention));
    }

    @Override
    public ConsumerStore consumers() {
        ConsumerStore real = store.consumers();
        return new ConsumerStore() {
            @Override
            public CompletionStage<List<ConsumerProgress>> progress(Set<UUID> topicIds) {
                return line.call(() -> real.progress(topicIds));
            }

            @Override
            public CompletionStage<List<ConsumerStatus>> statuses(Set<UUID> topicIds) {
                return line.call(() -> real.statuses(topicIds));
            }

            @Override
            public CompletionStage<Void> save(List<ConsumerStatus> changed, List<ConsumerId> removed) {
                return line.call(() -> real.save(changed, removed));
            }

            @Override
            public CompletionStage<Void> purge() {
                return line.call(real::purge);
            }
        };
    }

    @Override
    public ShareStateStore shares() {
        return new InterceptedShareStateStore(store.shares(), new InterceptedShareStateStore.Interceptor() {
            @Override
            public <T> CompletionStage<T> call(String name, Supplier<CompletionStage<T>> call) {
                return line.call(call);
            }
        });
    }

    @Override
    public TransactionStore transactions() {
        TransactionStore real = store.transactions();
        return new TransactionStore() {
            @Override
            public CompletionStage<List<TransactionSnapshot>> load(Set<Integer> slots) {
                return line.call(() -> real.load(slots));
            }

            @Override
            public CompletionStage<List<TransactionSnapshot>> findByProducerIds(Set<Long> producerIds) {
                return line.call(() -> real.findByProducerIds(producerIds));
            }

            @Override
            public CompletionStage<List<TransactionSnapshot>> findAbortRequests() {
                return line.call(real::findAbortRequests);
            }

            @Override
            public CompletionStage<Set<Integer>> write(
                    Map<Integer, Long> slots,
                    List<TransactionSnapshot> transactions,
                    WriteSequence mark,
                    long confirmed) {
                return line.call(() -> real.write(slots, transactions, mark, confirmed));
            }

            @Override
            public CompletionStage<List<RestoredTransaction>> recordRestored(List<RestoredTransaction> found) {
                return line.call(() -> real.recordRestored(found).thenApply(rows -> {
                    restores.list(rows);
                    return rows;
                }));
            }

            @Override
            public CompletionStage<PendingResult> addPendingOffsets(
                    Map<Integer, Long> slots, List<TransactionalOffsets> requests) {
                return line.call(() -> real.addPendingOffsets(slots, requests));
            }
        };
    }
}
