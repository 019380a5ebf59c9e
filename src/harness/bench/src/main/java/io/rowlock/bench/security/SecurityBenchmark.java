package io.rowlock.bench.security;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.report.Spread;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;

/** Measures the CPU time that encryption between nodes costs. No node syncs. */
public final class SecurityBenchmark {

    public static final String USAGE = """
            security      compares the CPU time of three nodes with and without encryption between them
            """;

    private static final int RECORDS = 400_000;

    private static final int NODES = 3;
    private static final int RUNS = 9;
    private static final int WARM_UP_RUNS = 4;

    private final Path home = ProjectLayout.root().resolve("src/harness/bench/target/processes/security");

    private SecurityBenchmark() {}

    public static void run() throws IOException {
        SecurityBenchmark benchmark = new SecurityBenchmark();
        ServerProcess.deleteTree(benchmark.home);
        Files.createDirectories(benchmark.home);
        try {
            benchmark.measurePeers();
        } catch (ExecutionException e) {
            throw new IllegalStateException("An admin request failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted", e);
        }
    }

    /** Clients use TLS with both clusters. Consumers cause no traffic between nodes, so this reports only the producer's costs. */
    private void measurePeers() throws ExecutionException, InterruptedException {
        TlsListeners tls = new TlsListeners(home);
        try (RowlockCluster encrypted = cluster("encrypted", tls);
                RowlockCluster plaintext = cluster("plaintext", tls)) {
            plaintext.nodes().forEach(node -> node.set("rowlock.listeners.peer.protocol", "PLAINTEXT"));
            encrypted.start();
            plaintext.start();
            List<Double> ones = new ArrayList<>();
            List<Double> others = new ArrayList<>();
            for (int run = 0; run < WARM_UP_RUNS + RUNS; run++) {
                ones.add(transfers(encrypted, tls).run(RECORDS));
                others.add(transfers(plaintext, tls).run(RECORDS));
            }
            print("3 replicas, encrypted to plaintext between nodes, produce", cpu(ones), cpu(others));
        }
    }

    private RowlockCluster cluster(String name, TlsListeners tls) {
        RowlockCluster cluster = RowlockCluster.direct(
                home.resolve(name), NODES, BenchTarget.HEAP, id -> tls.nodeSettings(FreePorts.take()));
        cluster.nodes().forEach(node -> node.set("rowlock.log.durability", "replicated"));
        return cluster;
    }

    private static Transfers transfers(RowlockCluster cluster, TlsListeners tls) {
        int port = Integer.parseInt(cluster.node(1).setting("rowlock.listeners.tls.port"));
        return new Transfers(cluster.nodes(), tls.clientSettings(port));
    }

    private static Spread cpu(List<Double> runs) {
        return Spread.of(runs.subList(WARM_UP_RUNS, runs.size()), Double::doubleValue);
    }

    private static void print(String title, Spread one, Spread other) {
        System.out.printf(
                Locale.ROOT,
                "%s: %s and %s s of CPU per GB, ratio %.2f%n",
                title,
                one,
                other,
                one.median() / other.median());
    }
}
