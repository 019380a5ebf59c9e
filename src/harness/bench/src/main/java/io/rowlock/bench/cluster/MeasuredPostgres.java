package io.rowlock.bench.cluster;

import io.rowlock.bench.measure.CpuTime;
import io.rowlock.systemtest.process.InstalledPostgres;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.port.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;

/** A PostgreSQL with default settings, except for {@code max_connections} and {@code pg_stat_statements}. */
final class MeasuredPostgres implements AutoCloseable {

    /** The server's work during one phase. */
    record Usage(double seconds, double cpuSeconds, long statements, long rows) {

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%.2f s of CPU time, %,d statements and %,d rows in %.1f s",
                    cpuSeconds,
                    statements,
                    rows,
                    seconds);
        }
    }

    private final InstalledPostgres programs;
    private final Path data;
    private final ProcessHandle postmaster;
    private final PostgresAccess access;
    private final Connection connection;

    private long phaseBeganNanos;
    private double phaseBeganCpuSeconds;

    /** @param connections the most that the nodes may open */
    MeasuredPostgres(Path home, int connections) throws IOException, SQLException {
        int port = FreePorts.take();
        programs = new InstalledPostgres(home);
        data = home.resolve("data");
        programs.initialize(data);
        programs.start(
                data, port, "max_connections=" + (connections + 1), "shared_preload_libraries=pg_stat_statements");
        postmaster = ProcessHandle.of(Long.parseLong(
                        Files.readAllLines(data.resolve("postmaster.pid")).get(0)))
                .orElseThrow();
        access = new PostgresAccess(
                "jdbc:postgresql://127.0.0.1:" + port + "/postgres", InstalledPostgres.USER, "unused");
        connection = access.connect();
        execute("CREATE EXTENSION pg_stat_statements SCHEMA public");
    }

    PostgresAccess access() {
        return access;
    }

    void beginPhase() throws SQLException {
        execute("SELECT public.pg_stat_statements_reset()");
        phaseBeganCpuSeconds = CpuTime.ofTree(postmaster);
        phaseBeganNanos = System.nanoTime();
    }

    /** The usage since {@link #beginPhase}. */
    Usage endPhase() throws SQLException {
        return new Usage(
                (System.nanoTime() - phaseBeganNanos) / 1e9,
                CpuTime.ofTree(postmaster) - phaseBeganCpuSeconds,
                number("SELECT sum(calls) FROM public.pg_stat_statements"),
                number("SELECT sum(rows) FROM public.pg_stat_statements"));
    }

    long connections() throws SQLException {
        return number("SELECT count(*) FROM pg_stat_activity WHERE application_name LIKE 'rowlock%'");
    }

    long number(String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getLong(1);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
        programs.abort(data);
        ServerProcess.deleteTree(data);
    }
}
