package io.rowlock.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.PostgresPair;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.Transactions;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Promotes a standby that lacks commits. */
@SafetyTier
class LostCommitsTest {

    private PostgresPair postgres;
    private PostgresAccess access;

    @BeforeEach
    void start() throws IOException {
        assumeTrue(Target.current() == Target.ROWLOCK);
        postgres = PostgresPair.start("lost-commits");
        access = new PostgresAccess(postgres.url(), PostgresPair.USER, "none");
    }

    @AfterEach
    void stop() {
        if (postgres != null) {
            postgres.close();
        }
    }

    private RowlockProcess node(int id) {
        RowlockProcess node = TestServers.node("lost-commits-" + id, access.nodeSettings());
        node.set("rowlock.node-id", Integer.toString(id));
        return node;
    }

    private List<String> sql(String text) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = access.connect();
                Statement statement = connection.createStatement()) {
            if (statement.execute(text)) {
                for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                    values.add(rows.getString(1));
                }
            }
        }
        return values;
    }

    private void awaitRow(String query) {
        Wait.await(query)
                .pollInterval(Cluster.QUERY_INTERVAL)
                .until(() -> !sql(query).isEmpty());
    }

    private static String doctor(RowlockProcess node) {
        return TestServers.commandLine("doctor")
                .run("-b", node.bootstrap(), "doctor")
                .out();
    }

    @Test
    void theRollCallWaitsForTheOnlyNodeThatKnowsALostTopic() throws Exception {
        try (RowlockProcess one = node(1);
                RowlockProcess two = node(2)) {
            one.start();
            two.start();
            one.kill();
            postgres.stopStandby();
            sql("ALTER SYSTEM RESET synchronous_standby_names");
            sql("SELECT pg_reload_conf()");
            String topic = Clients.topic(two, "late", List.of(List.of(2)), Map.of());
            List<TopicPartition> partition = Clients.partitions(topic, 1);
            Clients.fill(two, partition, 10);
            Wait.until(
                    "the snapshot has the topic",
                    () -> Files.readString(two.dataDirectory().resolve("metadata-snapshot.json"))
                            .contains(topic));
            two.kill();
            postgres.promoteStoppedStandby();

            one.launch();
            Wait.until("node 1 says whom it waits for", () -> one.output().contains("The roll call waits for node 2"));
            assertThat(sql("SELECT waits_for FROM rowlock.v_roll_call WHERE waits_until IS NULL"))
                    .containsExactly("{2}");
            two.start();
            one.awaitServing();
            Clients.fill(two, partition, 10);
            assertThat(Clients.readAll(two, partition, Map.of())).hasSize(20);

            one.kill();
            sql("SELECT rowlock.start_roll_call()");
            awaitRow("SELECT 1 FROM rowlock.v_roll_call WHERE waits_for = '{1}'");
            awaitRow("SELECT 1 FROM rowlock.node_lease WHERE node_id = 1 AND lease_until < now()");
            Wait.await("the doctor names the node")
                    .untilAsserted(() -> assertThat(doctor(two))
                            .contains("CRITICAL roll-call", "go_on_without(1)", "no synchronous standby"));
            String timeline = sql("SELECT history_id FROM rowlock.cluster").get(0);
            assertThatThrownBy(() -> sql("SELECT rowlock.go_on_without(3)"))
                    .hasMessageContaining("waits for the nodes {1}");
            sql("SELECT rowlock.go_on_without(1)");
            awaitRow("SELECT 1 FROM rowlock.cluster WHERE history_id <> '" + timeline
                    + "' AND NOT EXISTS (SELECT FROM rowlock.v_recovering)");
            Clients.fill(two, partition, 10);
            assertThat(Clients.readAll(two, partition, Map.of())).hasSize(30);
        }
    }

    @Test
    @LongTier
    void aRollCallKeepsOffsetCommitsAndSkipsADrainedNode() throws Exception {
        try (RowlockProcess one = node(1);
                RowlockProcess two = node(2);
                RowlockProcess three = node(3)) {
            one.start();
            two.start();
            three.start();
            TopicPartition partition =
                    new TopicPartition(Clients.topic(one, "orders", List.of(List.of(1)), Map.of()), 0);
            TestServers.commandLine("drain").run("-b", one.bootstrap(), "cluster", "drain", "3");
            assertThat(sql("SELECT value FROM rowlock.config WHERE key = 'cordoned.node.ids'"))
                    .containsExactly("3");
            three.stop();
            two.stop();
            awaitRow("SELECT 1 FROM rowlock.coordinator_slot HAVING bool_and(node_id IS NOT DISTINCT FROM 1)");
            sql("SELECT rowlock.start_roll_call()");
            Wait.until("the lease has lapsed", () -> one.output().contains("has lapsed during a roll call"));

            try (Admin admin = Clients.admin(one)) {
                Wait.result(admin.alterConsumerGroupOffsets("billing", Map.of(partition, new OffsetAndMetadata(7)))
                        .all()
                        .toCompletionStage());
                assertThat(TestServers.commandLine("unregister")
                                .run("-b", one.bootstrap(), "cluster", "unregister", "3", "--yes")
                                .err())
                        .contains("The roll call waits for nodes 2, 3");
                two.start();
                assertThat(Clients.committed(admin, "billing")).containsEntry(partition, 7L);
            }
            assertThat(sql("SELECT 1 FROM rowlock.former_history")).isEmpty();

            postgres.stopStandby();
            sql("ALTER SYSTEM RESET synchronous_standby_names");
            sql("SELECT pg_reload_conf()");
            Clients.topic(one, "late", List.of(List.of(1)), Map.of());
            postgres.promoteStoppedStandby();
            Wait.await("a loss names its period and the group")
                    .untilAsserted(() -> assertThat(one.output() + two.output())
                            .contains(
                                    "has lost commits that were made between",
                                    "Groups that may read records again: billing."));
        }
    }

    /** Both nodes have the same client address, as they do behind a pooler. */
    @Test
    @LongTier
    void aNodeDoesNotQueueBehindAnotherNodesWaitForTheStandby() throws Exception {
        try (RowlockProcess one = node(1);
                RowlockProcess two = node(2)) {
            one.start();
            two.start();
            postgres.stopStandby();
            sql("SET synchronous_commit = local; UPDATE rowlock.cluster SET metadata_version = metadata_version + 1");

            Wait.await("each node holds its own lock")
                    .pollInterval(Cluster.QUERY_INTERVAL)
                    .untilAsserted(() -> assertThat(sql("SELECT pid FROM pg_locks JOIN pg_stat_activity USING (pid)"
                                    + " WHERE classid = 1919907683 AND granted AND application_name = 'rowlock'"))
                            .hasSize(2));
            // A controlled shutdown would wait for the standby too.
            one.kill();
            two.kill();
        }
    }

    @Test
    void aCancelledWaitForTheStandbyCommitsNoTransaction() throws Exception {
        try (RowlockProcess node = node(1)) {
            node.start();
            String topic = Clients.topic(node, "output", 1, Map.of());
            try (Producer<byte[], byte[]> producer = Clients.producer(
                            node,
                            Map.of(
                                    "transactional.id",
                                    topic,
                                    "transaction.timeout.ms",
                                    600_000,
                                    "max.block.ms",
                                    600_000));
                    Admin admin = Clients.admin(node)) {
                producer.initTransactions();
                Transactions.begin(producer, topic, "once");
                Transactions.sendOffset(node, producer, topic, 7);
                postgres.stopStandby();
                CompletableFuture<Void> commit =
                        CompletableFuture.runAsync(producer::commitTransaction, task -> new Thread(task).start());
                AtomicInteger cancelled = new AtomicInteger();
                Wait.await("the node has tried several commits")
                        .pollInterval(Cluster.QUERY_INTERVAL)
                        .until(() -> {
                            List<String> sessions = sql(
                                    "SELECT application_name, pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
                            return cancelled.addAndGet(sessions.size()) >= 8 || commit.isDone();
                        });
                assertThat(commit).isNotDone();

                postgres.promoteStoppedStandby();
                Wait.result(commit);
                Transactions.awaitCommitted(node, topic, "once");
                assertThat(Clients.committed(admin, topic)).containsEntry(new TopicPartition(topic, 0), 7L);
                assertThat(node.output())
                        .contains("synchronous standby was cancelled")
                        .doesNotContain("restored to an older state");
            }
        }
    }
}
