package io.rowlock.bench.failover;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.report.DistributionTable;
import io.rowlock.bench.report.FinishedRuns;
import io.rowlock.systemtest.process.KafkaCluster;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * Measures failover when 1 of 3 nodes fails. It reports the time until each partition that the node led acknowledges a
 * record, and until a group that it coordinated commits.
 */
public final class FailoverBenchmark {
    public static final String USAGE = """
            failover          measures how long failovers take, on Rowlock and on Apache Kafka; resumes after an interruption
              --kills n       kill -9 of a node of Rowlock (default 30)
              --pauses n      SIGSTOP of a node of Rowlock (default 10)
              --cuts n        a node of Rowlock isolated from its peers and from PostgreSQL (default 10)
              --kafka-kills n kill -9 of a node of Apache Kafka (default 10)
              --file path     stores finished runs (default src/harness/bench/target/failover-times.tsv)
            """;

    private static final int NODES = 3;
    private static final List<String> JVM_OPTIONS = List.of("-Xmx1g");

    /** A series hits the same nodes many times. Each run needs all three, and would otherwise wait for a probation. */
    private static final Map<String, String> SETTINGS = Map.of(RowlockCluster.DEMOTION + "restarts", "0");

    private FailoverBenchmark() {}

    public static void run(String... arguments) throws IOException {
        int kills = 30;
        int pauses = 10;
        int cuts = 10;
        int kafkaKills = 10;
        Path file = ProjectLayout.root().resolve("src/harness/bench/target/failover-times.tsv");
        Deque<String> left = new ArrayDeque<>(Arrays.asList(arguments));
        while (!left.isEmpty()) {
            String option = left.pop();
            switch (option) {
                case "--kills" -> kills = NumberOptions.count(option, left);
                case "--pauses" -> pauses = NumberOptions.count(option, left);
                case "--cuts" -> cuts = NumberOptions.count(option, left);
                case "--kafka-kills" -> kafkaKills = NumberOptions.count(option, left);
                case "--file" -> file = Path.of(NumberOptions.value(option, left));
                default -> throw new UsageException("unknown option " + option);
            }
        }
        measure(
                FinishedRuns.in(file),
                List.of(
                        new FailoverScenario(
                                "rowlock-kill", "Rowlock, kill -9", kills, FailoverBenchmark::killed, true),
                        new FailoverScenario(
                                "kafka-kill", "Apache Kafka, kill -9", kafkaKills, FailoverBenchmark::kafka, true),
                        new FailoverScenario(
                                "rowlock-pause", "Rowlock, SIGSTOP", pauses, FailoverBenchmark::paused, false),
                        new FailoverScenario(
                                "rowlock-cut", "Rowlock, links cut", cuts, FailoverBenchmark::cut, false)));
    }

    private static void measure(FinishedRuns finished, List<FailoverScenario> all) {
        for (FailoverScenario each : all) {
            if (finished.of(each.name()).size() < each.runs()) {
                FailoverSeries.measure(each, finished);
            }
        }
        System.out.println(DistributionTable.HEAD);
        for (FailoverScenario each : all) {
            List<double[]> runs = finished.of(each.name());
            if (!runs.isEmpty()) {
                System.out.println(DistributionTable.row(each.title(), "records", runs, 0));
                System.out.println(DistributionTable.row("", "commits", runs, 1));
            }
        }
    }

    private static Path home(String name) {
        Path home = ProjectLayout.root().resolve("src/harness/bench/target/processes/failover-" + name);
        ServerProcess.deleteTree(home);
        return home;
    }

    /** Stops all processes if the start fails. */
    private static void start(Runnable start, BenchTarget.Closer close) {
        try {
            start.run();
        } catch (RuntimeException e) {
            close.close();
            throw e;
        }
    }

    private static RowlockCluster direct(String name) {
        RowlockCluster cluster = RowlockCluster.direct(home(name), NODES, JVM_OPTIONS, id -> SETTINGS);
        start(cluster::start, cluster::close);
        return cluster;
    }

    private static FailoverScenario.Running killed() {
        RowlockCluster cluster = direct("kill");
        return killed(cluster.nodes(), cluster::close);
    }

    private static FailoverScenario.Running kafka() {
        KafkaCluster cluster = KafkaCluster.in(home("kafka"), NODES, JVM_OPTIONS, Map.of());
        start(cluster::start, cluster::close);
        return killed(cluster.nodes(), cluster::close);
    }

    private static FailoverScenario.Running killed(List<? extends ServerProcess> nodes, BenchTarget.Closer close) {
        IntConsumer kill = id -> nodes.get(id - 1).kill();
        return new FailoverScenario.Running(nodes, kill, id -> nodes.get(id - 1).start(), close);
    }

    private static FailoverScenario.Running paused() {
        RowlockCluster cluster = direct("pause");
        return new FailoverScenario.Running(
                cluster.nodes(),
                id -> cluster.node(id).pause(),
                id -> cluster.node(id).resume(),
                cluster::close);
    }

    private static FailoverScenario.Running cut() {
        RowlockCluster cluster = RowlockCluster.linked(home("cut"), NODES, JVM_OPTIONS, id -> SETTINGS);
        start(cluster::start, cluster::close);
        IntConsumer cut = id -> {
            cluster.isolate(id);
            cluster.postgresLink(id).cut();
        };
        return new FailoverScenario.Running(cluster.nodes(), cut, id -> cluster.heal(), cluster::close);
    }
}
