package io.rowlock.systemtest.operations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.SharedBroker;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @Test
    void readsTimesAsPsqlDoes() throws SQLException {
        PostgresAccess admin = node.postgres();
        OutboxDatabase.run(admin, "CREATE ROLE " + table + " LOGIN PASSWORD 'secret'");
        String noon = "SELECT '01/02/2027 12:00'::timestamptz AT TIME ZONE 'UTC'";

        assertThat(asRole("TZ=America/Lima", "SELECT 'zone=' || current_setting('TimeZone')")
                        .expectSuccess()
                        .out())
                .contains("zone=" + query("SHOW log_timezone"));

        OutboxDatabase.run(
                admin,
                "ALTER ROLE %1$s SET timezone = 'Asia/Tokyo'; ALTER ROLE %1$s SET datestyle = 'German'"
                        .formatted(table));
        assertThat(asRole("TZ=America/Lima", noon).expectSuccess().out()).contains("2027-02-01 03:00:00");
        assertThat(asRole("PGTZ=Europe/Berlin", noon).expectSuccess().out()).contains("2027-02-01 11:00:00");
        assertThat(asRole("PGTZ=Nowhere", noon).err()).contains("PGTZ is 'Nowhere'");
    }

    private CommandResult asRole(String variable, String sql) {
        List<String> line = new ArrayList<>(List.of("env", variable));
        line.addAll(node.commandLine(
                "sql",
                "--quarkus.datasource.jdbc.url=" + node.postgres().url(),
                "--quarkus.datasource.username=" + table,
                "--quarkus.datasource.password=secret"));
        return CommandResult.of(line, sql);
    }

    @ParameterizedTest
    @LongTier
    @CsvSource({"100000, 1, 600, false", "100000, 1, 600, true", "100000, 100, 6, false", "1, 1, 60000000, true"})
    void aResultWithinTheLimitsFitsASmallHeap(int rows, int columns, int bytes, boolean json) {
        String values =
                String.join(",", Collections.nCopies(columns, "chr(322) || repeat('x', " + (bytes - 2) + ") AS v"));
        List<String> command = node.commandLine("sql", "--json=" + json);
        command.removeIf(word -> word.matches("-Xm[sx].*"));
        command.add(1, "-Xmx256m");
        command.addAll(0, List.of("sh", "-c", "\"$@\" | tr -cd x | wc -c", "sh"));

        CommandResult result = CommandResult.of(command, "SELECT " + values + " FROM generate_series(1, " + rows + ")");

        assertThat(result.out().strip()).as(result.err()).isEqualTo(Integer.toString(rows * columns * (bytes - 2)));
    }

    @Test
    void aQueryCommitsAllItsRowsOrNone() throws SQLException {
        CommandResult result = CommandResult.of(node.commandLine("sql"), """
                CREATE TABLE %1$s (n integer);
                CREATE FUNCTION pg_temp.put(n integer) RETURNS void LANGUAGE sql AS 'INSERT INTO %1$s VALUES (1 / (3000 - n))';
                SELECT pg_temp.put(generate_series(1, 2500));
                VACUUM %1$s;
                BEGIN; SELECT pg_temp.put(generate_series(1, 2500)); ROLLBACK;
                SELECT pg_temp.put(generate_series(1, 3000));
                """.formatted(table));

        assertThat(result.err()).contains("line 6", "division by zero");
        assertThat(query("SELECT count(*) FROM public." + table)).isEqualTo("2500");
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
