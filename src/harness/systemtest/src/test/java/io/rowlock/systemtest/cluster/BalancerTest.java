package io.rowlock.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.ClusterWork;
import io.rowlock.systemtest.RawRequests;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Grows and shrinks a loaded cluster as {@code docs/manage/scale.md} describes, and kills nodes in the middle of the moves. */
@SafetyTier
class BalancerTest {

    private static final int PARTITIONS = 6;
    /** More than one fetch for each partition, so that no move completes at the lowest rate. */
    private static final int OLD_RECORDS = 40_000;

    private static final String COUNTS = "SELECT replicas FROM rowlock.v_leaders ORDER BY node_id";
    private static final String MOVING = "SELECT count(*) FROM rowlock.v_reassignments";

    private final RowlockProcess client = TestServers.commandLine("scaler");
    private RowlockCluster cluster;

    @BeforeEach
    void createNodes() {
        assumeTrue(Target.current() == Target.ROWLOCK);
        cluster = RowlockCluster.direct(
                TestServers.freshHome("balancer"),
                4,
                TestServers.nodeOptions(),
                id -> Map.of(
                        "rowlock.broker.group.initial.rebalance.delay.ms", "0",
                        "rowlock.broker.balancer.check.interval.ms", "300",
                        // The nodes share the machine's disk, which may be nearly full.
                        "rowlock.broker.balancer.disk.percent", "100"));
        for (int id = 0; id < 4; id++) {
            node(id).set("rowlock.node-id", Integer.toString(id));
        }
    }

    @AfterEach
    void stopNodes() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private RowlockProcess node(int id) {
        return cluster.node(id + 1);
    }

    @Test
    void fillsEmptiesAndReplacesNodesWithoutLosingARecord() {
        List<RowlockProcess> first = cluster.nodes().subList(0, 3);
        first.forEach(ServerProcess::launch);
        first.forEach(ServerProcess::awaitServing);
        Wait.until("all nodes are known", () -> first.stream().allMatch(BalancerTest::knowsThreeNodes));
        Map<String, String> configs = Map.of("min.insync.replicas", "2");
        List<List<Integer>> replicas = Collections.nCopies(PARTITIONS, List.of(0, 1, 2));
        List<TopicPartition> old = Clients.partitions(Clients.topic(cluster, "old", replicas, configs), PARTITIONS);
        Clients.fill(cluster, old, OLD_RECORDS);
        String live = Clients.topic(cluster, "live", replicas, configs);

        try (ClusterWork work = new ClusterWork(cluster, live, PARTITIONS, "balanced", 1, true)) {
            fillsANewNodeWhileTheNodeInChargeIsKilled(work);
            scalesDownOnlyAsFarAsTheReplicasAllow(work);
            replacesANodeThatStaysDead(work);
            work.finish();
        }
        // Node 3 got all of its replicas by moves.
        node(1).kill();
        node(2).kill();
        assertThat(Clients.readAll(cluster, old, Map.of())).hasSize(PARTITIONS * OLD_RECORDS);
    }

    private void fillsANewNodeWhileTheNodeInChargeIsKilled(ClusterWork work) {
        set("balancer.throttled.rate", "1000");
        node(3).start();
        Wait.await("a move is running").until(() -> query(MOVING), rows -> !rows.equals(List.of("0")));
        node(0).kill();
        awaitRow(
                "SELECT explanation FROM rowlock.v_balancer WHERE state = 'refused'",
                "Node 0 is down. Its replicas are replaced after 15 min.");
        assertThat(
                        query(
                                "SELECT DISTINCT explanation FROM rowlock.v_balancer WHERE state = 'running' AND bytes > 1000000"))
                .containsExactly("Node 3 has less than its share of replicas.");
        work.awaitProgress();
        node(0).start();
        set("balancer.throttled.rate", "50000000");
        awaitCounts("9", "9", "9", "9");
        assertThat(rowlock("balancer").expectSuccess().out())
                .containsPattern("STATE +on")
                .contains("replica-count");
    }

    private void scalesDownOnlyAsFarAsTheReplicasAllow(ClusterWork work) {
        CommandResult refused = rowlock("scale", "2");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("Cannot scale to 2 nodes.", "replication factor of 3");
        assertThat(query("SELECT key FROM rowlock.config")).doesNotContain("retiring.node.ids");

        assertThat(rowlock("scale", "3").expectSuccess().toString()).contains("The nodes [3] are empty");
        assertThat(query(COUNTS)).containsExactly("12", "12", "12", "0");
        node(3).stop();
        awaitCounts("12", "12", "12");
        work.awaitProgress();
    }

    private void replacesANodeThatStaysDead(ClusterWork work) {
        node(0).kill();
        rowlock("scale", "4").expectSuccess();
        node(3).start();
        set("balancer.dead.node.ms", "3000");
        awaitCounts("0", "12", "12", "12");
        assertThat(
                        query(
                                "SELECT DISTINCT explanation FROM rowlock.v_balancer WHERE reason = 'dead-node' AND move IS NOT NULL"))
                .containsExactly("Node 0 has been down for 3 s.");
        set("balancer.dead.node.ms", "900000");
        work.awaitProgress();
    }

    private static boolean knowsThreeNodes(RowlockProcess node) {
        try (RawRequests requests = new RawRequests(node)) {
            MetadataRequest request = new MetadataRequest.Builder(List.of(), false).build();
            return requests.ask(ApiKeys.METADATA, request, MetadataResponse.class)
                            .brokers()
                            .size()
                    == 3;
        }
    }

    private CommandResult rowlock(String... command) {
        return client.run(Stream.of(Stream.of("cluster"), Stream.of(command), Stream.of("-b", node(1).bootstrap()))
                .flatMap(part -> part)
                .toArray(String[]::new));
    }

    private void set(String name, String value) {
        try (Admin admin = Clients.admin(node(1))) {
            AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
            Clients.done(admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(change)))
                    .all());
        }
    }

    private void awaitCounts(String... counts) {
        Wait.await("the replica counts").pollInterval(Duration.ofMillis(200)).untilAsserted(() -> {
            assertThat(query(COUNTS))
                    .as("%s", query("SELECT v::text FROM rowlock.v_balancer AS v LIMIT 5"))
                    .containsExactly(counts);
            assertThat(query(MOVING)).containsExactly("0");
        });
    }

    private void awaitRow(String sql, String row) {
        Wait.await(row)
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> assertThat(query(sql)).contains(row));
    }

    private List<String> query(String sql) {
        return Cluster.queryText(cluster, sql);
    }
}
