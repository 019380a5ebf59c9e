package io.rowlock.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows docs/manage/postgresql-failover.md#rebuild-a-lost-database on three nodes whose database comes back empty while they run. */
@SafetyTier
class RebuildClusterTest {
    private static final int RECORDS = 50;
    private static final String SCHEMA = "SELECT 1 FROM pg_namespace WHERE nspname = 'rowlock'";

    @RegisterExtension
    static final Cluster cluster = Cluster.direct("rebuild-cluster");

    private final String replicated = Clients.topic(
            cluster,
            "replicated",
            List.of(List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2)),
            Map.of("min.insync.replicas", "2"));
    private final String single =
            Clients.topic(cluster, "single", List.of(List.of(3)), Map.of("retention.bytes", "123456789"));
    private final List<TopicPartition> partitions = Clients.partitions(replicated, 3);
    private final List<TopicPartition> onNodeThree = Clients.partitions(single, 1);

    @Test
    void threeNodesGetTheirClusterBack() throws Exception {
        setDefaultRetention();
        Clients.fill(cluster, partitions, RECORDS);
        Clients.fill(cluster, onNodeThree, RECORDS);
        // Node 1 is the preferred leader of a partition, and misses acknowledged records.
        cluster.node(1).kill();
        cluster.awaitDeposed(1);
        Clients.fill(cluster, partitions, RECORDS);
        Set<String> before = ClusterContents.read(cluster);
        assertThat(before).contains(replicated + " retention.ms=987654321");

        loseTheDatabase();
        nodesRejectTheEmptyDatabase();
        nodesRejectTheClusterOfANewNode();
        rebuildNodeByNode();
        cluster.processes().start();
        awaitLeaders();
        cluster.awaitInSync(replicated);
        assertThat(ClusterContents.read(cluster)).isEqualTo(before);
        Clients.fill(cluster, partitions, RECORDS);
        assertThat(Clients.readAll(cluster, partitions, Map.of())).hasSize(3 * 3 * RECORDS);

        rebuildAtOnceWithoutNodeThree();
        Clients.fill(cluster, partitions, RECORDS);
        assertThat(Clients.readAll(cluster, partitions, Map.of())).hasSize(3 * 4 * RECORDS);
        cluster.node(3).start();
        awaitLeaders();
        assertThat(Clients.readAll(cluster, onNodeThree, Map.of())).hasSize(RECORDS);
        assertThat(ClusterContents.read(cluster)).isEqualTo(before);
    }

    private static void setDefaultRetention() {
        AlterConfigOp set =
                new AlterConfigOp(new ConfigEntry("log.retention.ms", "987654321"), AlterConfigOp.OpType.SET);
        try (Admin admin = Clients.admin(cluster)) {
            Clients.done(admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(set)))
                    .all());
        }
    }

    /** Repeats the statement if it deadlocks with a transaction of a running node. */
    private static void loseTheDatabase() {
        Wait.await("the schema is dropped").ignoreException(SQLException.class).until(() -> {
            try (Connection connection = cluster.processes().postgres().access().connect();
                    Statement statement = connection.createStatement()) {
                return !statement.execute("DROP SCHEMA rowlock CASCADE");
            }
        });
    }

    private static void nodesRejectTheEmptyDatabase() {
        awaitLog("PostgreSQL has lost Rowlock's tables");
        assertFails(cluster.node(1).run(), 4, "the database is empty");
        assertThat(cluster.query(SCHEMA)).isEmpty();
    }

    private void nodesRejectTheClusterOfANewNode() {
        Map<String, String> settings =
                new HashMap<>(cluster.processes().postgres().access().nodeSettings());
        settings.put("rowlock.node-id", "4");
        try (RowlockProcess fresh = TestServers.node("rebuild-fresh", settings)) {
            fresh.start();
            awaitLog("but this node belongs to cluster");
            assertFails(cluster.node(1).run(), 4, "which has no topics");
            assertFails(cluster.node(1).run("rebuild"), 4, "these nodes are running: 4");
            assertThat(cluster.query("SELECT node_id FROM rowlock.node")).containsExactly(4);
            fresh.stop();
        }
        assertThat(Clients.readAll(cluster.node(3), onNodeThree, Map.of())).hasSize(RECORDS);
    }

    private static void rebuildNodeByNode() {
        assertFails(cluster.node(2).run("rebuild"), 3, "is in use");
        cluster.node(2).stop();
        cluster.node(3).stop();
        assertThat(succeeds(1, "rebuild", "--dry-run")).contains("committed offsets", "these nodes: 2, 3.");
        assertThat(succeeds(1, "rebuild")).contains("these nodes: 2, 3.");
        assertFails(cluster.node(1).run(), 4, "rebuild of the database is incomplete");
        assertThat(succeeds(3, "rebuild")).contains("these nodes: 2.");
        assertThat(succeeds(2, "rebuild")).contains("The database is rebuilt").doesNotContain("retains all records");
        assertThat(succeeds(1, "rebuild")).contains("Nothing was changed");
        String unmounted = "--rowlock.data-dir=" + cluster.processes().home().resolve("unmounted");
        assertFails(cluster.node(3).run(unmounted), 3, "waits for the records of node 3");
    }

    private void rebuildAtOnceWithoutNodeThree() {
        cluster.processes().nodes().forEach(ServerProcess::kill);
        loseTheDatabase();
        List<String> arguments = new ArrayList<>(List.of("rebuild", "--without-node=3"));
        arguments.add(cluster.node(1).dataDirectory().toString());
        arguments.add(cluster.node(2).dataDirectory().toString());
        assertThat(succeeds(1, arguments.toArray(String[]::new)))
                .contains(single + "-0: all records", "The database is rebuilt");
        cluster.node(1).start();
        cluster.node(2).start();
        Wait.until(
                "only the partition of node 3 has no leader",
                () -> cluster.queryText("SELECT topic FROM rowlock.v_recovering")
                        .equals(List.of(single)));
    }

    private static void awaitLeaders() {
        Wait.until(
                "every partition has a leader",
                () -> cluster.query("SELECT 1 FROM rowlock.v_recovering").isEmpty());
    }

    private static void awaitLog(String text) {
        for (int id : List.of(2, 3)) {
            Wait.until(
                    "node " + id + " logs: " + text,
                    () -> cluster.node(id).standardOutput().contains(text));
        }
    }

    private static String succeeds(int node, String... arguments) {
        return cluster.node(node).run(arguments).expectSuccess().out();
    }

    private static void assertFails(CommandResult result, int exitCode, String reason) {
        assertThat(result.exitCode()).as(result.toString()).isEqualTo(exitCode);
        assertThat(result.err()).hasLineCount(1).contains(reason);
        assertThat(result.out()).doesNotContain("\tat ");
    }
}
