package io.rowlock.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.ClusterWork;
import io.rowlock.systemtest.NodeHttp;
import io.rowlock.systemtest.Transactions;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.KafkaTool;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.release.ReleasedNode;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests a rolling upgrade from the previous release. Three nodes are upgraded one at a time while producers and a group use them.
 * No client operation fails, and the history checker finds no lost, duplicated or reordered record and no commit that
 * went back. No feature level changes while a node of the release is registered.
 */
@SafetyTier
class RollingUpgradeTest {
    private static final List<List<Integer>> REPLICAS = List.of(List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2));
    private static final String NEWEST_LEVEL = "rowlock.defaults.version=1";
    private static final String TRANSACTIONS = "transaction.version=2";
    private static final Map<String, String> TOPIC_SETTINGS = Map.of("min.insync.replicas", "2");

    @RegisterExtension
    final Cluster cluster = Cluster.direct("rolling-upgrade");

    private final Path current = ProjectLayout.nodeJar();
    private String topic = "";

    @AfterEach
    void stopCluster() {
        cluster.stop();
    }

    @Test
    @Timeout(1800)
    void nodesAreUpgradedRestartedAndRolledBackUnderLoad() throws Exception {
        Release release = Release.newest();
        cluster.start(() -> ReleasedNode.jar(release));
        Path released = ReleasedNode.jar(release);
        topic = Clients.topic(cluster, "upgraded", REPLICAS, TOPIC_SETTINGS);
        List<String> releasedLevels = awaitAllFeatures();
        try (ClusterWork work = new ClusterWork(cluster, topic, REPLICAS.size(), cluster.groupOf(1), 2)) {
            restart(1, current, work);

            // An old node restarts on the migrated database, after a controlled shutdown and after a crash.
            restart(2, released, work);
            cluster.node(3).kill();
            start(3, released, work);

            restart(2, current, work);
            useTopicCreatedAt(2);

            // A rollback: the old node opens the directory that the new one wrote.
            restart(1, released, work);
            useTopicCreatedAt(1);

            restart(3, current, work);
            assertThat(featureLevels()).isEqualTo(releasedLevels);
            finish(released, work);
            work.finish();
        }
    }

    private List<String> awaitAllFeatures() {
        return Wait.await("the features are on").until(this::featureLevels, levels -> levels.contains(TRANSACTIONS));
    }

    /** Transactions span both versions, and each version replays the journal that the other one left. The last node raises the levels. */
    private void finish(Path released, ClusterWork work) {
        commitTransaction();
        cluster.node(3).kill();
        start(3, released, work);
        cluster.node(1).kill();
        start(1, current, work);
        restart(3, current, work);
        commitTransaction();

        assertThat(featureLevels()).contains(NEWEST_LEVEL);
        assertRollbackIsRejected(2, released);
        start(2, current, work);
    }

    private void commitTransaction() {
        String created = Clients.topic(cluster, "transactional", REPLICAS, TOPIC_SETTINGS);
        try (Producer<byte[], byte[]> producer = Transactions.producer(cluster, created)) {
            Transactions.commit(producer, created, "committed");
        }
        Transactions.awaitCommitted(cluster, created, "committed");
    }

    private void assertRollbackIsRejected(int id, Path released) {
        RowlockProcess node = cluster.node(id);
        assertThat(node.stop()).isEqualTo(143);
        node.useJar(released);
        CommandResult result = node.run();
        assertThat(result.exitCode()).isEqualTo(4);
        assertThat(result.out() + result.err()).contains("does not support the cluster's feature levels", NEWEST_LEVEL);
        assertThat(KafkaTool.run(
                                "org.apache.kafka.tools.ClusterTool",
                                "unregister",
                                "--id",
                                "" + id,
                                "--bootstrap-server",
                                cluster.bootstrap())
                        .out())
                .contains("Broker " + id + " is no longer registered");
    }

    private List<String> featureLevels() {
        return cluster.queryText("SELECT feature || '=' || level FROM rowlock.v_features ORDER BY feature");
    }

    private void restart(int id, Path jar, ClusterWork work) {
        assertThat(cluster.node(id).stop()).isEqualTo(143);
        start(id, jar, work);
    }

    private void start(int id, Path jar, ClusterWork work) {
        work.awaitProgress();
        RowlockProcess node = cluster.node(id);
        node.useJar(jar);
        node.start();
        new NodeHttp(node).awaitPass("ready");
        cluster.awaitInSync(topic);
        cluster.awaitSpread();
        // Otherwise a restarted node would only follow, and never serve a client.
        cluster.electPreferredLeaders(topic);
        work.recovery();
    }

    /** Nodes of both versions apply a metadata change that this node wrote. */
    private void useTopicCreatedAt(int id) {
        String created = Clients.topic(cluster.node(id), "mixed", REPLICAS, TOPIC_SETTINGS);
        var partitions = Clients.partitions(created, REPLICAS.size());
        Clients.fill(cluster, partitions, 10);
        assertThat(Clients.readAll(cluster, partitions, Map.of())).hasSize(10 * REPLICAS.size());
    }
}
