package io.rowlock.broker.simulation.share;

import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.simulation.EventCounts;
import io.rowlock.broker.simulation.Fault;
import io.rowlock.broker.simulation.Faults;
import io.rowlock.broker.simulation.SeededSimulation;
import io.rowlock.broker.simulation.SimCluster;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.broker.simulation.SimWorld;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Simulates a share group under faults. */
public class ShareSimulation extends SeededSimulation {
    /** These faults protect only the cluster's main topic from data loss, and not the dead-letter topic. */
    private static final Set<String> OMITTED_FAULTS =
            Set.of("replaced disk", "older copy of a disk", "failing disk", "other durability");

    @Override
    public final EventCounts run(long seed) {
        SimWorld world = new SimWorld(
                seed,
                Durability.FSYNC,
                Map.of(
                        "replica.lag.time.max.ms", "4000",
                        "group.share.min.record.lock.duration.ms", "1000",
                        "group.share.record.lock.duration.ms", "2000",
                        "group.share.delivery.count.limit", "3"));
        SimCluster cluster = new SimCluster(world, 3);
        ShareWorkload workload = new ShareWorkload(cluster);
        Faults faults = new Faults(
                cluster,
                Faults.KINDS.stream()
                        .filter(kind -> !OMITTED_FAULTS.contains(kind.name()))
                        .toList());
        cluster.createTopic(1 + world.random.nextInt(2));
        if (hasDeadLetterTopic()) {
            workload.createDeadLetterTopic();
        }
        cluster.nodes.forEach(SimNode::start);
        advance(cluster, 1);
        workload.start();
        injectFaults(cluster, workload, faults);
        workload.finish();
        // Pauses and late store calls end within this time.
        for (int seconds = 0; seconds < 10 || !workload.hasConverged(cluster.topicInfo()); seconds++) {
            if (seconds > 90) {
                throw new AssertionError("the group has a backlog 90 s after the last fault: "
                        + world.groupStore.shares().contents() + cluster);
            }
            cluster.nodes.forEach(SimNode::start);
            advance(cluster, 1);
        }
        workload.checkFinalState(cluster.topicInfo());
        return world.events;
    }

    void injectFaults(SimCluster cluster, ShareWorkload workload, Faults faults) {
        faults.begin();
        advance(cluster, 20);
        faults.end();
    }

    boolean hasDeadLetterTopic() {
        return true;
    }

    /** The leaders create the dead-letter topic, while the faults have already begun. */
    public static final class NewDeadLetterTopic extends ShareSimulation {
        @Override
        boolean hasDeadLetterTopic() {
            return false;
        }
    }

    /** Loses records that the group has consumed, which the random faults never do. */
    public static final class UncleanElection extends ShareSimulation {
        @Override
        void injectFaults(SimCluster cluster, ShareWorkload workload, Faults unused) {
            advance(cluster, 2);
            cluster.node(2).kill();
            cluster.node(3).kill();
            advance(cluster, 12);
            cluster.node(1).kill();
            cluster.node(2).start();
            cluster.node(3).start();
            advance(cluster, 12);
            if (cluster.topic.id().getLeastSignificantBits() % 2 == 0) {
                cluster.reuseLostOffsets();
            }
            cluster.electUncleanly(partition -> partition.leader() < 0);
            advance(cluster, 5);
        }
    }

    /** Leaders restart while their writes wait for the store, which is rare among all other faults. */
    public static final class SlowStore extends ShareSimulation {
        private static final Set<String> FAULTS = Set.of("restart within milliseconds", "slow and lossy store");

        @Override
        void injectFaults(SimCluster cluster, ShareWorkload workload, Faults unused) {
            List<Fault.Kind> kinds = Faults.KINDS.stream()
                    .filter(kind -> FAULTS.contains(kind.name()))
                    .map(kind -> new Fault.Kind(kind.name(), 1_000, 3, kind.fault()))
                    .toList();
            super.injectFaults(cluster, workload, new Faults(cluster, kinds));
        }
    }

    /** Members fetch from node 1, which does not know that node 2 leads the first partition and confirms acknowledgements. */
    public static final class StaleLeader extends ShareSimulation {
        @Override
        void injectFaults(SimCluster cluster, ShareWorkload workload, Faults unused) {
            SimWorld world = cluster.world;
            advance(cluster, 3);
            world.conditions.cutOffCompletely(1);
            // The members wait for their acknowledgements, so new records stay available on node 1.
            world.scheduler.advance(Duration.ofMillis(500));
            Wait.result(world.store.beginControlledShutdown(
                    1, Objects.requireNonNull(cluster.image().node(1)).brokerEpoch()));
            for (int i = 0; i < 15; i++) {
                world.scheduler.advance(Duration.ofMillis(200));
                new SimShareConsumer(cluster, workload, "late-member-" + i, 0).startAt(i < 4 ? 2 : 1);
            }
            cluster.node(1).kill();
            world.conditions.reach(1);
        }
    }

    private static void advance(SimCluster cluster, int seconds) {
        cluster.world.scheduler.advance(Duration.ofSeconds(seconds));
        cluster.world.requireNoFailure();
    }
}
