package io.rowlock.systemtest.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.outbox.source.LogPosition;
import io.rowlock.broker.outbox.source.OutboxChanges;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.outbox.source.StoredBatch;
import io.rowlock.sql.InstallScript;
import io.rowlock.sql.JdbcOutboxSource;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.PooledConnection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGPooledConnection;
import org.postgresql.ds.PGSimpleDataSource;

/** Tests an outbox while other transactions stay open, as that of pg_dump does. */
class OutboxSnapshotTest {
    private static final String SNAPSHOT =
            "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT FROM rowlock.v_outbox_backlog, rowlock.v_scheduled, rowlock.v_sinks";

    private static PostgresServer postgres;

    @BeforeAll
    static void start() {
        postgres = PostgresServer.start(TestServers.freshHome("outbox-snapshot"));
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    /** Makes the calls of a relay on one connection, and sends nothing. */
    private static final class ManualRelay implements AutoCloseable {
        private static final Duration LEASE = Duration.ofMinutes(1);
        private static final PartitionId PARTITION = new PartitionId(new UUID(1, 1), 0);

        private final PooledConnection session;
        private final OutboxSource source;
        private long token;

        ManualRelay(PostgresAccess owner) throws SQLException {
            session = new PGPooledConnection(owner.connect(), true);
            source = JdbcOutboxSource.pooled(new PGSimpleDataSource() {
                @Override
                public Connection getConnection() throws SQLException {
                    return session.getConnection();
                }
            });
            Wait.result(source.claim("cluster", 1, token, LEASE));
            Wait.result(source.unfinished());
        }

        /** Returns the values. Each row of the topic "held" passes through a lane. */
        List<String> drain() {
            List<String> values = new ArrayList<>();
            Wait.result(source.backlog());
            while (Wait.result(source.poll(100, 1 << 20)).hasRows()) {
                List<OutboxRow> rows = Wait.result(source.read(List.of(), 100, 1 << 20));
                if (rows.get(0).topic().equals("held")) {
                    write(changes ->
                            rows.forEach(row -> changes.held().add(new OutboxChanges.Held(row.id(), PARTITION))));
                    assertThat(Wait.result(source.read(List.of(PARTITION), 100, 1 << 20)))
                            .filteredOn(row -> row.lane() != null)
                            .hasSameSizeAs(rows);
                }
                write(changes -> changes.batches()
                        .add(new StoredBatch(PARTITION, 1, (short) token, new LogPosition(0, 0), rows)));
                write(changes -> changes.finished().add(PARTITION));
                rows.forEach(row -> values.add(new String(row.value(), UTF_8)));
            }
            return values;
        }

        private void write(Consumer<OutboxChanges> content) {
            OutboxChanges changes = new OutboxChanges();
            content.accept(changes);
            assertThat(Wait.result(source.write(token++, LEASE, changes))).isTrue();
        }

        @Override
        public void close() throws SQLException {
            session.close();
        }
    }

    /** The pages of tables and indexes that this session has read so far, together with those of ended sessions. */
    private static long pages(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT pg_stat_force_next_flush()");
            try (ResultSet sum = statement.executeQuery(
                    "SELECT sum(heap_blks_read + heap_blks_hit + idx_blks_read + idx_blks_hit) FROM pg_statio_user_tables")) {
                sum.next();
                return sum.getLong(1);
            }
        }
    }

    private static long pagesToRelay(ManualRelay relay, String call, int records) throws SQLException {
        try (Statement statement = relay.session.getConnection().createStatement()) {
            statement.execute("SELECT " + call + " FROM generate_series(1, " + records + ") AS i");
        }
        long before = pages(relay.session.getConnection());
        assertThat(relay.drain()).hasSize(records);
        return pages(relay.session.getConnection()) - before;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            produced  | rowlock.produce('t', 'k', repeat('v', 500))
            held      | rowlock.produce('held', 'k', repeat('v', 500))
            scheduled | rowlock.schedule(i::text, now(), 't', 'k', repeat('v', 500))
            overdue   | rowlock.schedule(i::text, '2001-01-01Z'::timestamptz + i * interval '1 s', 't', 'k', repeat('v', 500))
            cancelled | rowlock.produce('t', 'k', 'v'), rowlock.schedule(i::text, now() + '1 hour', 't', 'k', repeat('v', 500)), rowlock.cancel(i::text)
            """)
    void theRelayPassesNoDeadRowsAndFindsLateCommits(String name, String call) throws SQLException {
        OutboxDatabase database = OutboxDatabase.create(postgres.access(), name);
        database.own(Stream.of("outbox", "outbox_batch", "outbox_relay", "scheduled")
                .map("ALTER TABLE rowlock.%s SET (autovacuum_enabled = off)"::formatted)
                .toArray(String[]::new));
        database.run("SELECT rowlock.schedule('locked', '2000-01-01Z', 't', 'k', 'unlocked')");
        try (Connection dumping = database.owner().connect();
                Statement dump = dumping.createStatement();
                Connection writing = database.application().connect();
                Statement late = writing.createStatement();
                ManualRelay relay = new ManualRelay(database.owner())) {
            dump.execute(SNAPSHOT + "; SELECT rowlock.cancel('locked')");
            late.execute(
                    "BEGIN; SAVEPOINT s; SELECT rowlock.produce('t', 'k', 'first'), rowlock.schedule('late', now(), 't', 'k', 'due')");
            long first = pagesToRelay(relay, call, 10);
            pagesToRelay(relay, call, 10_000);

            assertThat(pagesToRelay(relay, call, 10)).isLessThan(3 * first);

            late.execute("SELECT rowlock.produce('t', 'k', 'second'); COMMIT");
            assertThat(Wait.result(relay.source.read(List.of(), 10, 1_000)))
                    .as("a commit after the poll")
                    .hasSize(2);
            dump.execute("ROLLBACK");
            assertThat(relay.drain()).containsExactly("first", "second", "unlocked", "due");
            assertThat(database.query(
                            "SELECT lane FROM rowlock.outbox UNION ALL SELECT lane FROM rowlock.outbox_batch"))
                    .isEmpty();
        }
    }

    @Test
    void overlappingTransactionsLoseNoRecord() throws SQLException {
        OutboxDatabase database = OutboxDatabase.create(postgres.access(), "overlapping");
        Random random = new Random(65);
        try (Connection a = database.owner().connect();
                Connection b = database.owner().connect();
                Connection c = database.owner().connect();
                ManualRelay relay = new ManualRelay(database.owner())) {
            List<Connection> sessions = List.of(a, b, c);
            List<List<String>> open = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
            for (int step = 0; step < 600; step++) {
                int index = random.nextInt(3);
                Connection session = sessions.get(index);
                session.setAutoCommit(false);
                try (Statement statement = session.createStatement()) {
                    statement.execute((random.nextBoolean()
                                    ? "SELECT rowlock.produce('t', 'k', '%1$s')"
                                    : "SELECT rowlock.schedule('%1$s', now() - '%2$s ms'::interval, 't', 'k', '%1$s')")
                            .formatted(step, random.nextInt(500)));
                }
                open.get(index).add(Integer.toString(step));
                if (random.nextInt(2 + 10 * index) == 0) {
                    session.commit();
                    assertThat(relay.drain()).containsExactlyInAnyOrderElementsOf(open.get(index));
                    open.get(index).clear();
                }
            }
            database.run("SELECT rowlock.schedule('edited', now() + '1 day', 't', 'k', 'edited')");
            assertThat(relay.drain()).isEmpty();
            database.own("UPDATE rowlock.scheduled SET due = '2001-01-01Z'");
            assertThat(relay.drain()).containsExactly("edited");
        }
    }

    @Test
    void onlyAnUpgradeNeedsLocksAndItLeavesNoRequestBehind() throws SQLException {
        OutboxDatabase database = OutboxDatabase.createReleased(Release.THIRD, postgres.access(), "dumped");
        database.run("SELECT rowlock.produce('t', 'k', 'old'), rowlock.schedule('i', now(), 't', 'k', 'due')");
        try (Connection dumping = database.owner().connect();
                Statement dump = dumping.createStatement();
                Connection installer = database.owner().connect()) {
            dump.execute("SET application_name = pg_dump; " + SNAPSHOT);
            assertThatThrownBy(() -> InstallScript.install(installer))
                    .hasMessageContainingAll("(pg_dump)", "Run it again");
            assertThat(database.query("SELECT pid FROM pg_locks WHERE NOT granted"))
                    .isEmpty();

            dump.execute("COMMIT");
            InstallScript.install(installer);
            dump.execute(SNAPSHOT + "; SELECT rowlock.produce('t', 'k', 'open')");
            InstallScript.install(installer);
        }
        try (ManualRelay relay = new ManualRelay(database.owner())) {
            assertThat(relay.drain()).containsExactly("old", "due");
        }
    }
}
