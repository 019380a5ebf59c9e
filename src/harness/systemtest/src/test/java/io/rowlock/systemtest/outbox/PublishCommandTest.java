package io.rowlock.systemtest.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Runs {@code rowlock publish} against a node. The attached database has a server of its own, so that it can restart. */
@SafetyTier
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class PublishCommandTest {
    private static final int ROWS = 30_000;

    private PostgresServer postgres;
    private OutboxDatabase shop;
    private RowlockProcess node;

    @BeforeAll
    void start() {
        postgres = PostgresServer.start(TestServers.freshHome("publish-postgres"));
        shop = OutboxDatabase.create(postgres.access(), "shop");
        node = TestServers.node(
                "publish",
                Map.of(
                        "rowlock.outbox.sources.shop.url", shop.owner().url(),
                        "rowlock.outbox.sources.shop.username", shop.owner().user(),
                        "rowlock.outbox.sources.shop.password", shop.owner().password()));
        node.start();
    }

    @AfterAll
    void stop() {
        try (PostgresServer server = postgres) {
            node.close();
        }
    }

    @Test
    void theTopicEqualsTheTableAfterAKillAndARestartUnderWrites() throws SQLException {
        shop.own(
                "CREATE TABLE item (id integer PRIMARY KEY, v integer)",
                "INSERT INTO item SELECT i * 2, 0 FROM generate_series(1, " + ROWS + ") AS i");
        List<String> command = command("item --topic items --database shop");
        // The locked row keeps each of the first two runs inside the copy. The writers leave it alone.
        try (Connection holder = shop.owner().connect()) {
            holder.setAutoCommit(false);
            InboxFixture.first(holder, "SELECT id FROM item WHERE id = " + ROWS + " FOR UPDATE");
            whileWriting(() -> {
                try (RunningCommand killed = RunningCommand.start(command)) {
                    shop.await("SELECT copied_rows > 10000 FROM rowlock.v_publications WHERE topic = 'items'", "t");
                    awaitLine(killed, "The copy waits for a transaction");
                    killed.kill();
                }
            });
            try (RunningCommand interrupted = RunningCommand.start(command)) {
                awaitLine(interrupted, "Copied ");
                postgres.stop();
                awaitLine(interrupted, "Run the command again");
            }
        }
        postgres.startAgain();
        assertThat(shop.query("SELECT state FROM rowlock.v_publications WHERE topic = 'items' AND copied_rows > 10000"))
                .containsExactly("copying");

        whileWriting(
                () -> assertThat(CommandResult.of(command, "").expectSuccess().out())
                        .startsWith("Published item to the topic items"));

        shop.awaitEmpty();
        assertThat(latest("items"))
                .isEqualTo(
                        shop.query("SELECT id || '=' || to_json(item) FROM item ORDER BY (id || '=') COLLATE \"C\""));
        assertThat(Long.parseLong(shop.query("SELECT copied_rows FROM rowlock.v_publications WHERE topic = 'items'")
                        .get(0)))
                .as("no run has started from the beginning")
                .isLessThan(ROWS * 5L / 4);
    }

    private static void awaitLine(RunningCommand command, String text) {
        Wait.await(text).untilAsserted(() -> assertThat(command.errLines()).anyMatch(line -> line.contains(text)));
    }

    /** Each transaction changes rows in random order, so it would deadlock with a copy that waits while it holds rows. */
    private void whileWriting(Runnable action) {
        AtomicBoolean isOver = new AtomicBoolean();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            Random random = new Random(1);
            try (Connection connection = shop.owner().connect();
                    Statement statement = connection.createStatement()) {
                while (!isOver.get()) {
                    statement.execute("""
                            UPDATE item SET v = v + 1 WHERE id = %d;
                            DELETE FROM item WHERE id = %d;
                            INSERT INTO item VALUES (%d, 0) ON CONFLICT DO NOTHING;
                            UPDATE item SET id = %4$d WHERE id = %5$d AND NOT EXISTS (SELECT FROM item WHERE id = %4$d);
                            SELECT pg_sleep(0.01)""".formatted(random.ints(0, 2 * ROWS)
                            .filter(id -> id != ROWS)
                            .limit(5)
                            .boxed()
                            .toArray()));
                }
            } catch (SQLException e) {
                throw new AssertionError(e);
            }
        });
        try {
            action.run();
        } finally {
            isOver.set(true);
        }
        Wait.result(writer);
    }

    @Test
    void theCommandRejectsATopicThatWouldDifferFromTheTable() {
        shop.own(
                "CREATE TABLE keyless (id integer)",
                "CREATE TABLE small (id integer PRIMARY KEY, v text)",
                "INSERT INTO small VALUES (1, repeat('x', 2000))");
        assertFails(1, "has no primary key", "keyless --topic keyless --database shop");
        try (Admin admin = Clients.admin(node)) {
            assertThat(Clients.get(admin.listTopics().names())).doesNotContain("keyless");
        }
        assertFails(2, "has no database shpo, only cluster, shop", "small --topic t --database shpo");
        assertFails(
                1,
                "cleanup.policy=compact",
                "small --database shop --topic " + Clients.topic(node, "expiring", 1, Map.of()));

        String used = Clients.topic(node, "used", 1, Map.of("cleanup.policy", "compact", "max.message.bytes", "1000"));
        shop.run("SELECT rowlock.produce('" + used + "', 'stale', 'v')");
        shop.awaitEmpty();
        assertFails(1, "pass --keep-records", "small --database shop --topic " + used);
        assertFails(1, "TOO_LARGE", "small --database shop --keep-records --timeout 3s --topic " + used);
    }

    @Test
    void anApplicationsOwnLoginPublishesListsAndStops() throws SQLException {
        shop.own("GRANT CREATE ON SCHEMA public TO shop_app");
        shop.run(
                "CREATE TABLE person (id integer PRIMARY KEY, name text, secret text)",
                "INSERT INTO person VALUES (1, 'Ada', 's')");
        String publish = "person --topic people --database shop";
        assertFails(4, "Log in as role \"shop_app\". The option --username", publish);
        run(publish + " --username shop_app --columns id,name").expectSuccess();
        assertThat(run("--list --database shop").expectSuccess().out())
                .containsPattern("public.person +people +id, ?name +shop_app +copied +1");

        try (Admin admin = Clients.admin(node)) {
            Clients.done(admin.deleteTopics(List.of("people")).all());
        }
        run(publish + " --username shop_app").expectSuccess();
        assertThat(latest("people")).containsExactly("1={\"id\":1,\"name\":\"Ada\"}");

        run("person --stop --database shop --username shop_app").expectSuccess();
        shop.run("TRUNCATE person");
        assertThat(shop.query("SELECT topic FROM rowlock.v_publications")).doesNotContain("people");
    }

    @Test
    void theCommandDeletesTheKeysThatHaveLeftWithoutATombstone() throws SQLException {
        shop.own("""
                CREATE TABLE visit (id integer PRIMARY KEY) PARTITION BY LIST (id);
                CREATE TABLE visit_old PARTITION OF visit FOR VALUES IN (1);
                CREATE TABLE visit_new PARTITION OF visit DEFAULT;
                INSERT INTO visit VALUES (1), (2), (3);
                SELECT rowlock.publish('visit', 'visits');
                ALTER TABLE visit DETACH PARTITION visit_old;
                SELECT rowlock.publish('visit', 'visits')""");
        String problem = "SELECT problem IS NOT NULL FROM rowlock.v_publications WHERE topic = 'visits'";
        assertThat(shop.query(problem)).containsExactly("t");

        run("visit --topic visits --database shop").expectSuccess();

        assertThat(latest("visits")).containsExactly("2={\"id\":2}", "3={\"id\":3}");
        assertThat(shop.query(problem)).containsExactly("f");

        shop.own("SELECT rowlock.produce('visits', 'stray', 'v')");
        run("visit --topic visits --database shop --copy-again").expectSuccess();
        assertThat(latest("visits")).hasSize(2);
    }

    private void assertFails(int exitCode, String message, String arguments) {
        CommandResult result = run(arguments);
        assertThat(result.err()).contains(message);
        assertThat(result.exitCode()).isEqualTo(exitCode);
    }

    private CommandResult run(String arguments) {
        return CommandResult.of(command(arguments), "");
    }

    private List<String> command(String arguments) {
        List<String> command = new ArrayList<>(
                List.of("env", "PGPASSWORD=" + shop.application().password()));
        command.addAll(node.commandLine(("publish -b " + node.bootstrap() + " " + arguments).split(" ")));
        return command;
    }

    /** The records that compaction would leave, in order. */
    private List<String> latest(String topic) {
        Map<String, String> rows = new HashMap<>();
        Clients.readAll(node, Clients.partitions(topic, 1), Map.of())
                .forEach(record -> rows.compute(
                        new String(record.key(), UTF_8),
                        (key, before) ->
                                record.value() == null ? null : key + "=" + new String(record.value(), UTF_8)));
        return rows.values().stream().sorted().toList();
    }
}
