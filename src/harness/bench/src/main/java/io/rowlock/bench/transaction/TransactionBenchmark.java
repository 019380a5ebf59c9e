package io.rowlock.bench.transaction;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.comparison.LoadComparison;
import java.util.List;
import java.util.Map;

/** Compares one Rowlock node with one Kafka broker, both at their defaults, in alternating runs. */
public final class TransactionBenchmark {

    public static final String USAGE = """
            transactions [many] [one] [streams]  compares small transactions of 64 producers or of 1, and exactly-once
                              Kafka Streams, with Kafka. The default is all three
            """;

    private static final List<String> CASES = List.of("many", "one", "streams");
    private static final int MANY = 64;
    private static final int RUNS = 5;

    private TransactionBenchmark() {}

    public static void run(String... arguments) {
        List<String> cases = arguments.length == 0 ? CASES : List.of(arguments);
        if (!CASES.containsAll(cases)) {
            throw new UsageException("transactions takes any of " + CASES + ", not " + cases);
        }
        try (BenchTarget rowlock = BenchTarget.rowlock("transactions", Map.of());
                BenchTarget kafka = BenchTarget.kafka("transactions")) {
            measure(new LoadComparison(rowlock, kafka, false), cases);
        }
    }

    private static void measure(LoadComparison brokers, List<String> cases) {
        System.out.println(LoadComparison.HEAD);
        // One producer is too slow to warm up the brokers, so this load always runs.
        if (cases.contains("many") || cases.contains("one")) {
            brokers.compare(
                    MANY + " producers",
                    "commit",
                    target -> new SmallTransactions(target, MANY),
                    5,
                    cases.contains("many") ? RUNS : 0);
        }
        if (cases.contains("one")) {
            brokers.compare("1 producer", "commit", target -> new SmallTransactions(target, 1), 1, RUNS);
        }
        if (cases.contains("streams")) {
            brokers.compare("Streams", "record", StreamsCounts::new, 8, RUNS);
        }
    }
}
