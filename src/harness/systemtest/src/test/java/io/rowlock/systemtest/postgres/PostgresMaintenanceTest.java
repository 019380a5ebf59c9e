package io.rowlock.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.sql.JdbcOutboxSource;
import io.rowlock.sql.SourceSettings;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.InstalledPostgres;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.RequiredTool;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stops, upgrades and copies the server of a running node. The server also has an application's database with an outbox. */
@LongTier
class PostgresMaintenanceTest {

    @BeforeAll
    static void needsPostgres() {
        assumeTrue(Target.current() == Target.ROWLOCK);
        RequiredTool.isThere(InstalledPostgres.isAvailable(), "a whole PostgreSQL", "apt-get install postgresql");
    }

    /** The second URL has a further host, on which nothing listens. */
    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:%d", "127.0.0.1:%d,127.0.0.1:%d"})
    void aSmartShutdownEndsAndTheNodeContinuesAfterAnUpgradeAndARestore(String hosts) throws IOException, SQLException {
        Path home = TestServers.freshHome("maintenance-postgres");
        InstalledPostgres postgres = new InstalledPostgres(home);
        Path old = home.resolve("old");
        Path upgraded = home.resolve("upgraded");
        int port = FreePorts.take();
        PostgresAccess admin = new PostgresAccess(
                "jdbc:postgresql://" + hosts.formatted(port, FreePorts.take()) + "/postgres",
                InstalledPostgres.USER,
                "unused");
        postgres.initialize(old);
        postgres.start(old, port);
        try (RowlockProcess node = TestServers.node("maintenance", admin.nodeSettings())) {
            OutboxDatabase shop = OutboxDatabase.create(admin, "shop");
            node.set("rowlock.outbox.sources.shop.url", shop.owner().url());
            node.set("rowlock.outbox.sources.shop.username", shop.owner().user());
            node.start();
            String topic = Clients.topic(node, "maintained", 1, Map.of());
            shop.run(
                    "SELECT rowlock.consume_or_raise('g', 't', 0, 0), rowlock.produce('" + topic + "', 'k', 'before')");
            shop.own(
                    "CREATE TABLE item (gone text, id integer PRIMARY KEY); ALTER TABLE item DROP gone; INSERT INTO item VALUES (1), (2)",
                    "SELECT rowlock.publish('item', 'items', copy_later => true), rowlock.publication_copy('item', waits => true)");
            shop.awaitEmpty();

            assertASourceKeepsItsConnectionToAFullServer(admin);

            postgres.run("pg_ctl", "-D", old.toString(), "--mode=smart", "--timeout=120", "stop");
            assertThat(node.output()).contains("The PostgreSQL server is shutting down");

            postgres.initialize(upgraded);
            postgres.run(
                    "pg_upgrade",
                    "--old-bindir=" + postgres.programDirectory(),
                    "--old-datadir=" + old,
                    "--new-datadir=" + upgraded,
                    "--old-port=" + FreePorts.take(),
                    "--new-port=" + FreePorts.take(),
                    "--username=" + InstalledPostgres.USER);
            postgres.start(upgraded, port);
            shop.run("SELECT rowlock.produce('" + topic + "', 'k', 'upgraded')");
            shop.awaitEmpty();

            String server = "postgresql://" + InstalledPostgres.USER + "@127.0.0.1:" + port + "/";
            String dump = home.resolve("shop.dump").toString();
            postgres.run("pg_dump", "--format=custom", "--file=" + dump, server + "shop");
            OutboxDatabase.run(admin, "DROP DATABASE shop WITH (FORCE)");
            postgres.run("pg_restore", "--create", "--exit-on-error", "--dbname=" + server + "postgres", dump);
            shop.run("SELECT rowlock.produce('" + topic + "', 'k', 'restored')");
            shop.own("INSERT INTO item VALUES (0)", "SELECT rowlock.publish('item', 'items')");
            shop.awaitEmpty();

            assertThat(shop.query("SELECT rowlock.consume('g', 't', 0, 0)")).containsExactly("f");
            assertThat(Clients.readAll(node, Clients.partitions(topic, 1), Map.of()))
                    .map(each -> new String(each.value(), StandardCharsets.UTF_8))
                    .containsExactly("before", "upgraded", "restored");
            assertThat(Clients.readAll(node, Clients.partitions("items", 1), Map.of()))
                    .as("a published table keeps its trigger and the position of its copy")
                    .map(each -> new String(each.key(), StandardCharsets.UTF_8))
                    .containsExactly("1", "0", "2");
            assertThat(node.output()).doesNotContain("restored to an older state");
        } finally {
            List.of(old, upgraded).forEach(postgres::abort);
            ServerProcess.deleteTree(home);
        }
    }

    private static void assertASourceKeepsItsConnectionToAFullServer(PostgresAccess admin) {
        PostgresAccess owner = OutboxDatabase.create(admin, "full_server").owner();
        // With several hosts, the driver reports only the failure of the last one.
        String url = owner.url().replaceFirst(",[^/]*", "");
        JdbcOutboxSource source =
                JdbcOutboxSource.of(new SourceSettings("full", url, owner.user(), owner.password(), null));
        try {
            Wait.result(source.backlog());
            OutboxDatabase.run(admin, "ALTER ROLE full_server CONNECTION LIMIT 0");
            source.reconnect();
            assertThat(source.backlog()).succeedsWithin(Wait.TIMEOUT);
        } finally {
            source.close();
        }
    }
}
