package io.rowlock.embedded;

import io.rowlock.broker.cluster.store.WriteSequence;
import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.consumer.ConsumerStore;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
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
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory group store that writes offsets and transactions to a file before it acknowledges them. Members are not
 * persisted, and rejoin after a restart.
 */
final class PersistentGroupStore implements CoordinatorStore, TransactionStore {

    private final InMemoryCoordinatorStore memory;
    private final OffsetsFile file;
    private final ShareStateStore shares;

    /** Loads the files into {@code memory}. */
    PersistentGroupStore(InMemoryCoordinatorStore memory, OffsetsFile file, ShareStateFile shareFile)
            throws IOException {
        this.shares = new PersistentShareStateStore(memory, shareFile);
        this.memory = memory;
        this.file = file;
        memory.restore(file.read());
    }

    /** Holds the store's lock until the file is written, so that no read sees a change that a kill would lose. */
    private <T> CompletionStage<T> persisting(Supplier<CompletionStage<T>> change) {
        synchronized (memory) {
            // The in-memory store completes synchronously.
            return change.get().thenApply(result -> {
                try {
                    file.write(memory.contents());
                } catch (IOException e) {
                    throw new UncheckedIOException("cannot persist committed offsets and transactions", e);
                }
                return result;
            });
        }
    }

    /** Persists new slot epochs only if markers can depend on them. */
    private <T> CompletionStage<T> persistingEpochs(Supplier<CompletionStage<T>> change) {
        return memory.contents().transactions().isEmpty() ? change.get() : persisting(change);
    }

    @Override
    public ShareStateStore shares() {
        return shares;
    }

    /** The statuses are not written, because the next survey finds them again. */
    @Override
    public ConsumerStore consumers() {
        return memory.consumers();
    }

    @Override
    public TransactionStore transactions() {
        return this;
    }

    @Override
    public CompletionStage<List<TransactionSnapshot>> load(Set<Integer> slots) {
        return memory.transactions().load(slots);
    }

    @Override
    public CompletionStage<List<TransactionSnapshot>> findByProducerIds(Set<Long> producerIds) {
        return memory.transactions().findByProducerIds(producerIds);
    }

    @Override
    public CompletionStage<List<TransactionSnapshot>> findAbortRequests() {
        return memory.transactions().findAbortRequests();
    }

    @Override
    public CompletionStage<Set<Integer>> write(
            Map<Integer, Long> held, List<TransactionSnapshot> transactions, WriteSequence mark, long confirmed) {
        return persisting(() -> memory.transactions().write(held, transactions, mark, confirmed));
    }

    @Override
    public CompletionStage<List<RestoredTransaction>> recordRestored(List<RestoredTransaction> found) {
        return memory.transactions().recordRestored(found);
    }

    @Override
    public CompletionStage<PendingResult> addPendingOffsets(
            Map<Integer, Long> held, List<TransactionalOffsets> requests) {
        return persisting(() -> memory.transactions().addPendingOffsets(held, requests));
    }

    @Override
    public CompletionStage<OffsetCopy.Result> copyOffsets(Map<Integer, Long> held, List<OffsetCopy> copies) {
        return persisting(() -> memory.copyOffsets(held, copies));
    }

    @Override
    public CompletionStage<CommitResult> commitOffsets(Map<Integer, Long> held, List<OffsetCommit> commits) {
        return persisting(() -> memory.commitOffsets(held, commits));
    }

    @Override
    public CompletionStage<OffsetPage> scanOffsets(@Nullable OffsetKey after, int limit) {
        return memory.scanOffsets(after, limit);
    }

    @Override
    public CompletionStage<Set<Integer>> deleteOffsets(Map<Integer, Long> held, List<OffsetKey> offsets) {
        return persisting(() -> memory.deleteOffsets(held, offsets));
    }

    @Override
    public CompletionStage<Set<Integer>> deleteGroups(Map<Integer, Long> held, Set<String> groupIds) {
        return persisting(() -> memory.deleteGroups(held, groupIds));
    }

    @Override
    public CompletionStage<Set<String>> expireOffsets(Map<Integer, Long> held, OffsetRetention retention) {
        return persisting(() -> memory.expireOffsets(held, retention));
    }

    @Override
    public CompletionStage<Void> splitSlots(int count) {
        return memory.splitSlots(count);
    }

    @Override
    public CompletionStage<List<SlotHolder>> slotHolders() {
        return memory.slotHolders();
    }

    @Override
    public CompletionStage<Map<Integer, SlotGrant>> acquireSlots(int nodeId, long brokerEpoch) {
        return persistingEpochs(() -> memory.acquireSlots(nodeId, brokerEpoch));
    }

    @Override
    public CompletionStage<Map<Integer, SlotGrant>> takeSlots(
            int nodeId, long brokerEpoch, Map<Integer, Long> seen, boolean patient) {
        return persistingEpochs(() -> memory.takeSlots(nodeId, brokerEpoch, seen, patient));
    }

    @Override
    public CompletionStage<Set<Integer>> releaseSlots(Map<Integer, Long> held) {
        return memory.releaseSlots(held);
    }

    @Override
    public CompletionStage<List<StoredGroup>> loadGroups(Set<Integer> slots) {
        return memory.loadGroups(slots);
    }

    @Override
    public CompletionStage<Set<Integer>> writeGroups(Map<Integer, Long> held, List<? extends GroupWrite> groups) {
        return memory.writeGroups(held, groups);
    }

    @Override
    public CompletionStage<List<List<CommittedOffset>>> fetchOffsets(List<CommittedOffsetQuery> queries) {
        return memory.fetchOffsets(queries);
    }

    /** Writes the offsets that groups have received for added partitions. */
    void flush() throws IOException {
        synchronized (memory) {
            file.write(memory.contents());
        }
    }
}
