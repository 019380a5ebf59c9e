package io.rowlock.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.ClusterWork;
import io.rowlock.systemtest.NodeHttp;
import io.rowlock.systemtest.RawRequests;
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
import java.util.Objects;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.InitProducerIdResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests a rolling upgrade from each release. Three nodes are upgraded one at a time while producers and a group use them.
 * No client operation fails, and the history checker finds no lost, duplicated or reordered record and no commit that
 * went back. No feature level changes while a node of the release is registered.
 */
@SafetyTier
class RollingUpgradeTest {
    private static final List<List<Integer>> REPLICAS = List.of(List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2));
    private static final String FEATURE = "rowlock.topic.config.version=1";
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

    @ParameterizedTest
    @MethodSource("io.rowlock.systemtest.release.ReleasedNode#ofThisTier")
    @Timeout(1800)
    void nodesAreUpgradedRestartedAndRolledBackUnderLoad(Release release) throws Exception {
        cluster.start(() -> ReleasedNode.jar(release));
        Path released = ReleasedNode.jar(release);
        topic = Clients.topic(cluster, "upgraded", REPLICAS, TOPIC_SETTINGS);
        boolean hasFeatures = release.isAtLeast(Release.SECOND);
        List<String> releasedLevels = hasFeatures ? awaitAllFeatures() : List.of();
        try (ClusterWork work = new ClusterWork(cluster, topic, REPLICAS.size(), cluster.groupOf(1), 2)) {
            assertThat(historyTables()).hasSize(hasFeatures ? 2 : 1);
            restart(1, current, work);
            assertThat(historyTables()).hasSize(2);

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
            if (hasFeatures) {
                finishWithFeaturesOn(released, work);
            } else {
                finishAndTurnFeaturesOn(released, work);
            }
            work.finish();
        }
    }

    private List<String> awaitAllFeatures() {
        return Wait.await("the features are on").until(this::featureLevels, levels -> levels.contains(TRANSACTIONS));
    }

    /** Transactions span both versions, and each version replays the journal that the other one left. */
    private void finishWithFeaturesOn(Path released, ClusterWork work) {
        commitTransaction();
        cluster.node(3).kill();
        start(3, released, work);
        cluster.node(1).kill();
        start(1, current, work);
        restart(3, current, work);
        commitTransaction();
    }

    /** Transactions turn on only after the last node, and the first release cannot start from then on. */
    private void finishAndTurnFeaturesOn(Path released, ClusterWork work) {
        // The tool may choose the old node, which does not serve the API.
        assertThat(upgradeFeature(FEATURE))
                .containsAnyOf("Nodes [1] do not support it", "does not support UPDATE_FEATURES");
        assertTransactionsAreOff();

        cluster.node(1).set("rowlock.feature-upgrade", "manual");
        restart(1, current, work);
        assertThat(featureLevels()).isEmpty();
        assertThat(upgradeFeature(FEATURE)).contains("was upgraded to 1");
        assertThat(featureLevels()).containsExactly(FEATURE);
        assertTransactionsAreOff();
        assertThat(upgradeFeature(TRANSACTIONS)).contains("was upgraded to 2");
        commitTransaction();

        assertRollbackIsRejected(2, released);
        start(2, current, work);
    }

    /** Node 2 runs the new version. */
    private void assertTransactionsAreOff() {
        InitProducerIdRequest request = new InitProducerIdRequest.Builder(new InitProducerIdRequestData()
                        .setTransactionalId("early")
                        .setTransactionTimeoutMs(60_000))
                .build((short) 4);
        try (RawRequests requests = new RawRequests(cluster.node(2))) {
            assertThat(requests.ask(ApiKeys.INIT_PRODUCER_ID, request, InitProducerIdResponse.class)
                            .error())
                    .isEqualTo(Errors.UNSUPPORTED_VERSION);
        }
    }

    private void commitTransaction() {
        // The tool may return before the other nodes have applied the level.
        String created = Clients.topic(cluster, "transactional", REPLICAS, TOPIC_SETTINGS);
        try (Producer<byte[], byte[]> producer = Wait.await("transactions are on")
                .ignoreException(KafkaException.class)
                .until(() -> Transactions.producer(cluster, created), Objects::nonNull)) {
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
        assertThat(result.out() + result.err())
                .contains("Node " + id + " runs a release that does not support", FEATURE);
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

    private String upgradeFeature(String feature) {
        CommandResult result = KafkaTool.run(
                "org.apache.kafka.tools.FeatureCommand",
                "--bootstrap-server",
                cluster.bootstrap(),
                "upgrade",
                "--feature",
                feature);
        return result.out() + result.err();
    }

    private List<String> featureLevels() {
        return cluster.queryText("SELECT feature || '=' || level FROM rowlock.v_features ORDER BY feature");
    }

    private List<String> historyTables() {
        return cluster.queryText("SELECT tablename FROM pg_tables WHERE tablename LIKE 'flyway_schema_history%'");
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
