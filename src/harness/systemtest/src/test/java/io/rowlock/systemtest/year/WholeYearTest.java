package io.rowlock.systemtest.year;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.sql.InstallScript;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.SmallDisk;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The ordinary year with all applications, and with the events that take too long for CI. */
@LongTier
@SuppressWarnings("NullAway.Init")
class WholeYearTest extends OrdinaryYearTest {
    private SmallDisk disk;

    @Override
    Site createSite() throws IOException {
        disk = SmallDisk.mount(SmallDisk.Kind.TMPFS, TestServers.freshHome("year-disk"), 800);
        return new Site(
                Map.of("rowlock.data-dir", disk.root().resolve("data").toString(), "rowlock.log.disk-reserve", "64M"),
                false);
    }

    @Override
    @AfterAll
    void close() throws IOException {
        try (SmallDisk closing = disk) {
            super.close();
        }
    }

    @Override
    List<Service> install(Services catalog) throws Exception {
        List<Service> all = super.install(catalog);
        all.addAll(List.of(catalog.spring(), catalog.server("wildfly")));
        return all;
    }

    @Test
    @Order(20)
    void aServiceScalesUpAndDown() throws Throwable {
        // The pools of all services together must stay below PostgreSQL's 100 connections.
        Service second = new Services(site).quarkus("second", "-Dquarkus.datasource.jdbc.max-size=8");
        duringBacklog(200, () -> {
            second.start();
            try {
                site.metadata.await(
                        "SELECT members || phase FROM rowlock.v_groups WHERE group_id = 'once-letters'", "2Stable");
                payments.send(30);
            } finally {
                second.stop();
            }
        });
    }

    @Test
    @Order(21)
    void thePoolIsTooSmall() throws Throwable {
        services.get(0).stop();
        Service starved = new Services(site)
                .quarkus(
                        "starved",
                        "-Dquarkus.datasource.jdbc.max-size=2",
                        "-Dquarkus.datasource.jdbc.acquisition-timeout=200ms");
        duringBacklog(100, () -> {
            starved.start();
            try {
                await(
                        "a method gets no connection",
                        () -> assertThat(starved.output())
                                .containsPattern("(?i)Channel plain-(ignore|letters) .*acquisition timeout"));
            } finally {
                starved.stop();
            }
        });
    }

    @Test
    @Order(22)
    void aMigrationLocksATableForLongerThanTheTransactionTimeout() throws Exception {
        services.get(0).stop();
        Service impatient =
                new Services(site).quarkus("impatient", "-Dquarkus.transaction-manager.default-transaction-timeout=3s");
        impatient.start();
        try {
            payments.send(3);
            account();
            site.shop.own("UPDATE rowlock.inbox SET max_attempts = 20");
            try (Connection migration = site.shop.owner().connect();
                    Statement statement = migration.createStatement()) {
                statement.execute("BEGIN; LOCK public.booking");
                payments.send(10);
                statement.execute("SELECT pg_sleep(10); COMMIT");
            }
            // A plain channel with the strategy "fail" has stopped, and continues in the next process.
            await("the channels have retried", () -> {
                for (Subscriber each : impatient.subscribers) {
                    assertThat(each.rejectsInvalidPayments() ? payments.missing(each) : List.<Long>of())
                            .as(each.name())
                            .isEmpty();
                }
            });
        } finally {
            impatient.stop();
        }
    }

    @Test
    @Order(23)
    void aLoginIsRejectedDuringItsRotation() throws Throwable {
        duringBacklog(
                60,
                () -> OutboxDatabase.run(
                        site.shopServer.access(),
                        "ALTER ROLE shop_app PASSWORD 'next'",
                        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'shop_app'",
                        "SELECT pg_sleep(5)",
                        "ALTER ROLE shop_app PASSWORD 'app'"));
    }

    @Test
    @Order(24)
    void anOperatorReplaysRecords() throws Exception {
        Instant before = Instant.now();
        payments.send(10);
        account();
        services.get(0).stop();
        for (Subscriber each : services.get(0).subscribers) {
            if (List.of("plain-fail", "once-retry", "once-cluster").contains(each.name())) {
                each.database()
                        .own("DELETE FROM public.booking WHERE consumer = '" + each.name()
                                + "' AND payment > (SELECT max(payment) - 10 FROM public.booking)");
                site.rowlock("group reset-offsets " + each.name() + " --to " + before + " --yes")
                        .expectSuccess();
            }
        }
    }

    @Test
    @Order(25)
    void theNodesRestartInTurn() {
        for (RowlockProcess node : site.cluster.processes().nodes()) {
            payments.send(30);
            node.stop();
            payments.send(30);
            node.start();
            site.cluster.awaitInSync(Site.TOPIC);
        }
    }

    @Test
    @Order(26)
    void theClustersDatabaseRestarts() throws Throwable {
        duringBacklog(60, () -> {
            site.cluster.processes().postgres().stop();
            site.cluster.processes().postgres().startAgain();
        });
    }

    @Test
    @Order(27)
    void theDatabaseStaysDownDuringABacklog() throws Throwable {
        duringBacklog(150, () -> {
            site.shopServer.stop();
            try {
                Wait.await("the health data names the records")
                        .untilAsserted(() -> assertThat(services.get(0).health())
                                .containsPattern("once-letters\": \"[^\"]*is blocked at offset"));
            } finally {
                site.shopServer.startAgain();
            }
        });
    }

    @Test
    @Order(28)
    void aDiskFillsUp() throws IOException, SQLException {
        disk.fill();
        try {
            payments.send(30);
            account();
            await(
                    "the doctor names the disk",
                    () -> assertThat(site.rowlock("doctor").out()).startsWith("CRITICAL disk-full on node 1"));
            site.rowlock("topic create refunds").expectSuccess();
            Clients.fill(site.cluster, Clients.partitions("refunds", 1), 10);
        } finally {
            disk.empty();
        }
    }

    @Test
    @Order(29)
    void aNodeRestartsWithAWrongAddress() {
        RowlockProcess node = site.cluster.node(2);
        String advertised = "rowlock.listeners.client.advertised-port";
        node.stop();
        node.set(advertised, Integer.toString(FreePorts.take()));
        node.start();
        try {
            site.awaitProblems("wrong-address");
        } finally {
            node.stop();
            node.set(advertised, node.setting("rowlock.listeners.client.port"));
            node.start();
        }
        payments.send(30);
    }

    @Test
    @Order(30)
    void aToolPublishesAllTables() {
        site.metadata.own("CREATE PUBLICATION everything FOR ALL TABLES");
        Clients.done(site.admin
                .alterConsumerGroupOffsets(
                        "retired", Map.of(new TopicPartition(Site.TOPIC, 0), new OffsetAndMetadata(0)))
                .all());
        Clients.done(site.admin.deleteConsumerGroups(List.of("retired")).all());
        payments.send(30);
    }

    @Test
    @Order(31)
    void theScriptRepairsLostRightsDuringABacklog() throws Throwable {
        site.shop.own("GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA rowlock TO PUBLIC");
        site.awaitProblems("sql-rights");
        duringBacklog(60, () -> site.shop.own(InstallScript.text()));
    }

    @Test
    @Order(32)
    void theApplicationsTransactionsBecomeSerializable() throws IOException, SQLException {
        stopAll();
        site.shop.run("ALTER ROLE shop_app SET default_transaction_isolation = serializable");
        try {
            payments.send(100);
            startAll();
            account();
        } finally {
            stopAll();
            site.shop.run("ALTER ROLE shop_app RESET ALL");
        }
    }

    @Test
    @Order(33)
    void aPaymentKillsItsWorkers() throws Exception {
        List<Subscriber> workers = subscribers().stream()
                .filter(each -> each.name().startsWith("python-inbox"))
                .toList();
        long fatal = payments.nextNumber();
        site.shop.own("CREATE FUNCTION public.crash() RETURNS trigger LANGUAGE plpgsql"
                + " AS 'BEGIN PERFORM pg_terminate_backend(pg_backend_pid()); RETURN NEW; END'");
        for (String schema : List.of("worker", "released")) {
            site.shop.own("CREATE TRIGGER crash BEFORE UPDATE ON %s.account FOR EACH ROW WHEN (NEW.name = '%s')"
                            .formatted(schema, fatal)
                    + " EXECUTE FUNCTION public.crash()");
        }
        try {
            payments.sendTo(0, 30);
            await("only the fatal payment is left", () -> {
                for (Subscriber each : workers) {
                    assertThat(payments.missing(each)).as(each.name()).containsExactly(fatal);
                }
            });
        } finally {
            site.shop.own("DROP FUNCTION public.crash CASCADE");
        }
    }

    @Test
    @Order(34)
    void aNewLoginActsAsTheApplicationsRole() throws Exception {
        OutboxDatabase.run(
                site.shopServer.access(),
                "CREATE ROLE rotated LOGIN NOINHERIT PASSWORD 'app' IN ROLE shop_app",
                "ALTER ROLE rotated SET role = shop_app");
        services.get(0).stop();
        Service rotated = new Services(site).quarkus("rotated", "-Dquarkus.datasource.username=rotated");
        rotated.start();
        try {
            payments.send(30);
            account();
        } finally {
            rotated.stop();
        }
        OutboxDatabase.run(site.shopServer.access(), "DROP ROLE rotated");
        payments.send(30);
    }

    @Test
    @Order(35)
    void theDatabaseIsCopiedForStagingDuringABacklog() throws Exception {
        stopAll();
        payments.send(30);
        site.shop.await("SELECT min(records) FROM rowlock.v_inboxes", "30");
        OutboxDatabase staging = site.copyShop("staging");

        staging.own("SELECT rowlock.clear_copy()");

        assertThat(staging.query("SELECT count(*) FROM rowlock.inbox_record")).containsExactly("0");
        assertThat(staging.query("SELECT group_id FROM rowlock.v_positions")).isEmpty();
        staging.own("SELECT rowlock.open_inbox('billing', 'payments')");
    }

    /** Like a dump that is restored without its rights, the new database has another oid, and PUBLIC may call all functions. */
    @Test
    @Order(36)
    void theDatabaseMovesDuringABacklog() throws Exception {
        stopAll();
        site.shop.awaitEmpty();
        payments.send(30);
        site.copyShop("moved").own("GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA rowlock TO PUBLIC");
        OutboxDatabase.run(
                site.shopServer.access(), "DROP DATABASE shop WITH (FORCE)", "ALTER DATABASE moved RENAME TO shop");
        payments.send(30);

        site.awaitProblems("sql-rights");
        site.shop.own(InstallScript.text());
    }

    @Test
    @Order(40)
    void aNodeReplacesAnother() throws Throwable {
        site.cluster
                .processes()
                .addNode(TestServers.nodeOptions(), site.settings)
                .start();
        duringBacklog(100, () -> site.rowlock("cluster drain 3").expectSuccess());
        site.cluster.node(3).stop();
        site.rowlock("cluster unregister 3 --yes").expectSuccess();
        payments.send(30);
    }
}
