package io.rowlock.bench.queue;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.comparison.SideBySide;
import io.rowlock.bench.measure.CpuUsage;
import io.rowlock.bench.report.Spread;
import io.rowlock.systemtest.process.PostgresAccess;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Measures a queue with many workers, and the rebalance of a large group, on brokers at their defaults. */
public final class QueueBenchmark {
    public static final String USAGE = """
            queues [rowlock|kafka]   measures a share group and a large consumer group, on both brokers or on one
              --workers n     share consumers on one partition (default 16)
              --records n     records of 100 B in each of their runs (default 200000)
              --members n     members of the consumer group (default 1000)
              --partitions n  partitions that they share (default 10000)
            """;

    private static final String TOPIC = "wide";
    private static final int QUEUE_RUNS = 5;
    private static final int GROUP_RUNS = 3;

    /** Also gives every worker the time to receive its assignment. */
    private static final Duration QUEUE_WARM_UP = Duration.ofSeconds(20);

    /** An idle PostgreSQL backend reports its statistics up to 10 s late. */
    private static final Duration STATISTICS_DELAY = Duration.ofSeconds(11);

    private static final Duration WINDOW = Duration.ofSeconds(10);

    private final List<BenchTarget> targets = new ArrayList<>();
    private final NumberOptions options;

    private QueueBenchmark(NumberOptions options) {
        this.options = options;
    }

    /** @param arguments see {@link #USAGE} */
    public static void run(String... arguments) throws IOException {
        boolean one = arguments.length > 0 && List.of("rowlock", "kafka").contains(arguments[0]);
        NumberOptions options = NumberOptions.parse(
                Map.of("--workers", 16.0, "--records", 200_000.0, "--members", 1_000.0, "--partitions", 10_000.0),
                Arrays.copyOfRange(arguments, one ? 1 : 0, arguments.length));
        if (options.integer("--members") > options.integer("--partitions")) {
            throw new UsageException("--members exceeds --partitions, but each member needs a partition");
        }
        try (BenchTarget rowlock =
                        one && arguments[0].equals("kafka") ? null : BenchTarget.rowlock("queues", Map.of());
                BenchTarget kafka = one && arguments[0].equals("rowlock") ? null : BenchTarget.kafka("queues")) {
            QueueBenchmark bench = new QueueBenchmark(options);
            Stream.of(rowlock, kafka).filter(Objects::nonNull).forEach(bench.targets::add);
            System.out.println("| measure | broker | median (min to max) |\n| --- | --- | --- |");
            bench.measureQueue();
            bench.measureGroup();
        }
    }

    private void measureQueue() {
        int records = options.integer("--records");
        Map<String, Workers> workers = new LinkedHashMap<>();
        Map<String, List<Double>> rates = new LinkedHashMap<>();
        try {
            targets.forEach(target -> workers.put(target.name(), new Workers(target, options.integer("--workers"))));
            long warm = System.nanoTime() + QUEUE_WARM_UP.toNanos();
            while (System.nanoTime() - warm < 0) {
                workers.values().forEach(each -> each.drain(records));
            }
            for (int run = 0; run < QUEUE_RUNS; run++) {
                workers.forEach((name, each) -> add(rates, name, each.drain(records)));
            }
        } finally {
            workers.values().forEach(Workers::close);
        }
        print("records per second of %d workers on 1 partition".formatted(options.integer("--workers")), rates);
    }

    private void measureGroup() throws IOException {
        int members = options.integer("--members");
        int partitions = options.integer("--partitions");
        for (BenchTarget target : targets) {
            target.awaitCoordinator();
            target.createTopic(TOPIC, partitions);
        }
        targets.forEach(CpuUsage::awaitQuiet);
        Map<String, List<Double>> seconds = new LinkedHashMap<>();
        for (int run = 0; run < GROUP_RUNS; run++) {
            for (BenchTarget target : targets) {
                Optional<PostgresAccess> postgres = run == 0 ? target.postgres() : Optional.empty();
                if (postgres.isPresent()) {
                    printTransactions("without a group", postgres.get(), time -> SideBySide.sleep(time.toMillis()));
                }
                try (LargeGroup group =
                        new LargeGroup(target.server().clientPort(), "large-" + run, TOPIC, members, partitions)) {
                    add(seconds, target.name(), group.settle());
                    if (postgres.isPresent()) {
                        printTransactions("with steady heartbeats", postgres.get(), group::heartbeat);
                    }
                    group.leave();
                }
                CpuUsage.awaitQuiet(target);
            }
        }
        print("seconds until %,d members own %,d partitions and are stable".formatted(members, partitions), seconds);
    }

    /** Keeps the load going for some time. */
    private interface Activity {
        void sustain(Duration time) throws IOException;
    }

    private static void printTransactions(String state, PostgresAccess postgres, Activity activity) throws IOException {
        try (Connection connection = postgres.connect()) {
            activity.sustain(STATISTICS_DELAY);
            long before = transactions(connection);
            activity.sustain(WINDOW);
            System.out.printf(
                    "| SQL transactions in %d s %s | Rowlock | %d |%n",
                    WINDOW.toSeconds(), state, transactions(connection) - before);
        } catch (SQLException e) {
            throw new IllegalStateException("cannot read the statistics of PostgreSQL", e);
        }
    }

    /** Counts reads too: a statement outside a transaction is a transaction of its own. */
    private static long transactions(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT xact_commit + xact_rollback FROM pg_stat_database WHERE datname = current_database()")) {
            row.next();
            return row.getLong(1);
        }
    }

    private static void add(Map<String, List<Double>> results, String broker, double value) {
        System.err.println(broker + " " + Spread.number(value));
        results.computeIfAbsent(broker, any -> new ArrayList<>()).add(value);
    }

    private static void print(String measure, Map<String, List<Double>> results) {
        results.forEach((broker, values) ->
                System.out.printf("| %s | %s | %s |%n", measure, broker, Spread.of(values, value -> value)));
    }
}
