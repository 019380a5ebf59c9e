package io.rowlock.broker.simulation.share;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.coordinator.store.share.SharePartitionKey;
import io.rowlock.broker.coordinator.store.share.ShareState;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.share.records.Acknowledgement;
import io.rowlock.broker.simulation.ClientHistory;
import io.rowlock.broker.simulation.Invariant;
import io.rowlock.broker.simulation.Records;
import io.rowlock.broker.simulation.SimBrokerProcess;
import io.rowlock.broker.simulation.SimClient;
import io.rowlock.broker.simulation.SimCluster;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.broker.simulation.SimProducer;
import io.rowlock.broker.simulation.SimWorld;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.wait.Wait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Runs producers and one share group, and checks invariant 12. Every record must end up accepted or in the dead-letter topic, and
 * none may be delivered to a fetch that was sent after its acknowledgement was confirmed. Records are identified by their values.
 */
final class ShareWorkload implements Invariant {
    static final String GROUP = "workers";

    private static final String DEAD_LETTERS = "dlq." + GROUP;
    private static final int MEMBERS = 3;

    private final SimCluster cluster;
    private final SimWorld world;
    private final List<SimProducer> producers = new ArrayList<>();
    private final Set<String> accepted = new HashSet<>();
    private final Map<String, Long> confirmedAt = new HashMap<>();

    /** When each record's first final acknowledgement was sent. */
    private final Map<String, Long> acknowledgingAt = new HashMap<>();

    private final ClientHistory history;
    private boolean finishing;

    ShareWorkload(SimCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world;
        this.history = new ClientHistory(cluster);
    }

    /** Otherwise the broker creates the topic, with the replicas that are usable at that time. */
    void createDeadLetterTopic() {
        Wait.result(world.store.createTopics(List.of(new NewTopic(
                new UUID(12, 12),
                DEAD_LETTERS,
                false,
                List.of(List.of(2, 3, 1)),
                Map.of("errors.deadletterqueue.group.enable", "true")))));
    }

    void start() {
        for (int partition = 0; partition < cluster.topic.partitions(); partition++) {
            world.groupStore.shares().restore(Map.of(key(partition), ShareState.startingAt(ShareState.NO_OFFSET)));
            String name = "producer-" + partition;
            SimClient client = new SimClient(world, name, cluster.nodes.size(), cluster.topic);
            producers.add(new SimProducer(cluster, history, client, name, partition, true, 200));
            for (int i = 0; i < MEMBERS; i++) {
                new SimShareConsumer(cluster, this, "member-" + partition + "-" + i, partition).start();
            }
        }
        producers.forEach(SimProducer::start);
    }

    private SharePartitionKey key(int partition) {
        return new SharePartitionKey(GROUP, cluster.topic.id(), partition);
    }

    void finish() {
        finishing = true;
        producers.forEach(SimProducer::finish);
    }

    boolean isFinishing() {
        return finishing;
    }

    void onAcknowledging(String value, Acknowledgement.Type type) {
        if (type != Acknowledgement.Type.RELEASE) {
            acknowledgingAt.putIfAbsent(value, world.nowMillis());
        }
        if (type == Acknowledgement.Type.ACCEPT) {
            accepted.add(value);
        }
    }

    void onConfirmed(String value, Acknowledgement.Type type) {
        if (type != Acknowledgement.Type.RELEASE) {
            confirmedAt.putIfAbsent(value, world.nowMillis());
        }
    }

    void onDelivered(int partition, String value, long sentAt) {
        long confirmed = confirmedAt.getOrDefault(value, Long.MAX_VALUE);
        // A restore loses acknowledgements. After an unclean election, a producer may write a record again.
        if (confirmed < sentAt
                && !world.restores.mayHaveLost(Objects.requireNonNull(acknowledgingAt.get(value)), confirmed)
                && !cluster.losses.anySince(partition, history.createdMillis(value))) {
            throw new ClientHistory.Violation(
                    12,
                    value + " was confirmed at " + confirmed + " ms, and delivered to a fetch of " + sentAt + " ms");
        }
    }

    @Override
    public boolean hasConverged(TopicInfo topic) {
        Map<SharePartitionKey, ShareState> stored = world.groupStore.shares().contents();
        return producers.stream().allMatch(SimProducer::isDone)
                && isComplete(deadLetterView())
                && topic.partitions().stream().allMatch(info -> {
                    PartitionView view = cluster.view(info.leader(), info.index());
                    return view != null
                            && isComplete(view)
                            && Objects.requireNonNull(stored.get(key(info.index())))
                                            .startOffset()
                                    >= view.endOffset();
                });
    }

    private static boolean isComplete(@Nullable PartitionView view) {
        return view != null && view.checkLeader(-1) == ErrorCode.NONE && view.highWatermark() == view.endOffset();
    }

    private @Nullable PartitionView deadLetterView() {
        TopicInfo topic = cluster.image().topic(DEAD_LETTERS);
        for (SimNode node : cluster.nodes) {
            SimBrokerProcess run = node.run();
            Partition replica = run == null || topic == null ? null : run.replica(topic.id(), 0);
            if (replica != null && replica.view().checkLeader(-1) == ErrorCode.NONE) {
                return replica.view();
            }
        }
        return null;
    }

    @Override
    public void checkFinalState(TopicInfo topic) {
        Set<String> dead = new HashSet<>(values(deadLetterView()).values());
        world.events.count("dead letters", dead.size());
        world.events.count("acknowledgements confirmed", confirmedAt.size());
        for (PartitionInfo info : topic.partitions()) {
            Map<Long, String> log = values(cluster.view(info.leader(), info.index()));
            history.verifyAgainst(info.index(), log);
            for (String value : log.values()) {
                if (!accepted.contains(value) && !dead.contains(value)) {
                    throw new ClientHistory.Violation(12, value + " was neither accepted nor written as a dead letter");
                }
            }
        }
    }

    private static Map<Long, String> values(@Nullable PartitionView leader) {
        LogSnapshot log = Objects.requireNonNull(leader).leaderLog();
        TreeMap<Long, String> values = new TreeMap<>();
        Records.batches(log).forEach(batch -> Records.forEach(batch, values::put));
        return values;
    }
}
