package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.partition.storage.Durability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One cluster with its clients and faults, run from one seed in one thread. Faults are injected for a while, and then
 * the cluster has to recover.
 */
public final class ClusterSimulation {
    private static final int NODES = 3;
    private static final Duration STEP = Duration.ofMillis(20);
    private static final Duration FAULT_PHASE = Duration.ofSeconds(20);
    private static final Duration CALM_MAX = Duration.ofSeconds(60);
    /** Longer than any request takes, and any pause of a node. */
    private static final Duration EVERYBODY_HEARS = Duration.ofSeconds(10);

    private final SimWorld world;
    private final SimCluster cluster;
    private final int minInSync;
    private final ClientWorkload clients;
    private final TransactionWorkload transactions;
    /** The invariants. */
    private final List<Invariant> checks;

    private final Faults faults;

    private int producerSlowdown = 1;

    public ClusterSimulation(long seed) {
        this(seed, List.of(Durability.values()).get(Math.floorMod(seed, 3)), Faults.KINDS);
    }

    public ClusterSimulation(long seed, Durability durability, List<Fault.Kind> kinds) {
        this(new SimWorld(seed, durability, Map.of("replica.lag.time.max.ms", "4000")), kinds);
    }

    public ClusterSimulation(SimWorld world, List<Fault.Kind> kinds) {
        this(world, kinds, NODES);
    }

    /** The topic starts on the first three nodes. */
    public ClusterSimulation(SimWorld world, List<Fault.Kind> kinds, int nodes) {
        this.world = world;
        this.minInSync = 1 + world.random.nextInt(2);
        this.cluster = new SimCluster(world, nodes);
        this.clients = new ClientWorkload(cluster);
        this.transactions = new TransactionWorkload(cluster);
        this.checks = new ArrayList<>(List.of(new ReplicaInvariants(cluster), clients, transactions));
        this.faults = new Faults(cluster, kinds);
    }

    /**
     * A cluster whose store is restored in every history. In every second one the producers pause for seconds, so that leaders can
     * acknowledge inherited records without appending any.
     */
    public static ClusterSimulation withLostCommits(long seed) {
        List<Fault.Kind> kinds = new ArrayList<>(Faults.KINDS);
        kinds.removeIf(kind -> Set.of("store put back", "other durability", "older copy of a disk")
                .contains(kind.name()));
        kinds.add(new Fault.Kind("store put back", 1_000, 5, StoreFaults::restoreBackup));
        ClusterSimulation simulation = new ClusterSimulation(seed, Durability.FSYNC, kinds);
        simulation.producerSlowdown = seed % 2 == 0 ? 1 : 20;
        return simulation;
    }

    /**
     * A cluster without faults, whose producers stay idle after an abort with a write in flight. A write of their next epoch
     * would abort a transaction that the late write has opened, and so hide it.
     */
    public static ClusterSimulation withLateWrites(long seed) {
        ClusterSimulation simulation = new ClusterSimulation(seed, Durability.FSYNC, List.of());
        simulation.world.idleAfterAbortUntilMillis = FAULT_PHASE.toMillis();
        return simulation;
    }

    /** Runs the simulation, and throws the first violation. */
    public EventCounts run() {
        return run(Map.of());
    }

    SimCluster cluster() {
        return cluster;
    }

    /** Like {@link #run()}, with further configs of the topic and further checks. */
    public EventCounts run(Map<String, String> configs, Invariant... more) {
        checks.addAll(0, List.of(more));
        cluster.createTopic(minInSync, NODES, configs);
        cluster.nodes.forEach(SimNode::start);
        clients.start(producerSlowdown);
        transactions.start();
        faults.begin();
        step(FAULT_PHASE);
        faults.end();
        heal();
        electMissingLeaders();
        TopicInfo topic = cluster.topicInfo();
        checks.forEach(check -> check.checkFinalState(topic));
        count(topic);
        return world.events;
    }

    public boolean hasTransactions() {
        return world.hasGroupClients;
    }

    public long nowMillis() {
        return world.nowMillis();
    }

    void step(Duration length) {
        for (Duration done = Duration.ZERO; done.compareTo(length) < 0; done = done.plus(STEP)) {
            world.scheduler.advance(STEP);
            world.requireNoFailure();
            TopicInfo topic = cluster.topicInfo();
            checks.forEach(check -> check.check(topic));
        }
    }

    private void heal() {
        clients.finish();
        transactions.finish();
        Duration passed = Duration.ZERO;
        while (!isRight()) {
            if (passed.compareTo(CALM_MAX) > 0) {
                throw new AssertionError("not all is right " + CALM_MAX.toSeconds() + " s after the last fault, by "
                        + checks.stream()
                                .filter(check -> !check.hasConverged(cluster.topicInfo()))
                                .toList() + ": " + cluster);
            }
            // A node that was stopping when the faults ended is down only now.
            cluster.nodes.forEach(SimNode::start);
            step(Duration.ofSeconds(1));
            passed = passed.plusSeconds(1);
            if (passed.equals(EVERYBODY_HEARS)) {
                cluster.endGivingUp().forEach(partition -> checks.forEach(check -> check.reset(partition)));
            }
        }
        world.events.count("seconds to calm down", passed.toSeconds());
    }

    /** The final checks read the leaders' logs. An election fails while no replica has registered. */
    private void electMissingLeaders() {
        for (int seconds = 0;
                cluster.topicInfo().partitions().stream().anyMatch(cluster::waitsForOperator);
                seconds++) {
            if (seconds > CALM_MAX.toSeconds()) {
                throw new AssertionError("an unclean election finds no leader: " + cluster);
            }
            cluster.nodes.forEach(SimNode::start);
            cluster.electUncleanly();
            step(Duration.ofSeconds(1));
            heal();
        }
    }

    private boolean isRight() {
        TopicInfo topic = cluster.topicInfo();
        return cluster.nodes.stream().noneMatch(SimNode::isPaused)
                && !cluster.isAnyGivenUp()
                && !world.store.rollCall().blocksChanges()
                && checks.stream().allMatch(check -> check.hasConverged(topic));
    }

    private void count(TopicInfo topic) {
        world.events.count("runs");
        world.events.count("frames", world.network.framesCarried());
        world.events.count(
                "leader epochs",
                topic.partitions().stream().mapToInt(PartitionInfo::leaderEpoch).sum());
    }
}
