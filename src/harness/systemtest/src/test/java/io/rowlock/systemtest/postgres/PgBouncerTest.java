package io.rowlock.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.sql.InstallScript;
import io.rowlock.sql.SourceSettings;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.RequiredTool;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests a node behind PgBouncer, on a database whose defaults do not suit Rowlock. */
@LongTier
class PgBouncerTest {
    private static final int DATABASE_EXIT_CODE = 4;

    private static PostgresServer postgres;
    private static PgBouncer bouncer;

    @BeforeAll
    static void start() throws IOException, SQLException {
        assumeTrue(Target.current() == Target.ROWLOCK);
        RequiredTool.isThere(Files.isExecutable(PgBouncer.PROGRAM), "PgBouncer", "apt-get install pgbouncer");
        postgres = PostgresServer.start(TestServers.freshHome("pgbouncer-postgres"));
        try (Connection connection = postgres.access().connect();
                Statement statement = connection.createStatement()) {
            statement.execute("ALTER DATABASE postgres SET default_transaction_isolation = 'repeatable read'");
            statement.execute("ALTER DATABASE postgres SET synchronous_commit = off");
        }
        bouncer = new PgBouncer(postgres, TestServers.freshHome("pgbouncer"));
    }

    @AfterAll
    static void close() {
        if (bouncer != null) {
            bouncer.close();
        }
        if (postgres != null) {
            postgres.close();
        }
    }

    @Test
    void sessionModeServesConcurrentChanges() {
        try (RowlockProcess node =
                TestServers.node("session-mode", bouncer.access("session").nodeSettings())) {
            node.start();
            try (Admin first = Clients.admin(node);
                    Admin second = Clients.admin(node)) {
                IntStream.range(0, 24)
                        .mapToObj(i -> (i % 2 == 0 ? first : second)
                                .createTopics(List.of(new NewTopic("topic-" + i, 1, (short) 1)))
                                .all())
                        .toList()
                        .forEach(Clients::done);
                TopicPartition partition = new TopicPartition("topic-0", 0);
                Clients.fill(node, List.of(partition), 3);
                Clients.done(first.alterConsumerGroupOffsets("readers", Map.of(partition, new OffsetAndMetadata(2)))
                        .all());
                assertThat(Clients.committed(second, "readers")).isEqualTo(Map.of(partition, 2L));
            }
            assertThat(node.output()).contains("synchronous_commit=off").doesNotContain("could not serialize");
        }
    }

    @Test
    void theInstallerAndTheRelayLeaveNothingInTheApplicationsSession() throws SQLException {
        OutboxDatabase.run(
                postgres.access(),
                "CREATE DATABASE shop",
                "ALTER DATABASE shop SET default_transaction_isolation = serializable");
        PostgresAccess role = bouncer.access("shared");
        OutboxDatabase shop = new OutboxDatabase(role, role);
        String session = """
                SELECT name || '=' || setting FROM pg_settings WHERE name NOT LIKE 'plpgsql.%'
                UNION ALL SELECT 'process ' || pg_backend_pid()
                UNION ALL SELECT statement FROM pg_prepared_statements
                UNION ALL SELECT pg_listening_channels()
                UNION ALL SELECT 'lock ' || objid FROM pg_locks WHERE locktype = 'advisory'""";
        List<String> before = shop.query(session);
        assertThat(before).contains("transaction_isolation=serializable");

        try (Connection connection =
                new SourceSettings("install", role.url(), role.user(), role.password(), null).connect()) {
            InstallScript.install(connection);
        }
        try (EmbeddedBroker broker = EmbeddedBroker.builder()
                .topic("pooled", 1)
                .outboxSource("shop", role.url(), role.user(), role.password())
                .start()) {
            // By default, the driver prepares a statement on the server at its fifth use.
            for (int i = 0; i < 6; i++) {
                shop.run("SELECT rowlock.produce('pooled', 'k', 'v')");
                shop.awaitEmpty();
            }
            shop.run(
                    "SELECT rowlock.open_intake('pooled')",
                    "SELECT rowlock.produce('pooled.scheduled', 'k', 'v', '{\"rowlock-due\": \"0\"}')");
            Wait.await("the scheduled record arrives")
                    .untilAsserted(() -> assertThat(Clients.readAll(
                                    broker::bootstrapServers, Clients.partitions("pooled", 1), Map.of()))
                            .hasSize(7));
            shop.run("SELECT rowlock.materialize('pooled', 'pooled')", "SELECT rowlock.produce('pooled', 'k', '1')");
            shop.await("SELECT value FROM pooled", "1");
            shop.run("SELECT rowlock.open_inbox('pooled', 'pooled')");
            shop.await("SELECT records FROM rowlock.v_inboxes", "8");
            shop.await("SELECT record_offset FROM rowlock.take('pooled')", "7");
            assertThat(shop.query(session))
                    .filteredOn(line -> !before.contains(line))
                    .isEmpty();
        }
    }

    @Test
    void transactionModeEndsTheStartWithTheReason() {
        try (RowlockProcess node = TestServers.node(
                "transaction-mode", bouncer.access("transaction").nodeSettings())) {
            node.launch();
            assertThat(node.awaitExit(Clients.PATIENCE)).as(node::output).isEqualTo(DATABASE_EXIT_CODE);
            assertThat(node.standardError())
                    .hasLineCount(1)
                    .contains("pool_mode=transaction", "LISTEN", "Use pool_mode=session")
                    .doesNotContain("password");
        }
    }
}
