package io.rowlock.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.ClusterWork;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.PageRun;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.Transactions;
import io.rowlock.systemtest.process.InstalledPostgres;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the guides on the oldest and the newest supported PostgreSQL, with the rights that a managed service gives its administrator. */
@LongTier
class PostgresVersionsTest {
    @ParameterizedTest
    @ValueSource(ints = {14, 18})
    void anAdministratorWhoIsNoSuperuserSetsUpAWorkingCluster(int version) throws Exception {
        assumeTrue(Target.current() == Target.ROWLOCK);
        Path home = TestServers.freshHome("postgres-" + version);
        InstalledPostgres postgres = InstalledPostgres.ofVersion(version, home);
        Path data = home.resolve("data");
        int port = FreePorts.take();
        String server = "jdbc:postgresql://127.0.0.1:" + port + "/";
        PostgresAccess superuser = new PostgresAccess(server + "postgres", "postgres", "unused");
        PostgresAccess owner = new PostgresAccess(server + "rowlock", "rowlock", "change-me");
        postgres.initialize(data, superuser.user());
        Files.writeString(
                data.resolve("pg_hba.conf"),
                "host all postgres 127.0.0.1/32 trust\nhost all all 127.0.0.1/32 scram-sha-256\n");
        postgres.start(data, port);
        try (RowlockProcess node = TestServers.node("on-postgres-" + version, owner.nodeSettings())) {
            OutboxDatabase.run(superuser, "CREATE ROLE admin LOGIN CREATEROLE CREATEDB PASSWORD 'admin'");
            follow("deploy/postgresql.md", new PostgresAccess(superuser.url(), "admin", "admin"));
            OutboxDatabase attached = OutboxDatabase.create(superuser, "billing");
            node.set("rowlock.outbox.sources.billing.url", attached.owner().url());
            node.set("rowlock.outbox.sources.billing.username", attached.owner().user());
            node.set("rowlock.outbox.sources.billing.password", attached.owner().password());
            node.start();
            follow("manage/outbox.md", new PostgresAccess(owner.url(), "admin", "admin"));
            OutboxDatabase own = new OutboxDatabase(owner, new PostgresAccess(owner.url(), "shop_app", "secret"));
            own.await("SELECT current_setting('server_version_num')::int / 10000", Integer.toString(version));

            useGroupsAndTransactions(node);
            postgres.abort(data);
            postgres.start(data, port);
            useGroupsAndTransactions(node);
            useSql(node, own);
            attached.own("SELECT rowlock.materialize('%s', 'public.orders')".formatted(useSql(node, attached)));
            attached.await("SELECT key FROM public.orders ORDER BY key", "direct", "scheduled");
            publishTables(attached);
            Wait.await("the doctor finds no problem")
                    .untilAsserted(() -> assertThat(node.run("doctor", "-b", node.bootstrap()))
                            .matches(result -> result.exitCode() == 0));
            assertACancelledWaitIsNoticed(node, superuser, attached);
        } finally {
            postgres.abort(data);
            ServerProcess.deleteTree(home);
        }
    }

    /** Runs the page's first block of SQL, which has a statement in each line. */
    private static void follow(String page, PostgresAccess role) throws IOException {
        String text = Files.readString(ProjectLayout.root().resolve("docs").resolve(page));
        OutboxDatabase.run(role, PageRun.code(text, "sql").lines().toArray(String[]::new));
    }

    private static void useGroupsAndTransactions(RowlockProcess node) {
        try (ClusterWork work =
                new ClusterWork(node, Clients.topic(node, "work", 2, Map.of()), 2, Clients.uniqueName("readers"), 1)) {
            work.finish();
        }
        String topic = Clients.topic(node, "transactions", 1, Map.of());
        try (Producer<byte[], byte[]> producer = Transactions.producer(node, topic)) {
            Transactions.begin(producer, topic, "committed");
            Transactions.sendOffset(node, producer, topic, 1);
            producer.commitTransaction();
        }
        Transactions.awaitCommitted(node, topic, "committed");
    }

    private static void publishTables(OutboxDatabase database) {
        database.own(
                "CREATE TABLE swapped (id integer PRIMARY KEY DEFERRABLE, v text)",
                "CREATE TABLE parted (id integer PRIMARY KEY, v text) PARTITION BY LIST (id)",
                "CREATE TABLE one PARTITION OF parted FOR VALUES IN (1); CREATE TABLE rest PARTITION OF parted DEFAULT");
        for (String table : List.of("swapped", "parted")) {
            database.own("""
                    INSERT INTO %1$s VALUES (1, 'a'), (3, 'b');
                    SELECT rowlock.publish('%1$s', '%1$s'), rowlock.materialize('%1$s', '%1$s_copy');
                    UPDATE %1$s SET id = id + 1""".formatted(table));
            database.await("SELECT key || (value ->> 'v') FROM " + table + "_copy ORDER BY key", "2a", "4b");
        }
    }

    /** Returns the topic of the records. */
    private static String useSql(RowlockProcess node, OutboxDatabase database) throws SQLException {
        String topic = Clients.topic(node, "orders", 1, Map.of());

        database.run(
                "SELECT rowlock.produce('%1$s', 'direct', '1'), rowlock.schedule('id', now(), '%1$s', 'scheduled', '2')"
                        .formatted(topic));
        database.await("SELECT id FROM rowlock.scheduled");
        database.awaitEmpty();
        Transactions.awaitCommitted(node, topic, "1", "2");
        String consume = "SELECT rowlock.consume_or_raise('billing', '%s', 0, 0)".formatted(topic);
        database.run(consume);
        assertThatThrownBy(() -> database.run(consume)).hasMessageStartingWith("RL004");
        database.run("SELECT rowlock.open_inbox('billing', '%s', from_group => 'billing')".formatted(topic));
        database.await("SELECT rowlock.retry(id, '0') FROM rowlock.v_inbox_keys", "waiting");
        database.await("SELECT record_offset FROM rowlock.take('billing')", "1");
        database.query("SELECT viewname FROM pg_views WHERE schemaname = 'rowlock'")
                .forEach(view -> database.own("TABLE rowlock." + view));
        return topic;
    }

    /** The node recognizes the warning by the name of a function in the server, which a new version could change. */
    private static void assertACancelledWaitIsNoticed(
            RowlockProcess node, PostgresAccess superuser, OutboxDatabase attached) {
        OutboxDatabase.run(
                superuser, "ALTER SYSTEM SET synchronous_standby_names = 'absent'", "SELECT pg_reload_conf()");
        Wait.await("the relay reports the cancelled wait")
                .pollInterval(Cluster.QUERY_INTERVAL)
                .untilAsserted(() -> {
                    attached.own(
                            "SET synchronous_commit = local",
                            "SELECT rowlock.produce(topic, 'k', '3') FROM rowlock.sink",
                            "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND usename = current_user");
                    assertThat(node.output()).contains("outbox billing failed: a commit's wait");
                });
    }
}
