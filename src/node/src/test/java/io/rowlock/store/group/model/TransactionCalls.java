package io.rowlock.store.group.model;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.store.WriteSequence;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.coordinator.store.transaction.PendingOffset;
import io.rowlock.broker.coordinator.store.transaction.ProducerEpochs;
import io.rowlock.broker.coordinator.store.transaction.RestoredTransaction;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionState;
import io.rowlock.broker.coordinator.store.transaction.TransactionalOffsets;
import io.rowlock.testkit.wait.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Moves transactional ids through their states, adds pending offsets, and reads both. */
final class TransactionCalls {

    private static final UUID WRITER = new UUID(7, 7);

    private final StorePair stores;
    private final Choices choices;
    private final ClusterCalls cluster;
    private final SlotCalls slots;
    private final OffsetCalls offsets;

    /** All snapshots that a write has carried, newest first. Late requests refer to them. */
    private final List<TransactionSnapshot> sent = new ArrayList<>();

    private long lastProducerId;
    private long lastCounter;
    private long confirmedCounter;

    TransactionCalls(StorePair stores, Choices choices, ClusterCalls cluster, SlotCalls slots, OffsetCalls offsets) {
        this.stores = stores;
        this.choices = choices;
        this.cluster = cluster;
        this.slots = slots;
        this.offsets = offsets;
    }

    void write() {
        InMemoryCoordinatorStore.Contents before = stores.contents();
        Set<String> ids = choices.distinct(3, () -> choices.any(Choices.IDS));
        List<TransactionSnapshot> next = ids.stream()
                .map(id -> before.transactions().stream()
                        .filter(each -> each.transactionalId().equals(id))
                        .findAny()
                        .map(this::successor)
                        .orElseGet(() -> first(id)))
                .toList();
        sent.addAll(0, next);
        // Sometimes the mark is a late one, or the writer has a confirmation for a write that the store lacks.
        WriteSequence mark = new WriteSequence(WRITER, 0, choices.oneIn(10) ? 1 : ++lastCounter);
        long confirmed = choices.oneIn(15) ? lastCounter + 1 : confirmedCounter;
        boolean written = stores.writeHolding(
                slots.held(ids),
                "write " + next + " with counter " + mark.counter() + " after " + confirmed,
                (store, held) -> store.transactions().write(held, next, mark, confirmed));
        confirmedCounter = written ? Math.max(confirmed, mark.counter()) : 0;
        stores.countIf(confirmed > lastCounter, "write after a lost write");
        if (written) {
            next.forEach(each -> countOutcome(each, before.pending()));
        }
    }

    private void countOutcome(TransactionSnapshot written, List<PendingOffset> pending) {
        stores.countIf(written.state() == TransactionState.DEAD, "transactional id deleted");
        for (PendingOffset offset : pending) {
            if (written.state().isPrepared() && offset.producerId() == written.markerProducerId()) {
                String outcome = offset.superseded() ? "superseded" : "committed";
                stores.count("pending offset " + (written.state().isCommit() ? outcome : "aborted"));
                stores.countIf(
                        pending.stream()
                                .anyMatch(other -> other.producerId() != offset.producerId()
                                        && other.commit()
                                                .key()
                                                .equals(offset.commit().key())),
                        "decision met another producer's offset");
            }
        }
    }

    void addPendingOffsets() {
        List<TransactionSnapshot> ongoing = stores.contents().transactions().stream()
                .filter(each -> each.state() == TransactionState.ONGOING)
                .toList();
        if (ongoing.isEmpty()) {
            write();
            return;
        }
        List<TransactionalOffsets> requests =
                choices.some(3, () -> request(choices.oneIn(6) ? choices.skewed(sent) : choices.any(ongoing)));
        Map<Integer, Long> held = slots.held(requests.stream()
                .map(request -> request.offsets().get(0).key().groupId())
                .toList());
        stores.write(
                        "addPendingOffsets " + requests + " holding " + held,
                        store -> Wait.result(store.transactions().addPendingOffsets(store.epochs(held), requests)))
                .ifPresent(result -> {
                    stores.countFencing(held, result.lostSlots());
                    stores.countIf(
                            result.lostSlots().isEmpty() && result.accepted().size() < requests.size(),
                            "pending offset rejected");
                    stores.countIf(!result.missingTopics().isEmpty(), "pending offset for a missing topic");
                });
    }

    void read() {
        Set<Integer> wanted = slots.someSlots();
        Set<Long> producerIds = choices.distinct(3, () -> lastProducerId - choices.below(5));
        stores.read(
                "load " + wanted,
                store -> StorePair.unordered(Wait.result(store.transactions().load(wanted))));
        stores.read(
                "findByProducerIds " + producerIds,
                store -> StorePair.unordered(Wait.result(store.transactions().findByProducerIds(producerIds))));
        stores.read(
                "findAbortRequests", store -> Wait.result(store.transactions().findAbortRequests()));
    }

    /** Starts a timeline, and reports each recent transaction as open in some partition. */
    void restore() {
        cluster.startTimeline();
        List<RestoredTransaction> found = new ArrayList<>();
        for (TransactionSnapshot each : sent.subList(0, Math.min(sent.size(), 20))) {
            found.add(new RestoredTransaction(
                    each.producer().producerId(),
                    each.producer().epoch(),
                    partition(),
                    found.size(),
                    choices.any(List.of(RestoredTransaction.Outcome.WAITING, RestoredTransaction.Outcome.ABORTED))));
        }
        stores.write(
                        "recordRestored " + found,
                        store -> Wait.result(store.transactions().recordRestored(found)))
                .ifPresent(outcomes -> stores.countIf(!outcomes.equals(found), "commit found after a restore"));
    }

    private TransactionalOffsets request(TransactionSnapshot transaction) {
        String groupId = choices.id();
        return new TransactionalOffsets(
                transaction.transactionalId(),
                transaction.producer().producerId(),
                (short) (transaction.producer().epoch() - (choices.oneIn(20) ? 1 : 0)),
                transaction.number(),
                choices.some(2, () -> offsets.nextCommit(groupId, null)));
    }

    /** Returns a new id. Some have almost exhausted their epochs, so that a bump changes the producer id. */
    private TransactionSnapshot first(String id) {
        long producerId = ++lastProducerId;
        short epoch = (short) (choices.oneIn(3) ? Short.MAX_VALUE - 1 - choices.below(2) : 0);
        ProducerEpochs producer = new ProducerEpochs(producerId, epoch, producerId, ProducerEpochs.NO_EPOCH);
        TransactionSnapshot empty = new TransactionSnapshot(
                id, choices.below(100), producer, 60_000, TransactionState.EMPTY, 0, false, Set.of(), -1, 0);
        return choices.oneIn(4) ? empty : begin(empty);
    }

    /** Returns a snapshot that a coordinator could write next. It may repeat the stored one. */
    private TransactionSnapshot successor(TransactionSnapshot stored) {
        if (choices.oneIn(8)) {
            return stored;
        }
        if (stored.state() == TransactionState.ONGOING) {
            return decide(stored);
        }
        if (!choices.oneIn(4)) {
            return begin(stored);
        }
        TransactionState complete =
                stored.state().isCommit() ? TransactionState.COMPLETE_COMMIT : TransactionState.COMPLETE_ABORT;
        return stored.finished(
                stored.state().isPrepared() && choices.oneIn(2) ? complete : TransactionState.DEAD, lastCounter);
    }

    private TransactionSnapshot begin(TransactionSnapshot stored) {
        return new TransactionSnapshot(
                stored.transactionalId(),
                stored.baseSlotEpoch(),
                stored.producer(),
                1 + choices.below(60_000),
                TransactionState.ONGOING,
                stored.number() + 1,
                false,
                choices.distinct(3, this::partition),
                lastCounter,
                lastCounter);
    }

    private TransactionSnapshot decide(TransactionSnapshot ongoing) {
        boolean bump = choices.oneIn(2);
        return new TransactionSnapshot(
                ongoing.transactionalId(),
                ongoing.baseSlotEpoch(),
                bump ? ongoing.producer().bump(choices.oneIn(2), ++lastProducerId) : ongoing.producer(),
                ongoing.timeoutMs(),
                choices.oneIn(4) ? TransactionState.PREPARE_ABORT : TransactionState.PREPARE_COMMIT,
                ongoing.number(),
                bump,
                ongoing.partitions(),
                ongoing.startedAtMs(),
                lastCounter);
    }

    private PartitionId partition() {
        return new PartitionId(cluster.topic(), choices.partition());
    }
}
