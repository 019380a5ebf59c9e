package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.coordinator.store.transaction.ProducerEpochs;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionState;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.LogSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Runs transactional applications and {@code read_committed} consumers, and checks invariants 4 and 8. When the faults
 * end, all producers die. Their transactions must end without them, and then each id must commit again.
 */
final class TransactionWorkload implements Invariant {
    /** Ends before leaders repair a hanging transaction, which would hide a lost marker. */
    private static final long HOLD_MILLIS_MAX = SimTransactionalProducer.TIMEOUT_MILLIS + 20_000;

    private static final int NEARLY_EXHAUSTED_PER_MILLE = 300;
    private static final int EPOCHS_LEFT_MAX = 10;

    private final SimCluster cluster;
    private final SimWorld world;
    private final TransactionHistory history;
    private final List<SimTransactionalApplication> applications = new ArrayList<>();
    private final List<SimCommittedConsumer> consumers = new ArrayList<>();
    private long finishedMillis = Long.MAX_VALUE;
    private boolean drained;

    TransactionWorkload(SimCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world;
        this.history = new TransactionHistory(cluster);
    }

    /** Does nothing in a cluster without group clients. Call it before the nodes have acquired their slots. */
    void start() {
        if (!world.hasGroupClients) {
            return;
        }
        applications.add(new SimTransactionalApplication(cluster, history, "v1", 0));
        applications.add(new SimTransactionalApplication(cluster, history, "v2", 1_000));
        applications.add(new SimTransactionalApplication(cluster, history, "mixed", 500));
        List<TransactionSnapshot> stored = applications.stream()
                .filter(each -> world.random.chance(NEARLY_EXHAUSTED_PER_MILLE))
                .map(each -> nearlyExhausted(each.id))
                .toList();
        world.groupStore.restore(new InMemoryCoordinatorStore.Contents(List.of(), stored, List.of(), 0));
        applications.forEach(SimTransactionalApplication::start);
        for (int partition = 0; partition < cluster.topic.partitions(); partition++) {
            consumers.add(new SimCommittedConsumer(cluster, history, partition));
        }
        consumers.forEach(SimCommittedConsumer::fetch);
    }

    private TransactionSnapshot nearlyExhausted(String id) {
        long producerId =
                world.store.allocateProducerIds(1).toCompletableFuture().join();
        short epoch = (short) (Short.MAX_VALUE - 1 - world.random.nextInt(EPOCHS_LEFT_MAX));
        return new TransactionSnapshot(
                id,
                0,
                new ProducerEpochs(producerId, epoch, producerId, ProducerEpochs.NO_EPOCH),
                SimTransactionalProducer.TIMEOUT_MILLIS,
                TransactionState.EMPTY,
                0,
                false,
                Set.of(),
                -1,
                world.clock.wallMillis());
    }

    void finish() {
        finishedMillis = world.nowMillis();
        applications.forEach(SimTransactionalApplication::stop);
    }

    @Override
    public void check(TopicInfo topic) {
        if (drained || applications.isEmpty() || world.nowMillis() - HOLD_MILLIS_MAX < finishedMillis) {
            return;
        }
        leaders(topic).forEach((partition, view) -> {
            if (view.lastStableOffset() < view.highWatermark()
                    && !cluster.wasGivenUp(partition)
                    && !history.waitsForEvidence(partition, view.lastStableOffset())) {
                throw new ClientHistory.Violation(
                        8,
                        "a transaction holds partition " + partition + " at offset " + view.lastStableOffset() + ", "
                                + HOLD_MILLIS_MAX + " ms after the last fault");
            }
        });
    }

    @Override
    public boolean hasConverged(TopicInfo topic) {
        if (applications.isEmpty()) {
            return true;
        }
        boolean stable = isStableAndRead(topic);
        drained |= stable && applications.stream().allMatch(each -> each.wasStableAfter(finishedMillis));
        if (!drained) {
            return false;
        }
        // A partition without a leader accepts no marker, and so blocks its producers.
        if (topic.partitions().stream().anyMatch(cluster::waitsForOperator)) {
            return stable;
        }
        return applications.stream()
                                .filter(SimTransactionalApplication::commitOnceMore)
                                .count()
                        == applications.size()
                && stable;
    }

    private boolean isStableAndRead(TopicInfo topic) {
        Map<Integer, PartitionView> leaders = leaders(topic);
        return topic.partitions().stream().allMatch(info -> {
            PartitionView view = leaders.get(info.index());
            if (view == null) {
                return cluster.waitsForOperator(info);
            }
            return (view.lastStableOffset() == view.endOffset()
                            || history.waitsForEvidence(info.index(), view.lastStableOffset()))
                    && consumers.get(info.index()).readUntil() >= view.lastStableOffset();
        });
    }

    private Map<Integer, PartitionView> leaders(TopicInfo topic) {
        Map<Integer, PartitionView> leaders = new TreeMap<>();
        for (PartitionInfo info : topic.partitions()) {
            PartitionView view = cluster.view(info.leader(), info.index());
            if (view != null && view.status() == PartitionView.Status.LEADING) {
                leaders.put(info.index(), view);
            }
        }
        return leaders;
    }

    @Override
    public void checkFinalState(TopicInfo topic) {
        if (!applications.isEmpty()) {
            Map<Integer, LogSnapshot> logs = new TreeMap<>();
            leaders(topic).forEach((partition, view) -> logs.put(partition, view.leaderLog()));
            history.verifyAgainst(logs);
        }
    }
}
