package io.rowlock.bench.service;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.comparison.LoadComparison;
import io.rowlock.bench.security.TlsListeners;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.port.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Compares one node with one Kafka broker on the work of typical services. */
public final class ServiceBenchmark {

    public static final String USAGE = """
            services [waiting] [bulk] [--profile]
                          compares producers that wait for each record, and JSON records with lz4, zstd and TLS,
                          with Kafka. The default is both
            """;

    private static final List<String> CASES = List.of("waiting", "bulk");
    private static final int RUNS = 5;
    private static final int BULK_RECORDS = 100_000;

    private ServiceBenchmark() {}

    public static void run(String... arguments) throws IOException {
        List<String> named = new ArrayList<>(List.of(arguments));
        boolean profiles = named.remove("--profile");
        if (!CASES.containsAll(named)) {
            throw new UsageException("services takes any of " + CASES + ", not " + named);
        }
        TlsListeners tls = new TlsListeners(Files.createDirectories(BenchTarget.freshHome("services")));
        List<Integer> ports = FreePorts.take(2);
        ServerProcess broker = tls.kafka(ports.get(1));
        try (BenchTarget rowlock = BenchTarget.rowlock("services", tls.nodeSettings(ports.get(0)));
                BenchTarget kafka =
                        new BenchTarget("Kafka", List.of(broker), Optional::empty, Map.of(), broker::close)) {
            broker.start();
            measure(
                    new LoadComparison(rowlock, kafka, profiles),
                    named.isEmpty() ? CASES : named,
                    target -> tls.clientSettings(ports.get(target.equals(rowlock) ? 0 : 1)));
        }
    }

    private static void measure(
            LoadComparison brokers, List<String> cases, Function<BenchTarget, Map<String, Object>> tls) {
        System.out.println(LoadComparison.HEAD);
        if (cases.contains("waiting")) {
            brokers.compare(
                    "32 producers wait for each record",
                    "record",
                    target -> new Producers(target, 32, 1, Map.of("linger.ms", 0)),
                    10,
                    RUNS);
        }
        if (cases.contains("bulk")) {
            for (String codec : List.of("lz4", "zstd")) {
                brokers.compare(
                        "1 producer with " + codec,
                        "record",
                        target -> new Producers(target, 1, BULK_RECORDS, Map.of("compression.type", codec)),
                        2,
                        RUNS);
            }
            brokers.compare(
                    "1 producer with TLS",
                    "record",
                    target -> new Producers(target, 1, BULK_RECORDS, tls.apply(target)),
                    4,
                    RUNS);
        }
    }
}
