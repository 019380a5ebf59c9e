package io.rowlock.broker.simulation;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.Durability;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** A cluster under load, and the checks of invariants 17 and 19 that {@link SickNodeScenarios} share. */
final class ObservedCluster {
    static final int PROBATION_SECONDS = 6;
    private static final int STEPS_PER_SECOND = 4;

    final SimWorld world;
    final SimCluster cluster;
    private final ClientWorkload clients;
    private final TransactionWorkload transactions;
    private final List<Invariant> checks;
    private final BalancerInvariants balancer;

    ObservedCluster(long seed, int nodes, int minIsr) {
        this(seed, nodes, minIsr, 0);
    }

    ObservedCluster(long seed, int nodes, int minIsr, long diskReserveBytes) {
        world = new SimWorld(
                seed,
                Durability.FSYNC,
                Map.of(
                        "demotion.probation.ms",
                        PROBATION_SECONDS + "000",
                        "balancer.dead.node.ms",
                        "10000",
                        "balancer.check.interval.ms",
                        "500"));
        world.diskReserveBytes = diskReserveBytes;
        cluster = new SimCluster(world, nodes);
        clients = new ClientWorkload(cluster);
        transactions = new TransactionWorkload(cluster);
        checks = List.of(new ReplicaInvariants(cluster), clients, transactions);
        balancer = new BalancerInvariants(cluster);
        world.checkBalancer(balancer);
        cluster.createTopic(minIsr, 3, Map.of());
        cluster.nodes.forEach(SimNode::start);
        clients.start(1);
        transactions.start();
        run(5);
        world.scheduler.advance(Duration.ofMillis(world.random.nextInt(1_000)));
    }

    private void step() {
        world.scheduler.advance(Duration.ofSeconds(1).dividedBy(STEPS_PER_SECOND));
        world.requireNoFailure();
        TopicInfo topic = cluster.topicInfo();
        checks.forEach(check -> check.check(topic));
        balancer.check(topic);
    }

    void run(int seconds) {
        always(seconds, "time passes", () -> true);
    }

    void always(int seconds, String what, BooleanSupplier condition) {
        for (int i = 0; i < seconds * STEPS_PER_SECOND; i++) {
            step();
            require(what, condition.getAsBoolean());
        }
    }

    void within(int seconds, String what, BooleanSupplier condition) {
        for (int i = 0; i < seconds * STEPS_PER_SECOND && !condition.getAsBoolean(); i++) {
            step();
        }
        require(what + " within " + seconds + " s", condition.getAsBoolean());
    }

    void require(String what, boolean holds) {
        if (!holds) {
            throw new ClientHistory.Violation(
                    19, "expected that " + what + ", at " + world.nowMillis() + " ms" + cluster);
        }
    }

    boolean allPartitions(Predicate<PartitionInfo> condition) {
        return cluster.topicInfo().partitions().stream().allMatch(condition);
    }

    boolean isOutsideIsrs(SimNode node) {
        return allPartitions(p -> !p.inSyncReplicas().contains(node.id));
    }

    boolean isDemoted(SimNode node) {
        return Demotion.isDemoted(cluster.image(), node.id);
    }

    /** Every partition receives records, and commits each one in less time than a slow sync takes. */
    void requireFastWrites() {
        List<PartitionView> first = leaders();
        for (int i = 0; i < 5 * STEPS_PER_SECOND; i++) {
            List<PartitionView> before = leaders();
            step();
            require(
                    "writes are fast",
                    allPartitions(p ->
                            leader(p).highWatermark() >= before.get(p.index()).endOffset()));
        }
        require(
                "producers find the leaders",
                allPartitions(p -> leader(p).endOffset() > first.get(p.index()).endOffset()));
    }

    private List<PartitionView> leaders() {
        return cluster.topicInfo().partitions().stream().map(this::leader).toList();
    }

    private PartitionView leader(PartitionInfo p) {
        return Objects.requireNonNull(cluster.view(p.leader(), p.index()));
    }

    /** Exactly the sick disks are reported, and the report of {@code named} has that text. */
    void requireReports(SimNode named, String text) {
        for (SimNode node : cluster.nodes) {
            String report = Objects.requireNonNull(node.run()).alerts().getOrDefault(AlertKind.SLOW_DISK, "");
            if (report.isEmpty() == node.diskDelay.isSick() || (node == named && !report.contains(text))) {
                throw new ClientHistory.Violation(17, "node " + node.id + " reports '" + report + "'");
            }
        }
    }

    /** Heals all disks, waits until all nodes are back, and checks the clients' history. */
    EventCounts finish() {
        cluster.nodes.forEach(node -> node.diskDelay.heal());
        clients.finish();
        transactions.finish();
        run(3);
        within(
                40,
                "the cluster recovers",
                () -> cluster.nodes.stream().noneMatch(this::isDemoted)
                        && checks.stream().allMatch(check -> check.hasConverged(cluster.topicInfo())));
        requireReports(cluster.node(1), "");
        checks.forEach(check -> check.checkFinalState(cluster.topicInfo()));
        return world.events;
    }
}
