package io.rowlock.broker.simulation;

import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.testkit.SimRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** An operator deletes a topic under load and restores it, again and again, under the faults of the nodes, the store and the bucket. */
public final class TopicRestoreSimulation extends SeededSimulation {
    @Override
    public EventCounts run(long seed) {
        SimWorld world = new SimWorld(
                seed,
                Durability.FSYNC,
                BackupScenarios.with(BackupSimulation.SETTINGS, "log.erasure.interval.ms", "2000"));
        SimBucket bucket = world.addBucket();
        bucket.retention = Duration.ofSeconds(10);
        SimCluster cluster = new SimCluster(world, 3);
        // With these, a cluster may lose acknowledged records without any deletion.
        Set<String> lossy =
                Set.of("other durability", "older copy of a disk", seed % 2 == 0 ? "store put back" : "replaced disk");
        // Under all faults at once, few restores would end. Each seed has a share of them.
        SimRandom choice = world.chanceOf("faults");
        Faults faults = new Faults(
                cluster,
                Stream.concat(Faults.KINDS.stream(), bucket.faults().stream())
                        .filter(kind -> !lossy.contains(kind.name()) && choice.chance(300))
                        .toList());
        RestoringOperator operator =
                new RestoringOperator(cluster, bucket, choice.chance(500) ? BackupSimulation.TIERED : Map.of());
        cluster.createTopic(1);
        RestoringOperator.forceDeletions(world);
        cluster.nodes.forEach(SimNode::start);
        advance(operator, world, 3);
        faults.begin();
        advance(operator, world, 25);
        faults.end();
        operator.finish();
        for (int second = 0; !operator.hasConverged(); second++) {
            if (second > 120) {
                throw BackupInvariants.violation("the restores do not end: " + operator + cluster);
            }
            cluster.nodes.forEach(SimNode::start);
            operator.acknowledgeLostTopics();
            advance(operator, world, 1);
        }
        operator.checkFinalState();
        return world.events;
    }

    private static void advance(RestoringOperator operator, SimWorld world, int seconds) {
        for (int step = 0; step < 20 * seconds; step++) {
            world.scheduler.advance(Duration.ofMillis(50));
            world.requireNoFailure();
            operator.step();
        }
    }
}
