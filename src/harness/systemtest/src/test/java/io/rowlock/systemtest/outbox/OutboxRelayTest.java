package io.rowlock.systemtest.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.sql.JdbcOutboxSource;
import io.rowlock.sql.SourceSettings;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the relay's quotas, principals and unconfirmed batches. Each test has its own database and topic, of the same name. */
@SafetyTier
class OutboxRelayTest {
    private static PostgresServer postgres;
    private static EmbeddedBroker broker;
    private static Admin admin;

    @BeforeAll
    static void start() {
        postgres = PostgresServer.start(TestServers.freshHome("outbox-relay"));
        broker =
                EmbeddedBroker.builder().setting("log.cleaner.backoff.ms", "50").start();
        admin = Clients.admin(broker::bootstrapServers);
    }

    @AfterAll
    static void stop() {
        try (PostgresServer server = postgres;
                EmbeddedBroker embedded = broker) {
            admin.close();
        }
    }

    private static void attach(OutboxDatabase database) {
        PostgresAccess owner = database.owner();
        broker.attachOutbox(owner.user(), owner.url(), owner.user(), owner.password());
    }

    private static List<String> values(String topic) {
        return Clients.readAll(broker::bootstrapServers, Clients.partitions(topic, 1), Map.of()).stream()
                .map(each -> new String(each.value(), StandardCharsets.UTF_8))
                .toList();
    }

    /** Attaches the database, and runs {@code action} after the relay has sent its rows. The relay then forgets the confirmation. */
    private static void whileUnconfirmed(OutboxDatabase database, Runnable action) throws SQLException {
        String waiting = " FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
        try (Connection holder = database.owner().connect();
                Statement statement = holder.createStatement()) {
            statement.execute("BEGIN; SELECT FROM rowlock.outbox FOR UPDATE");
            attach(database);
            Wait.until(
                    "the relay waits to delete or hold the rows",
                    () -> !database.query("SELECT pid" + waiting).isEmpty());
            action.run();
            assertThat(database.query("SELECT pg_terminate_backend(pid, 60000)" + waiting))
                    .containsExactly("t");
        }
    }

    @Test
    void parksAnUnconfirmedBatchOfADeletedTopicAndHoldsBackOnlyItsKeys() throws SQLException {
        OutboxDatabase database = OutboxDatabase.create(postgres.access(), "deleted");
        broker.createTopic("deleted", 1);
        database.run("SELECT rowlock.produce('deleted', 'k', 'old')");
        whileUnconfirmed(database, () -> {
            Clients.done(admin.deleteTopics(List.of("deleted")).all());
            broker.createTopic("deleted", 1);
            database.run(
                    "SELECT rowlock.produce('deleted', 'k', 'new')",
                    "SELECT rowlock.produce('deleted', 'free', 'other')");
        });
        Wait.await("the other key is relayed").until(() -> values("deleted"), List.of("other")::equals);
        assertThat(database.query("SELECT reason || ': ' || message FROM rowlock.v_outbox_parked"))
                .containsExactly("OUTCOME_UNKNOWN: The record may have been written, but its topic was deleted");

        database.own("SELECT rowlock.retry_parked(id) FROM rowlock.v_outbox_parked");
        Wait.await("the key continues in order").until(() -> values("deleted"), List.of("other", "old", "new")::equals);
    }

    @Test
    void aSourceReceivesWakeUpsAndKeepsItsSessionUntilTheServerRejectsItsLogin() throws SQLException {
        OutboxDatabase database = OutboxDatabase.create(postgres.access(), "woken");
        PostgresAccess owner = database.owner();
        JdbcOutboxSource source =
                JdbcOutboxSource.of(new SourceSettings("woken", owner.url(), owner.user(), owner.password(), null));
        try {
            Wait.result(source.backlog());
            Wait.result(source.poll(1, 1));
            assertThat(source.awaitWakeUp(Duration.ofMillis(1))).isFalse();

            source.reconnect();
            database.run("NOTIFY rowlock_outbox");
            assertThat(source.isListening()).isTrue();
            assertThat(source.awaitWakeUp(Duration.ofMinutes(1))).isTrue();

            OutboxDatabase.run(postgres.access(), "ALTER ROLE woken NOLOGIN");
            source.reconnect();
            assertThat(source.isListening()).isFalse();
            assertThat(source.poll(1, 1)).isCompletedExceptionally();
        } finally {
            source.close();
        }
    }

    @Test
    void aNewSchemaRuleDoesNotParkAnUnconfirmedBatch() throws SQLException {
        OutboxDatabase database = OutboxDatabase.create(postgres.access(), "validated");
        broker.createTopic("validated", 1);
        database.run("SELECT rowlock.produce('validated', 'k', 'old')");
        AlterConfigOp rule =
                new AlterConfigOp(new ConfigEntry("value.schema.validation", "id"), AlterConfigOp.OpType.SET);
        whileUnconfirmed(
                database,
                () -> Clients.done(admin.incrementalAlterConfigs(
                                Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "validated"), List.of(rule)))
                        .all()));

        database.awaitEmpty();
        assertThat(values("validated")).containsExactly("old");
        assertThat(database.query("SELECT message FROM rowlock.v_outbox_parked"))
                .isEmpty();
    }

    @Test
    void doesNotRepeatAnUnconfirmedRecordThatCompactionRemoved() throws SQLException {
        OutboxDatabase database = OutboxDatabase.create(postgres.access(), "compacted");
        broker.createTopic(
                "compacted",
                1,
                Map.of("cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0"));
        database.run("SELECT rowlock.produce('compacted', 'k', 'old')");
        whileUnconfirmed(database, () -> {
            Wait.until("the record is written", () -> values("compacted").contains("old"));
            try (Producer<byte[], byte[]> producer = Clients.producer(broker::bootstrapServers, Map.of())) {
                Wait.until("compaction removes the record", () -> {
                    Clients.done(producer.send(new ProducerRecord<>("compacted", new byte[] {'k'}, new byte[] {'n'})));
                    return !values("compacted").contains("old");
                });
            }
        });
        database.awaitEmpty();
        assertThat(values("compacted")).containsOnly("n");
        assertThat(database.query("SELECT id FROM rowlock.v_outbox_parked")).isEmpty();
        database.run("SELECT rowlock.produce('compacted', 'k', 'last')");
        database.awaitEmpty();
        assertThat(values("compacted")).endsWith("last");
    }

    @Test
    void aQuotaHoldsTheRowsOfItsPrincipalOnly() throws SQLException {
        OutboxDatabase database = OutboxDatabase.create(postgres.access(), "metered");
        broker.createTopic("metered", 1);
        broker.createTopic("unmetered", 1);
        Clients.done(admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of("user", "metered_app", "client-id", "rowlock-outbox-metered")),
                        List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 100.0)))))
                .all());
        database.run("SELECT rowlock.produce('metered', 'k', repeat('x', 100000))");
        attach(database);
        database.awaitEmpty();
        database.run("SELECT rowlock.produce('metered', 'k', 'held')");
        for (int i = 0; i < 2; i++) {
            OutboxDatabase.run(database.owner(), "SELECT rowlock.produce('unmetered', 'k', repeat('x', 100000))");
            Wait.until(
                    "only the throttled row is left",
                    () -> database.query("SELECT topic || blocked_partitions::text FROM rowlock.v_outbox_backlog")
                            .equals(List.of("metered{0}")));
        }
        assertThat(values("metered")).hasSize(1);
        assertThat(values("unmetered")).hasSize(2);
    }

    @Test
    void aSourcesPrincipalReplacesTheRole() {
        OutboxDatabase database = OutboxDatabase.create(postgres.access(), "named");
        database.run("SELECT rowlock.produce('named', 'k', 'v')");
        PostgresAccess owner = database.owner();
        Principal principal = Principal.user("billing");
        JdbcOutboxSource source = JdbcOutboxSource.of(
                new SourceSettings("named", owner.url(), owner.user(), owner.password(), principal));
        try {
            assertThat(Wait.result(source.read(List.of(), 10, 1_000)))
                    .map(OutboxRow::principal)
                    .containsExactly(principal);
        } finally {
            source.close();
        }
    }

    @Test
    void deletingABatchDoesNotScanTheBacklog() throws SQLException {
        OutboxDatabase database = OutboxDatabase.create(postgres.access(), "backlog");
        String confirmFirstRow = """
                INSERT INTO rowlock.outbox_batch SELECT 'lane', 0, 0, 0, 0, ARRAY[id] FROM rowlock.outbox_read('{""}', 1, 1);
                SELECT rowlock.outbox_write((SELECT token FROM rowlock.outbox_relay), 0, '{}', '{}', '{}', '{}', '{lane}',
                    '{}', '{}', '{}', '{}', '{}', '{}', '{}', '{}', '{}', '{}')""";
        try (Connection connection = database.owner().connect();
                Statement statement = connection.createStatement()) {
            // The first call caches the plans for an almost empty outbox.
            statement.execute("BEGIN; SELECT rowlock.outbox_claim('c', 1, 1, 0), rowlock.produce('t', 'k', 'v')");
            statement.execute(confirmFirstRow);
            statement.execute("SELECT rowlock.produce('t', 'k', 'v') FROM generate_series(1, 1000)");
            statement.execute(confirmFirstRow);
            try (ResultSet counts = statement.executeQuery(
                    "SELECT n_tup_del, seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = 'outbox'")) {
                assertThat(counts.next()).isTrue();
                assertThat(counts.getLong(1)).as("deleted rows").isEqualTo(2);
                assertThat(counts.getLong(2)).as("read rows").isLessThan(100);
            }
        }
    }
}
