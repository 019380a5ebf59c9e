package io.rowlock.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.ClusterWork;
import io.rowlock.systemtest.Moves;
import io.rowlock.systemtest.process.KafkaTool;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListPartitionReassignmentsResult;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests partition reassignment while clients run with default retries and nodes die. */
@LongTier
class ReassignmentTest {
    private static final int NODES = 4;
    private static final List<List<Integer>> FROM = List.of(List.of(1, 2), List.of(2, 1), List.of(1, 2), List.of(2, 1));
    private static final List<List<Integer>> TO = List.of(List.of(3, 4), List.of(4, 3), List.of(4, 3), List.of(3, 4));
    /** Enough that copying a partition lasts until a node is killed. */
    private static final int RECORDS_BEFORE = 20_000;

    @RegisterExtension
    static final Cluster cluster = Cluster.direct("reassignment", NODES);

    @AfterEach
    void allRun() {
        for (int id = 1; id <= NODES; id++) {
            if (!cluster.node(id).isAlive()) {
                cluster.node(id).start();
            }
        }
        cluster.awaitSpread();
    }

    private static boolean hasFiles(int node, String topic) {
        String[] names = cluster.node(node).dataDirectory().toFile().list();
        return Stream.of(Objects.requireNonNull(names)).anyMatch(name -> name.startsWith(topic + "-"));
    }

    /** Otherwise the balancer fills a node as soon as it returns without replicas. */
    private static void keepPlacement(Admin admin, String topic) {
        AlterConfigOp exclude =
                new AlterConfigOp(new ConfigEntry("balancer.excluded.topics", topic), AlterConfigOp.OpType.SET);
        Clients.done(admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(exclude)))
                .all());
    }

    @Test
    void everyPartitionLeavesItsNodesThoughOneIsKilled() {
        String topic = Clients.topic(cluster, "moved", FROM, Map.of("min.insync.replicas", "2"));
        try (Admin admin = Clients.admin(cluster);
                ClusterWork work = new ClusterWork(cluster, topic, FROM.size(), cluster.groupOf(4), 2)) {
            keepPlacement(admin, topic);
            Moves.move(admin, topic, TO);
            cluster.node(3).kill();
            work.awaitProgress();
            cluster.node(3).start();
            Moves.awaitMoved(admin, topic, TO);
            work.awaitProgress();
            Wait.until("nodes 1 and 2 have no files of it", () -> !hasFiles(1, topic) && !hasFiles(2, topic));
            // And back, while one that has a partition to give dies.
            Moves.move(admin, topic, FROM);
            cluster.node(4).kill();
            work.awaitProgress();
            cluster.node(4).start();
            Moves.awaitMoved(admin, topic, FROM);
            work.awaitProgress();
            work.finish();
        }
    }

    @Test
    void aMovementIsReplacedAndCancelled() {
        String topic = Clients.topic(cluster, "changed", List.of(List.of(1)), Map.of());
        TopicPartition partition = new TopicPartition(topic, 0);
        Clients.fill(cluster, List.of(partition), RECORDS_BEFORE);
        try (Admin admin = Clients.admin(cluster)) {
            cluster.node(2).stop();
            cluster.node(3).stop();
            Moves.move(admin, topic, List.of(List.of(2)));
            // The admin client may list at a node that has not received the change yet.
            Wait.await("the reassignment to node 2 is listed")
                    .untilAsserted(() -> assertThat(
                                    reassignment(admin.listPartitionReassignments(Set.of(partition)), partition)
                                            .addingReplicas())
                            .containsExactly(2));
            Moves.move(admin, topic, List.of(List.of(3)));
            Wait.await("the reassignment to node 3 is listed")
                    .untilAsserted(() -> assertThat(reassignment(admin.listPartitionReassignments(), partition)
                                    .replicas())
                            .containsExactly(3, 1));
            assertThat(cluster.query("SELECT waits_for[1] FROM rowlock.v_reassignments"))
                    .containsExactly(3);
            Clients.done(admin.alterPartitionReassignments(Map.of(partition, Optional.empty()))
                    .all());
            Moves.awaitMoved(admin, topic, List.of(List.of(1)));
            Moves.move(admin, topic, List.of(List.of(4)));
            Moves.awaitMoved(admin, topic, List.of(List.of(4)));
            Wait.until(
                    "node 4 alone has it", () -> nodesThatHave(admin, partition).equals(Set.of(4)));
        }
        assertThat(Clients.readAll(cluster, List.of(partition), Map.of())).hasSize(RECORDS_BEFORE);
    }

    /** The nodes, among those running in this test, that report a replica of the partition. */
    private static Set<Integer> nodesThatHave(Admin admin, TopicPartition partition) {
        Set<Integer> found = new HashSet<>();
        Clients.get(admin.describeLogDirs(List.of(1, 4)).allDescriptions())
                .forEach((node, directories) -> directories.forEach((path, directory) -> {
                    if (directory.replicaInfos().containsKey(partition)) {
                        found.add(node);
                    }
                }));
        return found;
    }

    /** Runs PostgreSQL's plan with Kafka's own tool. */
    @Test
    void aNodeIsDrainedAndStopped() throws IOException {
        String topic = Clients.topic(cluster, "drained", FROM, Map.of("min.insync.replicas", "2"));
        try (ClusterWork work = new ClusterWork(cluster, topic, FROM.size(), cluster.groupOf(4), 2)) {
            Path plan = Files.createTempFile("plan", ".json");
            Files.writeString(
                    plan, cluster.queryText("SELECT rowlock.drain_plan(1)").get(0));
            reassign("--execute", "--reassignment-json-file", plan.toString(), "--throttle", "50000000");
            Wait.until("the plan is done", () -> {
                String told = reassign("--verify", "--reassignment-json-file", plan.toString());
                // A node that has not received the plan yet knows of no reassignment.
                return !told.contains("in progress") && !told.contains("no active reassignment");
            });
            Files.delete(plan);
            assertThat(cluster.query("SELECT replicas FROM rowlock.v_leaders WHERE node_id = 1"))
                    .containsExactly(0);
            cluster.node(1).stop();
            work.awaitProgress();
            work.finish();
        }
    }

    private static String reassign(String... arguments) {
        return KafkaTool.run(
                        "org.apache.kafka.tools.reassign.ReassignPartitionsCommand",
                        Stream.concat(Stream.of("--bootstrap-server", cluster.bootstrap()), Stream.of(arguments))
                                .toArray(String[]::new))
                .expectSuccess()
                .out();
    }

    private static PartitionReassignment reassignment(
            ListPartitionReassignmentsResult answer, TopicPartition partition) {
        Map<TopicPartition, PartitionReassignment> listed = Clients.get(answer.reassignments());
        assertThat(listed).containsKey(partition);
        return Objects.requireNonNull(listed.get(partition));
    }
}
