package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.testkit.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The {@link ClusterSimulation} with slow and hung disks among all other faults. Every node has to return. */
public final class SickDiskSimulation extends SeededSimulation {
    private static final Map<String, String> SETTINGS =
            Map.of("replica.lag.time.max.ms", "8000", "demotion.probation.ms", "2000", "demotion.restarts", "3");
    private static final int SICK_MILLIS_MAX = 15_000;

    @Override
    public EventCounts run(long seed) {
        SimWorld world = new SimWorld(seed, List.of(Durability.values()).get(Math.floorMod(seed, 3)), SETTINGS);
        // Under all faults at once, few processes would live long enough to measure their disks.
        SimRandom random = world.chanceOf("kinds of faults");
        List<Fault.Kind> kinds = new ArrayList<>(Faults.KINDS);
        kinds.removeIf(kind -> random.chance(600));
        kinds.add(new Fault.Kind("sick disk", 1_000, 5, SickDiskSimulation::sicken));
        ClusterSimulation simulation = new ClusterSimulation(world, kinds);
        SimCluster cluster = simulation.cluster();
        simulation.run(Map.of(), new Invariant() {
            @Override
            public boolean hasConverged(TopicInfo topic) {
                cluster.nodes.forEach(node -> node.diskDelay.heal());
                return cluster.nodes.stream().noneMatch(node -> Demotion.isDemoted(cluster.image(), node.id));
            }
        });
        cluster.image()
                .entries()
                .get(Demotion.STORED)
                .values()
                .forEach(demotion -> world.events.count(demotion.cause().label() + " demotions"));
        return world.events;
    }

    private static void sicken(FaultWindow window, SimNode node) {
        if (window.random.chance(500)) {
            node.diskDelay.slow(Duration.ofMillis(100 + window.random.nextInt(1_400)));
        } else {
            node.diskDelay.hang(window.random.chance(300));
        }
        window.later(SICK_MILLIS_MAX, node.diskDelay::heal);
    }
}
