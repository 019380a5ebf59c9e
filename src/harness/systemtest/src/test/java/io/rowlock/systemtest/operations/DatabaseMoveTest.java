package io.rowlock.systemtest.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.postgres.MoveMark;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests {@code rowlock sql --move-to}, and what a killed {@code --dump} leaves. */
@SafetyTier
class DatabaseMoveTest {
    private static final String APPLICATION = """
            CREATE ROLE shop_app LOGIN PASSWORD 'secret';
            SELECT rowlock.grant_access('shop_app');
            CREATE SCHEMA "the shop" AUTHORIZATION shop_app;
            SET ROLE shop_app;
            SET search_path = "the shop";
            CREATE TYPE mood AS ENUM ('ok', 'it''s bad');
            CREATE DOMAIN positive AS int DEFAULT 1 CHECK (VALUE > 0);
            CREATE TABLE account (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, name text UNIQUE, m mood, n positive,
                twice int GENERATED ALWAYS AS (n * 2) STORED);
            CREATE TABLE event (day date, account bigint REFERENCES account, number serial) PARTITION BY RANGE (day);
            CREATE TABLE event_1 PARTITION OF event FOR VALUES FROM ('2020-01-01') TO ('2030-01-01');
            CREATE INDEX ON event (account);
            CREATE FUNCTION emit() RETURNS trigger LANGUAGE plpgsql AS
                $$ BEGIN PERFORM rowlock.produce('events', NULL, NEW.number::text); RETURN NULL; END $$;
            CREATE TRIGGER emit AFTER INSERT ON event FOR EACH ROW EXECUTE FUNCTION emit();
            CREATE VIEW names AS SELECT id, name FROM account GROUP BY id;
            CREATE FUNCTION all_names() RETURNS SETOF names LANGUAGE sql AS 'TABLE "the shop".names';
            INSERT INTO account (name, m) VALUES (E'ada\\t€', 'ok');
            SELECT rowlock.publish('account', 'accounts', '{id}');
            INSERT INTO event VALUES ('2025-01-01', 1)""";

    private final Path home = TestServers.freshHome("database-move");
    private final RowlockProcess node = TestServers.node(home.resolve("node"), Map.of());

    @RegisterExtension
    final OutputOnFailure output = new OutputOnFailure(node);

    @Test
    void theNodeAndItsApplicationContinueOnTheServer() throws IOException, SQLException {
        try (node;
                PostgresServer server = PostgresServer.start(home.resolve("server"))) {
            PostgresAccess target = OutboxDatabase.createEmpty(server.access(), "cluster");
            node.start();
            OutboxDatabase.run(node.postgres(), APPLICATION);
            assertThat(move(target).err()).contains("Stop it");
            node.stop();
            aKilledDumpLeavesNothing();

            OutboxDatabase.run(target, "CREATE TABLE theirs ()");
            assertThat(move(target).err()).contains("not empty: it has table public.theirs");
            OutboxDatabase.run(target, "DROP TABLE theirs");
            assertThat(move(target).err())
                    .contains("CREATE ROLE shop_app LOGIN PASSWORD '...';", "GRANT shop_app TO cluster;")
                    .doesNotContain("SCRAM");
            assertThat(MoveMark.read(node.dataDirectory())).isNull();
            OutboxDatabase.run(server.access(), "ALTER ROLE cluster CREATEROLE");

            // These are the states after an interruption just before the server's commit, and just after it.
            for (int i = 0; i < 2; i++) {
                new MoveMark(target.url(), false).write(node.dataDirectory());
                assertThatThrownBy(() -> EmbeddedPostgres.launch(node.dataDirectory()))
                        .hasMessageContaining("was interrupted");
                move(target).expectSuccess();
            }
            assertThat(move(OutboxDatabase.createEmpty(server.access(), "second"))
                            .err())
                    .contains("has moved to " + target.url());
            node.launch();
            assertThat(node.awaitExit(Duration.ofMinutes(2))).isEqualTo(4);
            assertThat(node.output()).contains("has moved to " + target.url());

            target.nodeSettings().forEach(node::set);
            node.start();
            assertContinues(new OutboxDatabase(target, new PostgresAccess(target.url(), "shop_app", "secret")));
            node.stop();
        }
    }

    private void assertContinues(OutboxDatabase database) throws SQLException {
        database.run(
                "SET search_path = \"the shop\"",
                "INSERT INTO account (name, n) VALUES ('bob', 2)",
                "INSERT INTO event VALUES ('2025-01-02', 2)");
        assertThat(database.query("SELECT a::text FROM \"the shop\".account AS a ORDER BY id"))
                .containsExactly("(1,\"ada\t€\",ok,1,2)", "(2,bob,,2,4)");
        assertThat(database.query("SELECT count(*) FROM \"the shop\".all_names()"))
                .containsExactly("2");
        assertThatThrownBy(() -> database.run("INSERT INTO \"the shop\".event VALUES ('2025-01-02', 3)"))
                .hasMessageStartingWith("23503");
        assertThatThrownBy(() -> database.run("SELECT rowlock.outbox_claim('c', 1, 1, 1)"))
                .hasMessageStartingWith("42501");
        database.awaitEmpty();
        assertThat(node.run("consume", "events", "--exit", "-b", node.bootstrap())
                        .out()
                        .lines())
                .containsExactlyInAnyOrder("1", "2");
        assertThat(node.run("consume", "accounts", "--exit", "-b", node.bootstrap())
                        .out()
                        .lines())
                .containsExactly("{\"id\":1}", "{\"id\":2}");
    }

    private void aKilledDumpLeavesNothing() throws IOException {
        Path program = Files.createDirectory(home.resolve("programs")).resolve("pg_dump");
        Files.writeString(program, "#!/bin/sh\necho credentials; kill -9 $PPID\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        Path dumps = Files.createDirectory(home.resolve("dumps"));

        CommandResult killed = sql(
                "PATH=" + program.getParent() + ":" + System.getenv("PATH"),
                "--dump",
                dumps.resolve("rowlock.dump").toString());

        assertThat(killed.exitCode()).isEqualTo(137);
        Wait.await("the file is gone, and PostgreSQL has stopped").untilAsserted(() -> {
            assertThat(dumps).isEmptyDirectory();
            assertThat(node.dataDirectory().resolve("postgresql/data/postmaster.pid"))
                    .doesNotExist();
        });
    }

    private CommandResult move(PostgresAccess target) {
        return sql("PGPASSWORD=" + target.password(), "--move-to", target.url(), "--username", target.user());
    }

    private CommandResult sql(String variable, String... arguments) {
        List<String> command = new ArrayList<>(List.of("env", variable));
        command.addAll(node.commandLine("sql"));
        command.addAll(List.of(arguments));
        return CommandResult.of(command, "");
    }
}
