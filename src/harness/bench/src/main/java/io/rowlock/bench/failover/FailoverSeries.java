package io.rowlock.bench.failover;

import io.rowlock.bench.comparison.SideBySide;
import io.rowlock.bench.failover.FailoverScenario.Running;
import io.rowlock.bench.report.FinishedRuns;
import io.rowlock.systemtest.process.ServerProcess;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Repeats a {@link FailoverScenario} on one cluster. Each run starts when the ISRs are full and the preferred replicas
 * lead.
 */
final class FailoverSeries {
    private static final String TOPIC = "failover";
    private static final List<List<Integer>> REPLICAS = List.of(
            List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2), List.of(1, 3, 2), List.of(2, 1, 3), List.of(3, 2, 1));
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long POLL_MILLIS = 200;
    /** Time for a recovered node to take back its share of the groups. */
    private static final long SETTLE_MILLIS = 3_000;

    private final FailoverScenario scenario;
    private final Running cluster;
    private final String bootstrap;
    private final Admin admin;

    private FailoverSeries(FailoverScenario what, Running cluster, Admin admin) {
        this.scenario = what;
        this.cluster = cluster;
        this.bootstrap = bootstrap(cluster);
        this.admin = admin;
    }

    private static String bootstrap(Running cluster) {
        return cluster.nodes().stream().map(ServerProcess::bootstrap).collect(Collectors.joining(","));
    }

    /** Starts a cluster and measures the runs that are not finished. */
    static void measure(FailoverScenario what, FinishedRuns finished) {
        Running cluster = what.cluster().start();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap(cluster)))) {
            FailoverSeries series = new FailoverSeries(what, cluster, admin);
            series.createTopic();
            for (int run = finished.of(what.name()).size(); run < what.runs(); run++) {
                double[] measured = series.run(run);
                finished.add(what.name(), measured);
                System.err.printf(
                        "%s, run %d: records after %.0f ms, commits after %.0f ms%n",
                        what.title(), run + 1, measured[0], measured[1]);
            }
        } finally {
            cluster.close().close();
        }
    }

    private void createTopic() {
        Map<Integer, List<Integer>> replicas = new HashMap<>();
        IntStream.range(0, REPLICAS.size()).forEach(p -> replicas.put(p, REPLICAS.get(p)));
        await(admin.createTopics(List.of(new NewTopic(TOPIC, replicas).configs(Map.of("min.insync.replicas", "2"))))
                .all());
    }

    private double[] run(int number) {
        awaitStable();
        String group = "failover-" + number;
        try (FailoverClients clients =
                new FailoverClients(bootstrap, TOPIC, REPLICAS.size(), group, scenario.usesDefaultTimeouts())) {
            clients.awaitAll();
            int victim = coordinator(group);
            Set<Integer> led = ledBy(victim);
            long began = System.nanoTime();
            cluster.fault().accept(victim);
            long happened = System.nanoTime();
            try {
                return clients.recovery(began, happened, led);
            } finally {
                cluster.repair().accept(victim);
            }
        }
    }

    private int coordinator(String group) {
        return only(await(admin.describeConsumerGroups(List.of(group)).all()))
                .coordinator()
                .id();
    }

    private List<TopicPartitionInfo> partitions() {
        return only(await(admin.describeTopics(List.of(TOPIC)).allTopicNames())).partitions();
    }

    /** Returns the only value of a response. */
    private static <T> T only(Map<String, T> answer) {
        return answer.values().iterator().next();
    }

    private Set<Integer> ledBy(int node) {
        Set<Integer> led = new HashSet<>();
        partitions().stream().filter(each -> each.leader().id() == node).forEach(each -> led.add(each.partition()));
        if (led.isEmpty()) {
            throw new IllegalStateException("node " + node + " leads nothing");
        }
        return led;
    }

    /** Waits until all replicas are in the ISR and the preferred replicas lead. */
    private void awaitStable() {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!partitions().stream()
                .allMatch(each -> each.isr().size() == cluster.nodes().size())) {
            SideBySide.sleep(POLL_MILLIS);
            expectWithin(deadline, "all replicas are in sync");
        }
        while (!partitions().stream().allMatch(FailoverSeries::hasPreferredLeader)) {
            // ELECTION_NOT_NEEDED for some partitions is not a failure.
            Map<TopicPartition, Optional<Throwable>> unused =
                    await(admin.electLeaders(ElectionType.PREFERRED, null).partitions());
            SideBySide.sleep(POLL_MILLIS);
            expectWithin(deadline, "the preferred replicas lead");
        }
        SideBySide.sleep(SETTLE_MILLIS);
    }

    private static boolean hasPreferredLeader(TopicPartitionInfo each) {
        return each.leader() != null
                && each.leader().id() == each.replicas().get(0).id();
    }

    private static void expectWithin(long deadline, String what) {
        if (System.nanoTime() > deadline) {
            throw new IllegalStateException("not within " + TIMEOUT + ": " + what);
        }
    }

    private static <T> T await(KafkaFuture<T> result) {
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("an admin request failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
