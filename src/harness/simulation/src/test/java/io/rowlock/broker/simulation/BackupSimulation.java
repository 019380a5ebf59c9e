package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link ClusterSimulation} with a bucket that has faults too. Its clients read evicted records. Afterwards all disks are lost, and the
 * leaders must get every record back from the bucket.
 */
public final class BackupSimulation extends SeededSimulation {

    static final Map<String, String> SETTINGS = Map.of(
            "replica.lag.time.max.ms",
            "4000",
            "log.erasure.interval.ms",
            "0",
            "log.initial.task.delay.ms",
            "0",
            "log.retention.check.interval.ms",
            "300");
    public static final Map<String, String> TIERED = Map.of(
            "remote.storage.enable",
            "true",
            "local.retention.ms",
            "200",
            "segment.ms",
            "700",
            "file.delete.delay.ms",
            "100");

    private static final int SECONDS_MAX = 60;

    @Override
    public EventCounts run(long seed) {
        SimWorld world = new SimWorld(seed, List.of(Durability.values()).get(Math.floorMod(seed, 3)), SETTINGS);
        SimBucket bucket = world.addBucket();
        boolean tiered = world.chanceOf("tiered").chance(750);
        ClusterSimulation simulation = new ClusterSimulation(
                world,
                Stream.concat(Faults.KINDS.stream(), bucket.faults().stream()).toList());
        SimCluster cluster = simulation.cluster();
        BackupInvariants invariants = new BackupInvariants(cluster, bucket, tiered);
        simulation.run(tiered ? TIERED : Map.of(), invariants);
        electLeaders(cluster, invariants);
        await(cluster, invariants, "orphans are collected", () -> hasNoOrphans(invariants));
        loseAllDisks(cluster, invariants);
        return world.events;
    }

    private static void electLeaders(SimCluster cluster, BackupInvariants invariants) {
        await(cluster, invariants, "all partitions have leaders", () -> {
            cluster.electUncleanly();
            return cluster.topicInfo().partitions().stream().allMatch(info -> leader(cluster, info) != null);
        });
    }

    private static boolean hasNoOrphans(BackupInvariants invariants) {
        try {
            return invariants.orphans().isEmpty();
        } catch (IOException e) {
            throw BackupInvariants.violation(String.valueOf(e.getMessage()));
        }
    }

    private static void loseAllDisks(SimCluster cluster, BackupInvariants invariants) {
        await(cluster, invariants, "the backup is complete", () -> invariants.hasConverged(cluster.topicInfo()));
        List<List<Long>> before = stableRecords(cluster);
        cluster.nodes.forEach(node -> cluster.replaceDisk(node::replaceDisk));
        cluster.nodes.forEach(SimNode::start);
        electLeaders(cluster, invariants);
        List<List<Long>> after = stableRecords(cluster);
        for (int index = 0; index < before.size(); index++) {
            if (Collections.indexOfSubList(after.get(index), before.get(index)) != 0) {
                throw BackupInvariants.violation("after the loss of all disks, partition " + index + " has "
                        + after.get(index).size() + " of " + before.get(index).size() + " batches");
            }
        }
        cluster.world.events.count("recoveries from the bucket");
    }

    private static @Nullable PartitionView leader(SimCluster cluster, PartitionInfo info) {
        PartitionView view = cluster.view(info.leader(), info.index());
        return view != null && view.status() == PartitionView.Status.LEADING ? view : null;
    }

    /** The checksums of each partition's batches. */
    private static List<List<Long>> stableRecords(SimCluster cluster) {
        List<List<Long>> all = new ArrayList<>();
        for (PartitionInfo info : cluster.topicInfo().partitions()) {
            PartitionView view = Objects.requireNonNull(leader(cluster, info));
            all.add(cluster.batches(info.index(), view.leaderLog()).stream()
                    .filter(batch -> batch.nextOffset() <= view.lastStableOffset())
                    .map(RecordBatch::crc)
                    .toList());
        }
        return all;
    }

    private static void await(SimCluster cluster, BackupInvariants invariants, String what, BooleanSupplier condition) {
        for (int step = 0; !condition.getAsBoolean(); step++) {
            if (step > 5 * SECONDS_MAX) {
                throw BackupInvariants.violation(
                        "it does not happen that " + what + ": " + BackupState.in(cluster.image()) + cluster);
            }
            cluster.world.scheduler.advance(Duration.ofMillis(200));
            cluster.world.requireNoFailure();
            cluster.recordIsr();
            invariants.check(cluster.topicInfo());
        }
    }
}
