package io.rowlock.bench.scale;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.report.Spread;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Measures {@code rowlock apply} as a whole process, with files that the cluster already matches. */
public final class ApplyBenchmark {

    public static final String USAGE = """
            apply             measures rowlock apply with 1,000 unchanged topics, and counts its writes
            """;

    private static final int TOPICS = 1_000;
    private static final int RUNS = 9;
    private static final String TOPIC = """
            ---
            apiVersion: kafka.strimzi.io/v1
            kind: KafkaTopic
            metadata:
              name: topic-%d
              labels:
                strimzi.io/cluster: main
            spec:
              partitions: 1
              replicas: 1
              config:
                retention.ms: 86400000
                segment.bytes: 268435456
            """;

    private ApplyBenchmark() {}

    public static void run(String... arguments) throws IOException {
        if (arguments.length > 0) {
            throw new UsageException("apply takes no arguments");
        }
        Path home = ProjectLayout.root().resolve("src/harness/bench/target/processes/apply");
        ServerProcess.deleteTree(home);
        Path file = Files.writeString(
                Files.createDirectories(home).resolve("topics.yaml"),
                IntStream.range(0, TOPICS).mapToObj(TOPIC::formatted).collect(Collectors.joining()));
        RowlockProcess command = RowlockProcess.in(home.resolve("command"), List.of(), Map.of());
        try (RowlockProcess node = RowlockProcess.in(home.resolve("node"), BenchTarget.HEAP, Map.of())) {
            node.start();
            String[] apply = {"apply", "-f", file.toString(), "--yes", "-b", node.bootstrap()};
            double creation = seconds(command, apply);
            long version = metadataVersion(node);
            List<Double> unchanged = new ArrayList<>();
            List<Double> baseline = new ArrayList<>();
            for (int run = 0; run < RUNS; run++) {
                unchanged.add(seconds(command, apply));
                baseline.add(seconds(command, "user", "list", "-b", node.bootstrap()));
            }
            System.out.println("| measure | result |\n| --- | --- |");
            System.out.println("| apply 1,000 new topics, s | " + Spread.number(creation) + " |");
            System.out.println("| apply them unchanged, s | " + Spread.of(unchanged, each -> each) + " |");
            System.out.println(
                    "| `rowlock user list`, for comparison, s | " + Spread.of(baseline, each -> each) + " |");
            System.out.println(
                    "| metadata versions that those runs wrote | " + (metadataVersion(node) - version) + " |");
        }
    }

    private static double seconds(RowlockProcess command, String... arguments) {
        long start = System.nanoTime();
        command.run(arguments).expectSuccess();
        return (System.nanoTime() - start) / 1e9;
    }

    private static long metadataVersion(RowlockProcess node) {
        try (Connection connection = node.postgres().connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT max(version) FROM rowlock.change")) {
            row.next();
            return row.getLong(1);
        } catch (SQLException e) {
            throw new IllegalStateException("Cannot read the metadata version", e);
        }
    }
}
