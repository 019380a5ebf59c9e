package io.rowlock.systemtest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code rowlock sql} on a node's embedded PostgreSQL. */
@ExtendWith(SharedBroker.class)
class SqlCommandTest {

    private final String table = Clients.uniqueName("t").replace('-', '_');
    private RowlockProcess node;

    @BeforeEach
    void findNode(ServerProcess server) {
        assumeTrue(server instanceof RowlockProcess, "Kafka has no database");
        node = (RowlockProcess) server;
    }

    @Test
    void aScriptCreatesItsTablesInPublicAndStopsAtTheFirstError() throws SQLException {
        CommandResult result = CommandResult.of(node.commandLine("sql", "--json"), """
                -- A comment; with a semicolon.
                CREATE TABLE %1$s (name text, amount numeric);
                INSERT INTO %1$s VALUES ('é;"', 1.50), ('', NULL);
                SELECT *, amount > 1 AS name FROM %1$s;
                SELECT node_id FROM v_leases;
                BEGIN; DELETE FROM %1$s;
                SELECT missing;
                COMMIT; DROP TABLE %1$s
                """.formatted(table));

        assertThat(result.out().lines())
                .containsExactly(
                        "[{\"name\":\"é;\\\"\",\"amount\":1.50,\"name_3\":true},{\"name\":\"\",\"amount\":null,\"name_3\":null}]",
                        "[{\"node_id\":1}]");
        assertThat(result.err())
                .contains(
                        "Changed 2 rows.",
                        "The statement in line 7 failed with SQLSTATE 42703.",
                        "\"missing\" does not exist")
                .doesNotContain("Location");
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(query("SELECT count(*) FROM public." + table)).isEqualTo("2");
    }

    @Test
    @LongTier
    void readsAFileAsUsersSaveIt(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(
                directory.resolve("a.sql"), "SELECT 'Zoë\r\n' AS who;\r\n\r\nSELECT 2 AS two", UTF_16);
        assertThat(node.run("sql", "-f", file.toString()).expectSuccess().out()).isEqualTo("WHO\nZoë\\n\nTWO\n2\n");

        Files.writeString(file, "SELECT 'Zoë';", ISO_8859_1);
        assertFails(2, "SQL must be UTF-8", "-f", file.toString());
        assertFails(2, "it does not exist", "-f", directory.resolve("b.sql").toString());
    }

    @Test
    @LongTier
    void namesTheCauseOfEachFailure() throws SQLException {
        assertFails(1, "rolled back: add COMMIT", "-- begins with a comment\nBEGIN; CREATE TABLE " + table + " ()");
        assertThat(query("SELECT to_regclass('public." + table + "')")).isNull();
        assertFails(1, "more than 100000 rows", "SELECT generate_series(0, 100000)");
        assertFails(1, "larger than 64 MiB", "SELECT repeat('x', 1000000) FROM generate_series(1, 70)");
        assertFails(2, "a command of psql", "-c", "\\dt");
        assertFails(2, "put the SQL in quotes", "SELECT", "1");
        assertFails(2, "Unknown option '--pasword'", "--pasword=secret");
    }

    @Test
    @LongTier
    void usesTheLoginOfAnExternalDatabase() {
        PostgresAccess admin = node.postgres();
        OutboxDatabase.run(admin, "CREATE ROLE " + table + " LOGIN PASSWORD 'it''s $HOME'");
        String url = "--quarkus.datasource.jdbc.url=" + admin.url();
        String user = "--quarkus.datasource.username=" + table;
        String password = "--quarkus.datasource.password=it's $HOME";

        assertFails(1, "permission denied for schema rowlock", url, user, password, "SELECT * FROM rowlock.v_users");
        assertFails(4, "password authentication failed", url, user, "--quarkus.datasource.password=wrong", "SELECT 1");
        String exports =
                node.run("sql", url, user, password, "--env").expectSuccess().out();
        assertThat(CommandResult.of(
                                List.of("sh"),
                                exports + "echo \"jdbc:postgresql://$PGHOST:$PGPORT/$PGDATABASE $PGPASSWORD\"")
                        .out())
                .isEqualTo(admin.url() + " it's $HOME\n");
    }

    @Test
    @LongTier
    void aSignalCancelsTheRunningStatement() throws Exception {
        String running = "SELECT count(*) FROM pg_stat_activity WHERE query LIKE 'CREATE TABLE " + table + " %'";
        Process command = new ProcessBuilder(
                        node.commandLine("sql", "CREATE TABLE " + table + " AS SELECT pg_sleep(3600)::text"))
                .start();
        try {
            Wait.until("the statement runs", () -> query(running).equals("1"));
            command.destroy();
            Wait.until("the statement has ended", () -> query(running).equals("0"));
        } finally {
            command.destroyForcibly();
        }
    }

    private void assertFails(int exitCode, String message, String... arguments) {
        List<String> line = node.commandLine("sql");
        line.addAll(List.of(arguments));
        CommandResult result = CommandResult.of(line, "");
        assertThat(result.err()).contains(message).doesNotContain("\tat ", "secret");
        assertThat(result.exitCode()).as("%s", result).isEqualTo(exitCode);
    }

    private String query(String sql) throws SQLException {
        return new OutboxDatabase(node.postgres(), node.postgres()).query(sql).get(0);
    }
}
