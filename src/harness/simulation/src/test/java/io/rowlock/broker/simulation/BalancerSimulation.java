package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.balance.BalancerMove;
import io.rowlock.broker.cluster.balance.BalancerState;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.Reassignment;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.testkit.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The {@link ClusterSimulation} on five nodes with the balancer. Two nodes join late, one may retire, one may die for good, and an operator
 * moves partitions meanwhile. Afterwards the balancer must finish, and then stay idle.
 */
public final class BalancerSimulation extends SeededSimulation {

    static final Duration DEAD_AFTER = Duration.ofSeconds(3);
    static final int RETIRING_NODE = 5;

    private static final Map<String, String> SETTINGS = Map.of(
            "replica.lag.time.max.ms", "4000",
            "balancer.dead.node.ms", Long.toString(DEAD_AFTER.toMillis()),
            "balancer.check.interval.ms", "200",
            "balancer.rest.ms", "2000",
            "balancer.max.moves", "3");

    /** Longer than a rest, and than the time between two plans of an idle balancer. */
    private static final Duration IDLE_PHASE = Duration.ofSeconds(6);

    private static final int PROBATION_PHASES_MAX = 30;
    private static final int ARRIVAL_MILLIS_MAX = 12_000;

    @Override
    public EventCounts run(long seed) {
        SimWorld world = new SimWorld(seed, List.of(Durability.values()).get(Math.floorMod(seed, 3)), SETTINGS);
        SimRandom random = world.chanceOf("balancer");
        if (random.chance(400)) {
            world.racks.putAll(Map.of(1, "a", 2, "a", 3, "b", 4, "c", 5, "c"));
        }
        ClusterSimulation simulation = new ClusterSimulation(world, faults(), 5);
        SimCluster cluster = simulation.cluster();
        BalancerInvariants invariants = new BalancerInvariants(cluster);
        world.checkBalancer(invariants);
        for (SimNode late : cluster.nodes.subList(3, 5)) {
            late.remove();
            world.scheduler.schedule(Duration.ofMillis(1 + random.nextInt(ARRIVAL_MILLIS_MAX)), late::add);
        }
        List<List<Integer>> idle = IntStream.range(0, 5)
                .mapToObj(i -> List.of(1 + i % 3, 1 + (i + 1) % 3))
                .toList();
        world.store
                .createTopics(List.of(new NewTopic(random.uuid(), "idle", false, idle, Map.of())))
                .toCompletableFuture()
                .join();

        simulation.run(Map.of(), invariants);

        // With a lost partition the run ends before the other partitions are balanced, and perhaps while a disk is
        // still full.
        boolean lost = cluster.image().topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(cluster::waitsForOperator);
        // A demoted node stays in the ISRs that need it, so the run can end during its probation. The balancer evens
        // out the counts only afterwards.
        boolean demoted = hasDemotedNode(cluster);
        for (int phase = 0; phase < PROBATION_PHASES_MAX && hasDemotedNode(cluster); phase++) {
            simulation.step(IDLE_PHASE);
        }
        simulation.step(IDLE_PHASE.multipliedBy(lost || demoted ? 3 : 1));
        List<BalancerMove> moves = BalancerState.in(cluster.image()).moves();
        simulation.step(IDLE_PHASE);
        if (!BalancerState.in(cluster.image()).moves().equals(moves)) {
            throw BalancerInvariants.violation("the balancer does not come to rest: " + invariants);
        }
        return world.events;
    }

    private static boolean hasDemotedNode(SimCluster cluster) {
        return cluster.nodes.stream()
                .anyMatch(node -> !node.isAbsent() && Demotion.isDemoted(cluster.image(), node.id));
    }

    private static List<Fault.Kind> faults() {
        return Stream.concat(
                        Faults.KINDS.stream().filter(kind -> !kind.name().equals("reassignment")),
                        Stream.of(
                                new Fault.Kind("operator's move", 500, 1, BalancerSimulation::reassign),
                                new Fault.Kind("retirement", 500, 10, BalancerSimulation::retire),
                                new Fault.Kind("death", 500, 8, BalancerSimulation::die),
                                new Fault.Kind(
                                        "death of a target",
                                        300,
                                        Duration.ofMillis(50),
                                        BalancerSimulation::killTarget)))
                .toList();
    }

    /** Like {@link MetadataFaults#reassign}, within what a node accepts. */
    private static void reassign(FaultWindow window, SimNode any) {
        SimCluster cluster = window.cluster;
        cluster.topicInfo();
        MetadataImage image = cluster.image();
        List<Integer> left = new ArrayList<>(
                image.nodes().stream().map(NodeInfo::id).sorted().toList());
        left.removeAll(ReassignmentConfigs.retiring(image.brokerOverrides().allNodes()));
        if (cluster.isStoreRolledBack() || left.size() < 3) {
            return;
        }
        List<Integer> replicas = new ArrayList<>();
        for (int count = 2 + window.random.nextInt(2); count > 0; count--) {
            replicas.add(left.remove(window.random.nextInt(left.size())));
        }
        PartitionId id = new PartitionId(cluster.topic.id(), window.random.nextInt(cluster.topic.partitions()));
        window.world
                .store
                .reassign(Map.of(id, new Reassignment(replicas, true)))
                .toCompletableFuture()
                .join();
        window.world.events.count("reassignments");
    }

    private static void retire(FaultWindow window, SimNode any) {
        window.cluster.topicInfo();
        if (!window.cluster.isStoreRolledBack() && window.cluster.image().node(RETIRING_NODE) != null) {
            Map<String, String> configs =
                    Map.of(ReassignmentConfigs.RETIRING_NODE_IDS.name(), Integer.toString(RETIRING_NODE));
            window.world
                    .store
                    .alterConfigs(List.of(new ConfigChange(
                            new ConfigResource.AllNodes(),
                            (current, overrides) -> new ConfigChange.Decision.Replace(configs))))
                    .toCompletableFuture()
                    .join();
        }
    }

    /** Moves take milliseconds here, so a random death would rarely meet one. */
    private static void killTarget(FaultWindow window, SimNode node) {
        if (window.cluster.topicInfo().partitions().stream()
                .anyMatch(each -> each.addingReplicas().contains(node.id))) {
            die(window, node);
        }
    }

    private static void die(FaultWindow window, SimNode node) {
        if (window.world.events.of("nodes that died for good") == 0 && !node.isAbsent()) {
            window.world.events.count("nodes that died for good");
            node.remove();
        }
    }
}
