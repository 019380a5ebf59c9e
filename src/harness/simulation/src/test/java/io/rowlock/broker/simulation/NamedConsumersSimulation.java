package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.OffsetCommitResponse;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A topic retains its records for a second, and waits for a group and for a position in an attached database. Both stop for long, through
 * elections and outages. The log start offset must never pass them, and must follow them in the end. A third group is not named, and its
 * loss must be listed when it returns. Half of the seeds have a tiered topic.
 */
public final class NamedConsumersSimulation extends SeededSimulation {

    public static final int RULE = 20;

    private static final String TOPIC = "payments";

    /** With these, a cluster may lose acknowledged records, whose offsets are then used again. */
    private static final Set<String> LOSSY =
            Set.of("other durability", "older copy of a disk", "store put back", "replaced disk");

    @Override
    public EventCounts run(long seed) {
        SimWorld world = new SimWorld(seed, Durability.FSYNC, BackupSimulation.SETTINGS);
        Map<String, String> configs = new HashMap<>(Map.of(
                "min.insync.replicas",
                "2",
                "segment.ms",
                "700",
                "retention.ms",
                "1000",
                "retention.consumers",
                "billing,sq*"));
        if (seed % 2 == 0) {
            world.addBucket();
            configs.putAll(BackupSimulation.TIERED);
        }
        SimOutbox database = new SimOutbox(world, "shop");
        database.positions.put(TOPIC, new SimOutbox.Position(0, world.nowMillis()));
        database.bytesPerSecond = 1;
        world.outboxes.add(database);
        SimCluster cluster = new SimCluster(world, 3);
        SimRandom choice = world.chanceOf("faults");
        Faults faults = new Faults(
                cluster,
                Faults.KINDS.stream()
                        .filter(kind -> !LOSSY.contains(kind.name()) && choice.chance(400))
                        .toList());
        cluster.createTopic(1);
        UUID topicId = choice.uuid();
        Wait.result(world.store.createTopics(
                List.of(new NewTopic(topicId, TOPIC, false, List.of(List.of(2, 3, 1)), configs))));
        cluster.nodes.forEach(SimNode::start);

        Applications applications = new Applications(cluster, database, topicId);
        applications.commitUntilAccepted("audit", 0);
        applications.work(8);
        faults.begin();
        applications.work(30);
        faults.end();
        applications.finish();
        return world.events;
    }

    private static final class Applications {
        private final SimCluster cluster;
        private final SimWorld world;
        private final SimOutbox database;
        private final UUID topicId;
        private final SimClient producer;
        private final SimClient committer;
        private final Map<String, Long> accepted = new HashMap<>();
        private long end;
        private long start;

        /** The highest offset that the named group has tried to commit. */
        private long billed;

        Applications(SimCluster cluster, SimOutbox database, UUID topicId) {
            this.cluster = cluster;
            this.world = cluster.world;
            this.database = database;
            this.topicId = topicId;
            this.producer = new SimClient(world, "producer", 3, cluster.topic);
            this.committer = new SimClient(world, "committer", 3, cluster.topic);
        }

        private TopicInfo topic() {
            return Objects.requireNonNull(cluster.image().topic(topicId));
        }

        void work(int seconds) {
            for (int step = 0; step < 10 * seconds; step++) {
                RestoringOperator.produce(world, producer, topic(), "key", offset -> end = Math.max(end, offset + 1));
                if (committer.random.chance(8)) {
                    billed = end;
                    commit("billing", billed);
                }
                if (committer.random.chance(8)) {
                    moveThePosition();
                }
                if (committer.random.chance(5)) {
                    database.latency = database.latency.isZero() ? Duration.ofSeconds(4) : Duration.ZERO;
                    world.events.count("changes of the database's health");
                }
                step();
            }
        }

        private void moveThePosition() {
            database.positions.put(TOPIC, new SimOutbox.Position(end, world.nowMillis()));
        }

        /** Only the coordinator accepts it. */
        private void commit(String group, long offset) {
            for (int node = 1; node <= 3; node++) {
                committer.ask(node, ApiKey.OFFSET_COMMIT, 9, SimSite.commitRequest(group, TOPIC, offset), response -> {
                    if (response instanceof OffsetCommitResponse result
                            && result.topics().get(0).partitions().get(0).errorCode() == 0) {
                        accepted.put(group, offset);
                    }
                });
            }
        }

        void commitUntilAccepted(String group, long offset) {
            await("a commit of " + group, () -> {
                commit(group, offset);
                return accepted.getOrDefault(group, -1L) == offset;
            });
        }

        private void step() {
            world.scheduler.advance(Duration.ofMillis(100));
            world.requireNoFailure();
            long needed = Math.min(
                    billed,
                    Objects.requireNonNull(database.positions.get(TOPIC)).nextOffset());
            cluster.nodes.stream()
                    .flatMap(node -> Stream.ofNullable(node.run()))
                    .flatMap(run -> Stream.ofNullable(run.replica(topicId, 0)))
                    .filter(replica -> replica.view().status() == PartitionView.Status.LEADING)
                    .forEach(leader -> start =
                            Math.max(start, leader.startOffset(leader.view().leaderLog())));
            if (start > needed) {
                throw new ClientHistory.Violation(
                        RULE, "the log starts at " + start + ", although a named consumer is at " + needed);
            }
            world.events.count("steps with a consumer behind the retention", end - needed > 50 ? 1 : 0);
        }

        private void await(String what, BooleanSupplier condition) {
            for (int second = 0; !condition.getAsBoolean(); second++) {
                if (second > 240) {
                    throw new ClientHistory.Violation(RULE, "still waiting for " + what + ": " + topic() + cluster);
                }
                cluster.nodes.forEach(SimNode::start);
                IntStream.range(0, 10).forEach(any -> step());
            }
        }

        void finish() {
            database.latency = Duration.ZERO;
            billed = end;
            moveThePosition();
            commitUntilAccepted("billing", billed);
            // A record without an acknowledgement may share the last segment, and hold it.
            await(
                    "retention",
                    () -> start > 0
                            || end < 20
                            || cluster.waitsForOperator(topic().partitions().get(0)));
            if (start > 1) {
                await(
                        "the survey",
                        () -> Wait.result(world.groupStore.consumers().statuses(Set.of(topicId))).stream()
                                .anyMatch(each -> each.lostRecords() > 0));
                commitUntilAccepted("audit", end);
                await("the loss of the unnamed group", () -> !lossesOf("audit").isEmpty());
                world.events.count("listed losses");
            }
            if (!lossesOf("billing").isEmpty() || !lossesOf("sql").isEmpty()) {
                throw new ClientHistory.Violation(RULE, "a named consumer has a loss: " + Loss.in(cluster.image()));
            }
        }

        private List<Loss> lossesOf(String group) {
            return Loss.in(cluster.image()).stream()
                    .filter(loss -> loss.origin().equals("consumer " + group))
                    .toList();
        }
    }
}
