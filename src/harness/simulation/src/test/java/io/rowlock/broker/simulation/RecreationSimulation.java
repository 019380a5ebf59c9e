package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.undo.PendingDeletion;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.DeleteTopicsRequest;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A topic with a position in an attached database is deleted under load and re-created, again and again. No acknowledged record may have
 * an offset that an earlier topic has acknowledged. Half of the seeds have a bucket.
 */
public final class RecreationSimulation extends SeededSimulation {

    public static final int RULE = 20;

    private static final String TOPIC = "payments";

    /** With these, a cluster may lose acknowledged records without any deletion. */
    private static final Set<String> LOSSY =
            Set.of("other durability", "older copy of a disk", "store put back", "replaced disk");

    @Override
    public EventCounts run(long seed) {
        SimWorld world = new SimWorld(seed, Durability.FSYNC, BackupSimulation.SETTINGS);
        if (seed % 2 == 0) {
            world.addBucket();
        }
        SimOutbox database = new SimOutbox(world, "shop");
        database.positions.put(TOPIC, new SimOutbox.Position(0, world.nowMillis()));
        world.outboxes.add(database);
        SimCluster cluster = new SimCluster(world, 3);
        SimRandom choice = world.chanceOf("faults");
        Faults faults = new Faults(
                cluster,
                Faults.KINDS.stream()
                        .filter(kind -> !LOSSY.contains(kind.name()) && choice.chance(400))
                        .toList());
        cluster.createTopic(1);
        RestoringOperator.forceDeletions(world);
        cluster.nodes.forEach(SimNode::start);
        Operator operator = new Operator(cluster);
        operator.advance(3, true);
        faults.begin();
        operator.advance(20, true);
        faults.end();
        for (int second = 0, settled = 0; settled < 5; second++) {
            if (second > 120) {
                throw new ClientHistory.Violation(
                        RULE, "the topic does not settle: " + cluster.image().topic(TOPIC) + cluster);
            }
            cluster.nodes.forEach(SimNode::start);
            operator.advance(1, false);
            settled = operator.isSettled() ? settled + 1 : 0;
        }
        operator.check();
        return world.events;
    }

    private static final class Operator {

        private final SimCluster cluster;
        private final SimWorld world;
        private final SimClient producer;
        private final SimClient admin;

        /** The acknowledged offsets of each topic, in the order of their creation. */
        private final Map<UUID, NavigableSet<Long>> acknowledged = new LinkedHashMap<>();

        Operator(SimCluster cluster) {
            this.cluster = cluster;
            this.world = cluster.world;
            this.producer = new SimClient(world, "producer", 3, cluster.topic);
            this.admin = new SimClient(world, "operator", 3, cluster.topic);
        }

        void advance(int seconds, boolean isActive) {
            for (int step = 0; step < 100 * seconds; step++) {
                world.scheduler.advance(Duration.ofMillis(10));
                world.requireNoFailure();
                TopicInfo topic = cluster.image().topic(TOPIC);
                if (topic == null) {
                    Wait.result(world.store.createTopics(List.of(new NewTopic(
                            admin.random.uuid(),
                            TOPIC,
                            false,
                            List.of(List.of(2, 3, 1)),
                            Map.of("min.insync.replicas", "2")))));
                } else if (isActive) {
                    produce(topic);
                    if (admin.random.chance(5)) {
                        admin.ask(
                                1 + admin.random.nextInt(3),
                                ApiKey.DELETE_TOPICS,
                                5,
                                new DeleteTopicsRequest()
                                        .setTopicNames(List.of(TOPIC))
                                        .setTimeoutMs(3_000),
                                response -> {});
                    }
                }
            }
        }

        private void produce(TopicInfo topic) {
            NavigableSet<Long> offsets = acknowledged.computeIfAbsent(topic.id(), id -> new TreeSet<>());
            RestoringOperator.produce(world, producer, topic, "key", offset -> offsets.add(offset));
        }

        boolean isSettled() {
            TopicInfo topic = cluster.image().topic(TOPIC);
            if (topic == null || PendingDeletion.isIn(topic.configs())) {
                return false;
            }
            long end = acknowledged.getOrDefault(topic.id(), new TreeSet<>()).stream()
                    .mapToLong(offset -> offset + 1)
                    .max()
                    .orElse(0);
            return cluster.waitsForOperator(topic.partitions().get(0))
                    || cluster.nodes.stream()
                                    .flatMap(node -> Stream.ofNullable(node.run()))
                                    .flatMap(run -> Stream.ofNullable(run.replica(topic.id(), 0)))
                                    .map(Partition::view)
                                    .filter(view -> view.status().isOpen() && view.highWatermark() >= end)
                                    .count()
                            == 3;
        }

        void check() {
            long end = 0;
            for (Map.Entry<UUID, NavigableSet<Long>> topic : acknowledged.entrySet()) {
                if (!topic.getValue().isEmpty()) {
                    if (topic.getValue().first() < end) {
                        throw new ClientHistory.Violation(
                                RULE,
                                "topic " + topic.getKey() + " reuses offset "
                                        + topic.getValue().first() + ", after an end of " + end);
                    }
                    world.events.count(end > 0 ? "continued topics" : "first topics");
                    end = topic.getValue().last() + 1;
                }
            }
        }
    }
}
