package io.rowlock.broker.balancer.plan;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.placement.Redundancy;
import io.rowlock.broker.config.BrokerSettings;
import java.util.List;

/** A partition during one check. */
final class PlannedPartition {

    final PartitionId id;
    final String topic;
    final PartitionInfo info;

    /** Whether its replication factor follows the number of nodes. */
    final boolean automatic;

    /** The topic's own {@code min.insync.replicas}, or 1. */
    final int lowestFactor;

    /** The replicas once its running or planned move is complete. */
    List<Integer> target;

    /** Whether this check must not change it, because it has a running or planned move. */
    boolean busy;

    PlannedPartition(TopicInfo topic, PartitionInfo info) {
        this.id = new PartitionId(topic.id(), info.index());
        this.topic = topic.name();
        this.info = info;
        this.lowestFactor = Math.max(1, BrokerSettings.DEFAULTS.explicitMinIsr(topic.configs()));
        this.automatic = Redundancy.isAutomatic(topic.configs());
        this.target = info.targetReplicas();
        this.busy = info.isReassigning();
    }

    boolean hasLeader() {
        return info.leader() != PartitionInfo.NO_LEADER;
    }

    /** Whether it has a leader, and all its replicas are in the ISR. */
    boolean isHealthy() {
        return hasLeader() && info.inSyncReplicas().containsAll(target);
    }

    /** Returns the nodes that must copy the partition to reach these replicas. */
    List<Integer> addedBy(List<Integer> replicas) {
        return replicas.stream().filter(node -> !info.replicas().contains(node)).toList();
    }

    /** Returns a copy of the replicas in which one node takes the place of another. */
    static List<Integer> replace(List<Integer> replicas, int from, int to) {
        return replicas.stream().map(node -> node == from ? to : node).toList();
    }
}
