package io.rowlock.systemtest.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.NodeHttp;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Clients cannot work although all nodes hold their leases, and the doctor says why. */
@LongTier
class BlockedClientsTest {

    @Test
    void anAdvertisedAddressLeadsNowhereOrToAnotherNode() {
        assumeTrue(Target.current() == Target.ROWLOCK);
        try (RowlockCluster cluster = RowlockCluster.direct(
                TestServers.freshHome("addresses"), 3, TestServers.nodeOptions(), id -> Map.of())) {
            RowlockProcess first = cluster.node(1);
            cluster.node(2).set("rowlock.listeners.client.advertised-port", Integer.toString(FreePorts.take()));
            cluster.node(3)
                    .set("rowlock.listeners.client.advertised-port", first.setting("rowlock.listeners.client.port"));
            cluster.nodes().forEach(RowlockProcess::start);

            Wait.await("the doctor names both nodes")
                    .untilAsserted(() -> assertThat(doctor(first))
                            .contains("wrong-address on node 2", "wrong-address on node 3", "Node 1 responds there")
                            .doesNotContain("wrong-address on node 1"));
            assertThat(first.run("doctor", "--skip-addresses", "-b", first.bootstrap())
                            .out())
                    .contains("Risky settings")
                    .doesNotContain("wrong-address");
        }
    }

    @Test
    void postgresHasNoFreeConnection() {
        assumeTrue(Target.current() == Target.ROWLOCK);
        try (PostgresServer postgres = PostgresServer.start(TestServers.freshHome("crowded-postgres"));
                RowlockProcess node = TestServers.node(
                        "crowded",
                        OutboxDatabase.createEmpty(postgres.access(), "logs").nodeSettings())) {
            node.start();
            TopicPartition partition = new TopicPartition(Clients.topic(node, "orders", 1, Map.of()), 0);
            OutboxDatabase.run(
                    postgres.access(),
                    "ALTER ROLE logs CONNECTION LIMIT 1",
                    "SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE application_name = 'rowlock-coordinator'");
            try (Consumer<byte[], byte[]> consumer = Clients.consumer(node, Map.of("group.id", "readers"))) {
                CompletableFuture<Void> commit = CompletableFuture.runAsync(
                        () -> consumer.commitSync(Map.of(partition, new OffsetAndMetadata(0)), Duration.ofMinutes(5)));
                try {
                    Wait.await("the doctor names the cause")
                            .pollInterval(Duration.ofSeconds(5))
                            .untilAsserted(() -> assertThat(doctor(node))
                                    .containsPattern("commits-failing on node \\d+\\s+.*too many connections"));
                } finally {
                    OutboxDatabase.run(postgres.access(), "ALTER ROLE logs CONNECTION LIMIT -1");
                    commit.join();
                }
            }
            Wait.await("the problem ends")
                    .untilAsserted(() -> assertThat(doctor(node)).contains("No problems."));
        }
    }

    @Test
    void postgresRejectsStatementsForAnUnforeseenReason() {
        assumeTrue(Target.current() == Target.ROWLOCK);
        try (PostgresServer postgres = PostgresServer.start(TestServers.freshHome("audited-postgres"))) {
            PostgresAccess database = OutboxDatabase.createEmpty(postgres.access(), "logs");
            try (RowlockProcess node = TestServers.node("audited", database.nodeSettings())) {
                node.start();
                OutboxDatabase.run(
                        database,
                        "ALTER TABLE rowlock.topic ADD CONSTRAINT frozen CHECK (false) NOT VALID",
                        "ALTER TABLE rowlock.outbox_parked RENAME TO misplaced");
                Wait.await("the doctor names both errors")
                        .pollInterval(Duration.ofSeconds(5))
                        .untilAsserted(() -> {
                            node.run("topic", "create", "orders", "-b", node.bootstrap());
                            assertThat(doctor(node))
                                    .containsPattern("requests-failing on node \\d+\\s+CreateTopics .*frozen")
                                    .containsPattern("task-failing on node \\d+\\s+.*outbox_parked")
                                    .doesNotContain("Relaying outbox", "Failing row");
                        });

                OutboxDatabase.run(
                        database,
                        "ALTER TABLE rowlock.topic DROP CONSTRAINT frozen",
                        "ALTER TABLE rowlock.misplaced RENAME TO outbox_parked");
                node.run("topic", "create", "orders", "-b", node.bootstrap()).expectSuccess();
                Wait.await("the problems end")
                        .untilAsserted(() -> assertThat(doctor(node)).contains("No problems."));
            }
        }
    }

    @Test
    void aClientLeaksConnections() throws IOException {
        assumeTrue(Target.current() == Target.ROWLOCK);
        List<Socket> leaked = new ArrayList<>();
        try (RowlockProcess node = TestServers.node("leaked", Map.of("rowlock.broker.max.connections", "20"))) {
            node.start();
            for (int count = 0; count < 30; count++) {
                leaked.add(new Socket(
                        InetAddress.getLoopbackAddress(),
                        Integer.parseInt(node.setting("rowlock.listeners.client.port"))));
            }

            Wait.await("the metric names the problem")
                    .untilAsserted(() -> assertThat(new NodeHttp(node).metrics())
                            .containsPattern("rowlock_problems\\{kind=\"connection-limit\".*} 1"));
        } finally {
            for (Socket each : leaked) {
                each.close();
            }
        }
    }

    private static String doctor(RowlockProcess node) {
        return node.run("doctor", "-b", node.bootstrap()).out();
    }
}
