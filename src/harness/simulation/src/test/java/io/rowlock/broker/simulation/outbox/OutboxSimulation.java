package io.rowlock.broker.simulation.outbox;

import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.simulation.EventCounts;
import io.rowlock.broker.simulation.Faults;
import io.rowlock.broker.simulation.SeededSimulation;
import io.rowlock.broker.simulation.SimCluster;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.broker.simulation.SimOutbox;
import io.rowlock.broker.simulation.SimWorld;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Simulates a cluster that relays outboxes under all faults. */
public final class OutboxSimulation extends SeededSimulation {
    private final SimOutbox.MoveBug bug;

    public OutboxSimulation() {
        this(SimOutbox.MoveBug.NONE);
    }

    OutboxSimulation(SimOutbox.MoveBug bug) {
        this.bug = bug;
    }

    @Override
    public EventCounts run(long seed) {
        SimWorld world = new SimWorld(
                seed,
                List.of(Durability.values()).get(Math.floorMod(seed, 3)),
                Map.of("replica.lag.time.max.ms", "4000", "producer.id.expiration.ms", "1"));
        SimCluster cluster = new SimCluster(world, 3);
        OutboxWorkload workload = new OutboxWorkload(cluster);
        world.outboxes.forEach(outbox -> outbox.bug = bug);
        Faults faults = new Faults(cluster, Faults.KINDS);
        cluster.createTopic(1 + world.random.nextInt(2));
        cluster.nodes.forEach(SimNode::start);
        faults.begin();
        advance(cluster, workload, 20);
        faults.end();
        workload.finish();
        for (int seconds = 0; !workload.hasConverged(cluster.topicInfo()); seconds++) {
            if (seconds > 90) {
                workload.checkNoDuplicates(cluster.topicInfo());
                throw new AssertionError(
                        "the outboxes are not empty 90 s after the last fault: " + world.outboxes + cluster);
            }
            cluster.nodes.forEach(SimNode::start);
            cluster.electUncleanly();
            advance(cluster, workload, 1);
        }
        workload.checkFinalState(cluster.topicInfo());
        return world.events;
    }

    static void advance(SimCluster cluster, OutboxWorkload workload, int seconds) {
        for (int step = 0; step < 50 * seconds; step++) {
            cluster.world.scheduler.advance(Duration.ofMillis(20));
            cluster.world.requireNoFailure();
            cluster.recordIsr();
            workload.check(cluster.topicInfo());
        }
    }
}
