package io.rowlock.bench.outbox;

import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.measure.CpuTime;
import io.rowlock.bench.report.Spread;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.ToDoubleFunction;

/** Compares the outbox relay with Debezium on one PostgreSQL, and measures the outbox table under a long load. */
public final class OutboxBenchmark {
    public static final String USAGE = """
            outbox [--runs 5] [--warm-ups 3] [--records 200000] [--partitions 6]
                              compares the outbox relay with Debezium, Kafka Connect and Kafka
            outbox soak [--seconds 3600] [--rate 1000] [--every 60] [--partitions 6]
                              prints the size of the outbox table under load
            """;

    private static final Map<String, Double> COMPARISON = Map.of(
            "--runs", 5.0,
            "--warm-ups", 3.0,
            "--records", 200_000.0,
            "--partitions", 6.0);

    private static final Map<String, Double> SOAK =
            Map.of("--seconds", 3_600.0, "--rate", 1_000.0, "--every", 60.0, "--partitions", 6.0);

    private interface Workload {
        Load.Result run(Load load) throws ExecutionException, InterruptedException;
    }

    /** One run. CPU time is in microseconds per record. */
    private record Sample(Load.Result result, double jvmCpu, double postgresCpu) {}

    private final Testbed testbed;
    private final NumberOptions options;

    private OutboxBenchmark(Testbed testbed, NumberOptions options) {
        this.testbed = testbed;
        this.options = options;
    }

    public static void run(String... arguments) throws IOException {
        boolean soak = arguments.length > 0 && arguments[0].equals("soak");
        NumberOptions options = soak
                ? NumberOptions.parse(SOAK, Arrays.copyOfRange(arguments, 1, arguments.length))
                : NumberOptions.parse(COMPARISON, arguments);
        try (Testbed testbed = new Testbed(options.integer("--partitions"));
                Load rowlock = new Load(testbed.rowlock())) {
            OutboxBenchmark benchmark = new OutboxBenchmark(testbed, options);
            if (soak) {
                benchmark.soak(rowlock);
            } else {
                benchmark.compareWithDebezium(rowlock);
            }
        } catch (ExecutionException | SQLException e) {
            throw new IllegalStateException("A SQL statement failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted", e);
        }
    }

    private void soak(Load load) throws ExecutionException, InterruptedException, SQLException {
        int every = options.integer("--every");
        System.out.println("| seconds | records/s | p99 in ms | rows | table in MB | index in MB |");
        System.out.println("| --- | --- | --- | --- | --- | --- |");
        for (int elapsed = every; elapsed < options.integer("--seconds") + every; elapsed += every) {
            Load.Result result = load.steady(options.integer("--rate"), every);
            List<Long> sizes = Pipeline.numbers(
                    load.pipeline.database(),
                    "SELECT count(*), pg_table_size('rowlock.outbox'), pg_indexes_size('rowlock.outbox') FROM rowlock.outbox");
            System.out.printf(
                    Locale.ROOT,
                    "| %d | %.0f | %.1f | %d | %.1f | %.1f |%n",
                    elapsed,
                    result.recordsPerSecond(),
                    result.p99Millis(),
                    sizes.get(0),
                    sizes.get(1) / 1e6,
                    sizes.get(2) / 1e6);
        }
    }

    private void compareWithDebezium(Load rowlock)
            throws ExecutionException, InterruptedException, SQLException, IOException {
        try (Load debezium = new Load(testbed.debezium())) {
            System.out.println("| load | measure | Rowlock | Debezium | ratio |");
            System.out.println("| --- | --- | --- | --- | --- |");
            compare("burst", load -> load.burst(options.integer("--records")), rowlock, debezium);
        }
    }

    private void compare(String title, Workload workload, Load rowlock, Load debezium)
            throws ExecutionException, InterruptedException, SQLException {
        List<Sample> ours = new ArrayList<>();
        List<Sample> theirs = new ArrayList<>();
        for (int run = -options.integer("--warm-ups"); run < options.integer("--runs"); run++) {
            Sample our = measure(workload, rowlock, debezium.pipeline);
            Sample their = measure(workload, debezium, rowlock.pipeline);
            if (run >= 0) {
                ours.add(our);
                theirs.add(their);
            }
        }
        print(title, "records/s", ours, theirs, each -> each.result().recordsPerSecond());
        print(title, "p99 in ms", ours, theirs, each -> each.result().p99Millis());
        print(title, "CPU in microseconds per record", ours, theirs, each -> each.jvmCpu() + each.postgresCpu());
        print(title, "of that, JVMs", ours, theirs, Sample::jvmCpu);
        print(title, "of that, PostgreSQL", ours, theirs, Sample::postgresCpu);
    }

    /** The CPU time includes a vacuum of the outbox, and excludes the backends of the pipeline that is idle. */
    private Sample measure(Workload workload, Load load, Pipeline idle)
            throws ExecutionException, InterruptedException, SQLException {
        Pipeline pipeline = load.pipeline;
        List<Long> excluded = idle.lastingBackends();
        double jvms = pipeline.jvmCpuSeconds();
        double postgres = postgresCpuSeconds(excluded);
        Load.Result result = workload.run(load);
        Pipeline.execute(pipeline.database(), "VACUUM " + pipeline.table());
        double scale = 1e6 / result.records();
        return new Sample(
                result, (pipeline.jvmCpuSeconds() - jvms) * scale, (postgresCpuSeconds(excluded) - postgres) * scale);
    }

    private double postgresCpuSeconds(List<Long> excluded) {
        return testbed.postgresCpuSeconds()
                - excluded.stream().mapToDouble(CpuTime::ofProcess).sum();
    }

    private static void print(
            String title, String measure, List<Sample> ours, List<Sample> theirs, ToDoubleFunction<Sample> figure) {
        Spread our = Spread.of(ours, figure);
        Spread their = Spread.of(theirs, figure);
        System.out.printf(
                Locale.ROOT,
                "| %s | %s | %s | %s | %.2f |%n",
                title,
                measure,
                our,
                their,
                our.median() / their.median());
    }
}
