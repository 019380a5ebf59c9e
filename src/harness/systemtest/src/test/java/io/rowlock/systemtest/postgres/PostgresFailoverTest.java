package io.rowlock.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.NodeHttp;
import io.rowlock.systemtest.PostgresPair;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.Link;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TcpProxy;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/**
 * Tests failover from a PostgreSQL primary to its synchronous standby. A node needs only the address of both to
 * continue.
 */
@SafetyTier
class PostgresFailoverTest {

    @Test
    void aNodeGoesOnWithTheStandbyAndNothingIsLost() throws IOException {
        assumeTrue(Target.current() == Target.ROWLOCK);
        try (PostgresPair postgres = PostgresPair.start("postgres-pair");
                RowlockProcess node = TestServers.node(
                        "failover-of-postgres", access(postgres.url()).nodeSettings())) {
            node.start();
            String before = Clients.topic(node, "before", 1, Map.of());
            TopicPartition partition = new TopicPartition(before, 0);
            Clients.fill(node, List.of(partition), 10);
            commit(node, partition, 7);

            postgres.failOver();
            Clients.fill(node, List.of(partition), 10);
            try (Admin admin = Clients.admin(node)) {
                assertThat(Clients.committed(admin, "readers")).isEqualTo(Map.of(partition, 7L));
            }
            commit(node, partition, 20);
            String after = Clients.topic(node, "after", 1, Map.of());
            Clients.fill(node, List.of(new TopicPartition(after, 0)), 10);
            assertThat(Clients.readAll(node, List.of(partition), Map.of())).hasSize(20);
            assertThat(node.output()).doesNotContain("restored to an older state");
        }
    }

    @Test
    void aNodeLeavesAReadOnlyServerBehindOneAddress() throws IOException {
        assumeTrue(Target.current() == Target.ROWLOCK);
        try (PostgresPair postgres = PostgresPair.start("postgres-switchover")) {
            AtomicInteger target = new AtomicInteger(postgres.primaryPort());
            try (TcpProxy address = new TcpProxy(target::get, connection -> new Link());
                    RowlockProcess node = TestServers.node(
                            "switchover", access(address.port()).nodeSettings())) {
                node.start();
                TopicPartition partition = new TopicPartition(Clients.topic(node, "before", 1, Map.of()), 0);
                // The first idempotent producer makes the node reserve producer ids, which needs a primary.
                Clients.fill(node, List.of(partition), 10);
                commit(node, partition, 7);

                // The address still leads to the former primary, as with a stale DNS record.
                postgres.switchOver();
                NodeHttp http = new NodeHttp(node);
                http.awaitPass("ready", "targetServerType: primary");
                assertThat(node.output()).contains("has become read-only");
                Clients.fill(node, List.of(partition), 10);

                target.set(postgres.standbyPort());
                http.awaitPass("ready", "held");
                commit(node, partition, 10);
                Clients.topic(node, "after", 1, Map.of());
                Wait.until(
                        "the node listens on the new primary",
                        () -> connections(postgres.standbyPort(), "rowlock-announcements") == 1);
                // A session whose commit waits for the promoted standby outlives its connection, so count the sockets.
                assertThat(address.hasConnectionTo(postgres.standbyPort())).isTrue();
                Wait.until(
                        "the node has no connection to the former primary",
                        () -> !address.hasConnectionTo(postgres.primaryPort()));
            }
        }
    }

    private static PostgresAccess access(String url) {
        return new PostgresAccess(url, PostgresPair.USER, "none");
    }

    private static PostgresAccess access(int port) {
        return access("jdbc:postgresql://127.0.0.1:" + port + "/postgres");
    }

    private static int connections(int port, String application) throws SQLException {
        try (Connection connection = access(port).connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT count(*) FROM pg_stat_activity WHERE application_name LIKE '" + application + "'")) {
            row.next();
            return row.getInt(1);
        }
    }

    private static void commit(RowlockProcess node, TopicPartition partition, long offset) {
        try (Admin admin = Clients.admin(node)) {
            Clients.done(admin.alterConsumerGroupOffsets("readers", Map.of(partition, new OffsetAndMetadata(offset)))
                    .all());
        }
    }
}
