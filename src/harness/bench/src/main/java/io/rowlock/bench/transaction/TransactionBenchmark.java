package io.rowlock.bench.transaction;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.report.Spread;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Compares one Rowlock node with one Kafka broker, both at their defaults, in alternating runs. */
public final class TransactionBenchmark {

    public static final String USAGE = """
            transactions [many] [one] [streams]  compares small transactions of 64 producers or of 1, and exactly-once
                              Kafka Streams, with Kafka. The default is all three
            """;

    private static final List<String> CASES = List.of("many", "one", "streams");
    private static final int MANY = 64;
    private static final int RUNS = 5;

    /** One run. CPU times are microseconds for each transaction or record. */
    private record Run(double perSecond, double brokerCpu, double postgresCpu) {}

    private final BenchTarget rowlock;
    private final BenchTarget kafka;

    private TransactionBenchmark(BenchTarget rowlock, BenchTarget kafka) {
        this.rowlock = rowlock;
        this.kafka = kafka;
    }

    public static void run(String... arguments) {
        List<String> cases = arguments.length == 0 ? CASES : List.of(arguments);
        if (!CASES.containsAll(cases)) {
            throw new UsageException("transactions takes any of " + CASES + ", not " + cases);
        }
        try (BenchTarget rowlock = BenchTarget.rowlock("transactions", Map.of());
                BenchTarget kafka = BenchTarget.kafka("transactions")) {
            new TransactionBenchmark(rowlock, kafka).measure(cases);
        } catch (ExecutionException e) {
            throw new IllegalStateException("A transaction failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted", e);
        }
    }

    private void measure(List<String> cases) throws ExecutionException, InterruptedException {
        System.out.println("| case | measure | Rowlock | Kafka | ratio |\n| --- | --- | --- | --- | --- |");
        // One producer is too slow to warm up the brokers, so this load always runs.
        if (cases.contains("many") || cases.contains("one")) {
            compare(
                    MANY + " producers",
                    "commit",
                    target -> new SmallTransactions(target, MANY),
                    5,
                    cases.contains("many") ? RUNS : 0);
        }
        if (cases.contains("one")) {
            compare("1 producer", "commit", target -> new SmallTransactions(target, 1), 1, RUNS);
        }
        if (cases.contains("streams")) {
            compare("Streams", "record", StreamsCounts::new, 8, RUNS);
        }
    }

    private void compare(String title, String unit, Function<BenchTarget, Load> loads, int warmUps, int runs)
            throws ExecutionException, InterruptedException {
        List<Run> ours = new ArrayList<>();
        List<Run> theirs = new ArrayList<>();
        try (Load onRowlock = loads.apply(rowlock);
                Load onKafka = loads.apply(kafka)) {
            for (int run = -warmUps; run < runs; run++) {
                Run our = runOnce(rowlock, onRowlock);
                Run their = runOnce(kafka, onKafka);
                if (run >= 0) {
                    ours.add(our);
                    theirs.add(their);
                }
            }
        }
        if (runs > 0) {
            print(title, unit + "s per second", ours, theirs, Run::perSecond);
            print(title, "CPU per " + unit + ", µs", ours, theirs, run -> run.brokerCpu() + run.postgresCpu());
            System.out.printf("| %s | of that, PostgreSQL | %s | | |%n", title, Spread.of(ours, Run::postgresCpu));
        }
    }

    private static Run runOnce(BenchTarget target, Load load) throws ExecutionException, InterruptedException {
        load.prepare();
        double broker = target.brokerCpuSeconds();
        double postgres = target.postgresCpuSeconds();
        long start = System.nanoTime();
        long count = load.run();
        return new Run(
                count * 1e9 / (System.nanoTime() - start),
                (target.brokerCpuSeconds() - broker) * 1e6 / count,
                (target.postgresCpuSeconds() - postgres) * 1e6 / count);
    }

    private static void print(
            String title, String measure, List<Run> ours, List<Run> theirs, ToDoubleFunction<Run> value) {
        Spread our = Spread.of(ours, value);
        Spread their = Spread.of(theirs, value);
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
