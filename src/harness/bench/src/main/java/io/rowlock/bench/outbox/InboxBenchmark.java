package io.rowlock.bench.outbox;

import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.report.Spread;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Measures how fast SQL workers empty an inbox of one partition. */
public final class InboxBenchmark {

    public static final String USAGE = """
            inbox [--runs 3] [--seconds 20] [--keys 1000] [--workers 32] [--work-ms 20] [--stuck-records 0]
                measures rowlock.take with and without work, with failing keys, and under an open snapshot.
                With --stuck-records, it compares with one held key that has so many records instead
            """;

    private static final Map<String, Double> DEFAULTS = Map.of(
            "--runs",
            3.0,
            "--seconds",
            20.0,
            "--keys",
            1000.0,
            "--workers",
            32.0,
            "--work-ms",
            20.0,
            "--stuck-records",
            0.0);

    /** An inbox holds no more, and the workers here take fewer in a second. */
    private static final int RECORDS_PER_SECOND_MAX = 10_000;

    private record Case(int workers, int workMillis, boolean hasFailingKeys, boolean hasSnapshot, int stuckRecords) {}

    private InboxBenchmark() {}

    public static void run(String... arguments) throws IOException {
        NumberOptions options = NumberOptions.parse(DEFAULTS, arguments);
        int workers = options.integer("--workers");
        int seconds = options.integer("--seconds");
        int stuck = options.integer("--stuck-records");
        List<Case> cases = new ArrayList<>(List.of(new Case(1, options.integer("--work-ms"), false, false, 0)));
        for (int work : List.of(options.integer("--work-ms"), 0)) {
            cases.add(new Case(workers, work, false, false, 0));
            cases.addAll(
                    stuck > 0
                            ? List.of(new Case(workers, work, false, false, stuck))
                            : List.of(
                                    new Case(workers, work, true, false, 0), new Case(workers, work, false, true, 0)));
        }
        try (Testbed testbed = new Testbed(1)) {
            Pipeline pipeline = testbed.rowlock();
            TableBenchmark.fill(pipeline, (seconds + 2) * RECORDS_PER_SECOND_MAX, options.integer("--keys"));
            measure(pipeline.database(), new Case(workers, 0, false, false, 0), seconds);
            System.out.println(
                    "| workers | work (ms) | 1 key in 100 fails | open snapshot | stuck records | records/s |");
            System.out.println("| --- | --- | --- | --- | --- | --- |");
            for (Case each : cases) {
                List<Double> rates = new ArrayList<>();
                for (int run = 0; run < options.integer("--runs"); run++) {
                    rates.add(measure(pipeline.database(), each, seconds));
                }
                System.out.printf(
                        "| %s | %s | %s | %s | %s | %s |%n",
                        each.workers(),
                        each.workMillis(),
                        each.hasFailingKeys(),
                        each.hasSnapshot(),
                        each.stuckRecords(),
                        Spread.of(rates, rate -> rate));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The measurement was interrupted", e);
        } catch (SQLException | ExecutionException e) {
            throw new IllegalStateException("The measurement failed", e);
        }
    }

    private static double measure(PostgresAccess database, Case test, int seconds)
            throws SQLException, InterruptedException, ExecutionException {
        Pipeline.execute(database, "SELECT rowlock.open_inbox('bench', '" + Pipeline.TOPIC + "')");
        Wait.until(
                "the inbox is full",
                () -> Pipeline.numbers(database, "SELECT records FROM rowlock.v_inboxes")
                                .get(0)
                        >= RECORDS_PER_SECOND_MAX);
        addHeldKey(database, test.stuckRecords());
        ExecutorService threads = Executors.newFixedThreadPool(test.workers());
        Map<String, Long> offsets = new ConcurrentHashMap<>();
        long committed = 0;
        try (Connection report = database.connect();
                Statement statement = report.createStatement()) {
            if (test.hasSnapshot()) {
                statement.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
            }
            // The workers connect during the first second.
            long start = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
            Callable<Long> worker =
                    () -> work(database, test, offsets, start, start + TimeUnit.SECONDS.toNanos(seconds));
            for (Future<Long> result : threads.invokeAll(Collections.nCopies(test.workers(), worker))) {
                committed += result.get();
            }
        } finally {
            threads.shutdownNow();
        }
        Pipeline.execute(database, "SELECT rowlock.drop_inbox('bench')");
        Pipeline.execute(database, "VACUUM rowlock.inbox_record");
        return (double) committed / seconds;
    }

    /** Writes the records as a node does, so that all cases can read the same topic. */
    private static void addHeldKey(PostgresAccess database, int records) throws SQLException {
        for (int added = 0; added < records; added += RECORDS_PER_SECOND_MAX) {
            Pipeline.execute(database, """
    SELECT rowlock.sink_store_inbox(sink, '{}', ARRAY(
        SELECT ROW(0, n, 'stuck', repeat('x', 100), NULL, 0, NULL, NULL, NULL, NULL, false)::rowlock.sink_record FROM generate_series(1, %s) AS n))
    FROM rowlock.sink;
    UPDATE rowlock.inbox_record SET due = 'infinity', last_error = 'held'
    WHERE sink_id = (SELECT id FROM rowlock.sink) AND due < 'infinity' AND key = 'stuck' AND after_id IS NULL;
    SELECT rowlock.inbox_status(id) FROM rowlock.sink""".formatted(Math.min(RECORDS_PER_SECOND_MAX, records - added)));
        }
    }

    /** Returns the number of its commits between the two times. */
    private static long work(PostgresAccess database, Case test, Map<String, Long> offsets, long start, long end)
            throws SQLException, InterruptedException {
        long committed = 0;
        try (Connection connection = database.connect();
                PreparedStatement take = connection.prepareStatement(
                        "SELECT id, convert_from(key, 'UTF8'), record_offset, value FROM rowlock.take('bench')");
                PreparedStatement retry = connection.prepareStatement("SELECT rowlock.retry(?)")) {
            connection.setAutoCommit(false);
            while (System.nanoTime() < end) {
                try (ResultSet row = take.executeQuery()) {
                    if (!row.next()) {
                        connection.commit();
                        Thread.sleep(20);
                        continue;
                    }
                    TimeUnit.MILLISECONDS.sleep(test.workMillis());
                    if (test.hasFailingKeys() && row.getString(2).endsWith("42")) {
                        retry.setLong(1, row.getLong(1));
                        connection.rollback();
                        retry.execute();
                    } else if (Objects.requireNonNullElse(offsets.put(row.getString(2), row.getLong(3)), -1L)
                            >= row.getLong(3)) {
                        throw new IllegalStateException("Offset " + row.getLong(3) + " is repeated or out of order");
                    } else if (System.nanoTime() >= start) {
                        committed++;
                    }
                }
                connection.commit();
            }
        }
        return committed;
    }
}
