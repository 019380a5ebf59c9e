package io.rowlock.broker.coordinator.store;

import static io.rowlock.broker.coordinator.store.GroupStoreFixture.floor;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.store.LastSeenInMemory;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.RegistrationResult;
import io.rowlock.broker.cluster.store.WriteSequence;
import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.SlotGrant;
import io.rowlock.broker.coordinator.store.transaction.ProducerEpochs;
import io.rowlock.broker.coordinator.store.transaction.RestoredTransaction;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionState;
import io.rowlock.broker.coordinator.store.transaction.TransactionStore;
import io.rowlock.broker.coordinator.store.transaction.TransactionalOffsets;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The contract tests of {@link TransactionStore}. An implementation's test gives each test an empty cluster. */
@Timeout(180)
public abstract class TransactionStoreContract {

    protected static final WriteSequence MARK = new WriteSequence(new UUID(7, 7), 0, 1);

    protected Map<Integer, Long> held = Map.of();
    protected final UUID topic = new UUID(5, 5);
    private long brokerEpoch;

    protected abstract MetadataStore metadata();

    protected abstract CoordinatorStore groups();

    /** The metadata store for a node that detects restores. */
    protected abstract MetadataStore seenBy(LastSeenMetadata node);

    /** Call it before each test, once the cluster is empty. */
    protected final void createNodeAndTopic() {
        NodeRegistration node = new NodeRegistration(1, new UUID(1, 1), null, Map.of(), GroupStoreFixture.TTL);
        brokerEpoch = ((RegistrationResult.Registered) Wait.result(metadata().register(node))).brokerEpoch();
        held = SlotGrant.epochs(GroupStoreFixture.acquire(groups(), 1, brokerEpoch, true));
        Wait.result(metadata().createTopics(List.of(new NewTopic(topic, "t", false, List.of(List.of(1)), Map.of()))));
    }

    protected final TransactionSnapshot state(long producerId, TransactionState state) {
        return new TransactionSnapshot(
                "id-" + producerId,
                3,
                ProducerEpochs.first(producerId),
                60_000,
                state,
                1,
                false,
                Set.of(new PartitionId(topic, 0)),
                10,
                20);
    }

    protected final void write(long producerId, TransactionState state) {
        assertThat(Wait.result(groups().transactions().write(held, List.of(state(producerId, state)), MARK, 0)))
                .isEmpty();
    }

    protected final TransactionalOffsets offsets(long producerId, long offset) {
        return new TransactionalOffsets(
                "id-" + producerId, producerId, (short) 0, 1, List.of(GroupStoreFixture.commit("g", topic, 0, offset)));
    }

    private TransactionStore.PendingResult add(TransactionalOffsets... requests) {
        return Wait.result(groups().transactions().addPendingOffsets(held, List.of(requests)));
    }

    private void begin(long producerId, long offset) {
        write(producerId, TransactionState.ONGOING);
        assertThat(add(offsets(producerId, offset)).accepted()).containsExactly(0);
    }

    /** The committed offset, and -1 for a pending one. */
    protected final List<Long> fetch() {
        return Wait.result(groups().fetchOffsets(List.of(new CommittedOffsetQuery("g", null).includingPending())))
                .get(0)
                .stream()
                .map(CommittedOffset::offset)
                .toList();
    }

    @Test
    void anOpenTransactionCommitsItsOffsetsAfterASplit() {
        begin(1, 5);
        Wait.result(groups().splitSlots(256));
        held = SlotGrant.epochs(Wait.result(groups().acquireSlots(1, brokerEpoch)));

        assertThat(Wait.result(groups().transactions().load(Set.of(CoordinatorSlots.of("id-1", 256)))))
                .containsExactly(state(1, TransactionState.ONGOING));
        assertThat(add(offsets(1, 6)).accepted()).containsExactly(0);
        write(1, TransactionState.PREPARE_COMMIT);
        assertThat(fetch()).containsExactly(6L);
    }

    @Test
    void storesEveryFieldAndDeletesDeadIds() {
        TransactionSnapshot odd = new TransactionSnapshot(
                "a\0b",
                1L << 40,
                new ProducerEpochs(8, (short) 0, 7, (short) 32766),
                5,
                TransactionState.PREPARE_ABORT,
                9,
                true,
                Set.of(new PartitionId(topic, 2), new PartitionId(new UUID(9, 9), 0)),
                11,
                12);
        TransactionStore store = groups().transactions();
        Wait.result(store.write(held, List.of(odd), MARK, 0));
        assertThat(Wait.result(store.load(Set.of(CoordinatorSlots.of("a\0b"))))).containsExactly(odd);
        assertThat(Wait.result(store.findByProducerIds(Set.of(7L)))).containsExactly(odd);
        assertThat(Wait.result(store.findByProducerIds(Set.of(8L, 9L)))).containsExactly(odd);
        Wait.result(store.write(held, List.of(odd.finished(TransactionState.DEAD, 13)), MARK, 0));
        assertThat(Wait.result(store.load(held.keySet()))).isEmpty();
    }

    @Test
    void aCommitAppliesPendingOffsetsOnceAndAnAbortDropsThem() {
        begin(1, 10);
        assertThat(fetch()).containsExactly(-1L);
        assertThat(Wait.result(groups().fetchOffsets(List.of(new CommittedOffsetQuery("g", null))))
                        .get(0))
                .isEmpty();
        write(1, TransactionState.PREPARE_COMMIT);
        assertThat(fetch()).containsExactly(10L);
        begin(2, 20);
        write(1, TransactionState.PREPARE_COMMIT);
        assertThat(fetch()).containsExactlyInAnyOrder(10L, -1L);
        write(2, TransactionState.PREPARE_ABORT);
        assertThat(fetch()).containsExactly(10L);
    }

    @Test
    void onlyTheOngoingTransactionAddsOffsets() {
        write(1, TransactionState.ONGOING);
        write(2, TransactionState.PREPARE_COMMIT);
        List<OffsetCommit> stale = offsets(1, 99).offsets();
        assertThat(add(
                                offsets(1, 4),
                                offsets(1, 5),
                                new TransactionalOffsets("id-1", 1, (short) 1, 1, stale),
                                new TransactionalOffsets("id-1", 1, (short) 0, 0, stale),
                                offsets(2, 99),
                                offsets(3, 99))
                        .accepted())
                .containsOnly(0, 1);
        write(1, TransactionState.PREPARE_COMMIT);
        assertThat(fetch()).containsExactly(5L);
    }

    @Test
    void aPendingOffsetNeverReplacesALaterOne() {
        begin(1, 10);
        Wait.result(groups().commitOffsets(held, List.of(GroupStoreFixture.commit("g", topic, 0, 7))));
        write(1, TransactionState.PREPARE_COMMIT);
        assertThat(fetch()).containsExactly(7L);
        begin(2, 20);
        begin(3, 30);
        begin(4, 4);
        write(3, TransactionState.PREPARE_COMMIT);
        write(2, TransactionState.PREPARE_COMMIT);
        assertThat(fetch()).containsExactlyInAnyOrder(30L, -1L);
        write(4, TransactionState.PREPARE_COMMIT);
        assertThat(fetch()).containsExactly(4L);
    }

    @Test
    void aFencedCoordinatorChangesNothing() {
        begin(1, 10);
        Wait.result(groups().acquireSlots(1, brokerEpoch));
        assertThat(Wait.result(groups().transactions()
                        .write(held, List.of(state(1, TransactionState.PREPARE_COMMIT)), MARK, 0)))
                .isEqualTo(held.keySet());
        assertThat(add(offsets(1, 11)))
                .isEqualTo(new TransactionStore.PendingResult(held.keySet(), Set.of(), Set.of(), Set.of()));
        assertThat(fetch()).containsExactly(-1L);
        assertThat(Wait.result(groups().transactions().findByProducerIds(Set.of(1L))))
                .containsExactly(state(1, TransactionState.ONGOING));
    }

    @Test
    void pendingOffsetsPreventExpiryButGoWithADeletion() {
        begin(1, 10);
        assertThat(Wait.result(groups().expireOffsets(held, OffsetRetention.of(Duration.ZERO))))
                .isEmpty();
        Wait.result(groups().deleteGroups(held, Set.of("g")));
        write(1, TransactionState.PREPARE_COMMIT);
        assertThat(fetch()).isEmpty();
        begin(2, 20);
        Wait.result(groups().deleteOffsets(held, List.of(new OffsetKey("g", topic, 0))));
        assertThat(fetch()).isEmpty();
        begin(3, 30);
        Wait.result(metadata().deleteTopics(List.of(topic)));
        assertThat(fetch()).isEmpty();
        assertThat(add(offsets(3, 31)).missingTopics()).containsExactly(topic);
        write(3, TransactionState.PREPARE_COMMIT);
        assertThat(fetch()).isEmpty();
    }

    @Test
    void aWriterCannotContinuePastALostWrite() {
        write(1, TransactionState.ONGOING);
        TransactionStore store = groups().transactions();
        List<TransactionSnapshot> decision = List.of(state(1, TransactionState.PREPARE_ABORT));
        for (int counter = 3; counter <= 4; counter++) {
            assertThat(Wait.result(store.write(held, decision, new WriteSequence(MARK.writer(), 0, counter), 2)))
                    .isEqualTo(held.keySet());
        }
        assertThat(Wait.result(store.load(held.keySet()))).containsExactly(state(1, TransactionState.ONGOING));
        assertThat(Wait.result(store.write(held, decision, new WriteSequence(MARK.writer(), 0, 5), 1)))
                .isEmpty();
    }

    @Test
    protected void aMissingMarkStartsOneTimelineThatRetainsOnlyV2Commits() throws Exception {
        TransactionStore store = groups().transactions();
        begin(1, 10);
        write(2, TransactionState.PREPARE_COMMIT);
        ProducerEpochs bumped = new ProducerEpochs(3, (short) 1, 3, (short) 0);
        Wait.result(store.write(
                held,
                List.of(new TransactionSnapshot(
                        "v2", 0, bumped, 5, TransactionState.PREPARE_COMMIT, 1, true, Set.of(), 0, 0)),
                MARK,
                0));
        MetadataStore node = seenBy(new LastSeenInMemory());
        node.seenSequences().add(MARK);
        // The first poll gives the node a position.
        assertThat(List.of(floor(node), floor(node))).containsOnly(0L);

        node.seenSequences().add(new WriteSequence(MARK.writer(), 0, 2));
        long raised = floor(node);
        assertThat(floor(node)).isEqualTo(raised).isGreaterThan(3);
        assertThat(Wait.result(store.load(held.keySet()))).isEmpty();
        assertThat(fetch()).isEmpty();
        assertThat(Wait.result(store.write(held, List.of(state(1, TransactionState.ONGOING)), MARK, 0)))
                .isEqualTo(held.keySet());
        assertThat(Wait.result(
                        store.recordRestored(List.of(restored(1, 0), restored(2, 0), restored(3, 0), restored(3, 1)))))
                .extracting(each -> each.outcome().name())
                .containsExactly("ABORTED", "ABORTED", "COMMITTED", "ABORTED");
    }

    private RestoredTransaction restored(long producerId, int epoch) {
        return new RestoredTransaction(
                producerId, (short) epoch, new PartitionId(topic, 0), epoch, RestoredTransaction.Outcome.ABORTED);
    }
}
