package io.rowlock.bench.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.measure.CpuTime;
import io.rowlock.bench.report.Spread;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.sql.JdbcOutboxSource;
import io.rowlock.sql.SourceSettings;
import io.rowlock.systemtest.process.PostgresAccess;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Measures how late scheduled records arrive while many others are pending, and what an idle relay costs. */
public final class ScheduleBenchmark {

    public static final String USAGE = """
            schedule [--pending 10000000] [--rate 5000] [--seconds 20] [--calls 5000] [--partitions 6]
                measures the delay of scheduled records, and the cost of an idle relay
            """;

    private static final Map<String, Double> DEFAULTS =
            Map.of("--pending", 1e7, "--rate", 5_000.0, "--seconds", 20.0, "--calls", 5_000.0, "--partitions", 6.0);

    private static final int WARM_UP_SECONDS = 5;
    private static final Duration SILENCE_MAX = Duration.ofMinutes(1);

    /** The pending rows are inserted directly, because calling the function for each would take minutes. */
    private static final String FILL = """
            INSERT INTO rowlock.scheduled (id, due, size, role_name, topic, value)
            SELECT 'pending-' || lpad(i::text, 9, '0'), now() + interval '1 day' + i * interval '1 ms', 16, session_user, '%s', '0123456789abcdef'
            FROM generate_series(1, %s) AS i""";

    /** Each value starts with its due time in milliseconds. */
    private static final String SCHEDULE = """
            SELECT count(rowlock.schedule(md5(i::text), to_timestamp(due / 1000.0), '%s', %s, %s))
            FROM generate_series(0, %s - 1) AS i, LATERAL (SELECT %s + i * 1000::bigint / %s AS due) AS d""";

    private ScheduleBenchmark() {}

    public static void run(String... arguments) throws IOException {
        NumberOptions options = NumberOptions.parse(DEFAULTS, arguments);
        try (Testbed testbed = new Testbed(options.integer("--partitions"))) {
            Pipeline pipeline = testbed.rowlock();
            Pipeline.execute(pipeline.database(), FILL.formatted(Pipeline.TOPIC, options.integer("--pending")));
            Pipeline.execute(pipeline.database(), "VACUUM ANALYZE rowlock.scheduled");
            Pipeline.execute(pipeline.database(), "CHECKPOINT");
            System.out.println("| measure | value |");
            System.out.println("| --- | --- |");
            print("pending records", options.integer("--pending"));
            print("idle relay's call, in microseconds of PostgreSQL's CPU time", idleMicros(pipeline, true, options));
            print("the same without the poll", idleMicros(pipeline, false, options));
            deliver(pipeline, options.integer("--rate"), options.integer("--seconds"));
        } catch (SQLException e) {
            throw new IllegalStateException("A SQL statement failed", e);
        }
    }

    /** An idle relay makes one call per second: a poll. This repeats that call, or a read for comparison, without a pause. */
    private static double idleMicros(Pipeline pipeline, boolean polls, NumberOptions options) throws SQLException {
        PostgresAccess database = pipeline.database();
        OutboxSource source = JdbcOutboxSource.of(new SourceSettings(
                "bench",
                database.url() + "?ApplicationName=idle-" + polls,
                database.user(),
                database.password(),
                null));
        try {
            source.backlog().toCompletableFuture().join();
            long backend = Pipeline.numbers(
                            database, "SELECT pid FROM pg_stat_activity WHERE application_name = 'idle-" + polls + "'")
                    .get(0);
            double before = CpuTime.ofProcess(backend);
            int calls = options.integer("--calls");
            for (int i = 0; i < calls; i++) {
                (polls ? source.poll(3_000, 512 << 10) : source.read(List.of(), 5_000, 768 << 10))
                        .toCompletableFuture()
                        .join();
            }
            return (CpuTime.ofProcess(backend) - before) * 1e6 / calls;
        } finally {
            source.close();
        }
    }

    private static void deliver(Pipeline pipeline, int rate, int seconds) throws SQLException {
        int count = rate * (seconds + WARM_UP_SECONDS);
        long[] delays = new long[count];
        // The lead allows 100 microseconds for each call.
        long first = System.currentTimeMillis() + 2_000 + count / 10;
        long last = first;
        try (Consumer<byte[], byte[]> consumer = pipeline.consumer(Pipeline.TOPIC)) {
            Pipeline.execute(
                    pipeline.database(),
                    SCHEDULE.formatted(Pipeline.TOPIC, Pipeline.key("i"), Pipeline.value("due"), count, first, rate));
            for (int received = 0; received < count; ) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(1))) {
                    last = System.currentTimeMillis();
                    delays[received++] = last - Long.parseLong(new String(record.value(), UTF_8).strip());
                }
                if (System.currentTimeMillis() - last > SILENCE_MAX.toMillis()) {
                    throw new IllegalStateException("Only " + received + " of " + count + " records arrived");
                }
            }
        }
        long[] measured = Arrays.stream(delays)
                .skip((long) rate * WARM_UP_SECONDS)
                .sorted()
                .toArray();
        print("delivered records/s", count * 1000.0 / (last - first));
        print("smallest delay in ms", measured[0]);
        print("median delay in ms", measured[measured.length / 2]);
        print("p99 delay in ms", measured[(int) (measured.length * 0.99)]);
    }

    private static void print(String measure, Number value) {
        System.out.println("| " + measure + " | " + Spread.number(value.doubleValue()) + " |");
    }
}
