package io.rowlock.broker.balancer.plan;

import io.rowlock.broker.cluster.balance.MoveReason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The use of each node's disk, including the running and planned moves. */
final class Disks {

    /** The distance between the limits, in percentage points. */
    private static final int MARGIN = 10;

    private final Map<Integer, DiskReport> reports;
    private final int reliefPercent;
    private final Map<Integer, Long> incoming = new HashMap<>();
    private final Map<Integer, Long> outgoing = new HashMap<>();

    Disks(Map<Integer, DiskReport> reports, int reliefPercent) {
        this.reports = reports;
        this.reliefPercent = reliefPercent;
    }

    /** A fuller node gives up replicas. */
    int reliefPercent() {
        return reliefPercent;
    }

    /** How far a move may fill a node. */
    int limitPercent(MoveReason reason) {
        boolean needed = reason.compareTo(MoveReason.REPLICATION_FACTOR) <= 0;
        return needed ? Math.min(100, reliefPercent + MARGIN) : reliefPercent - MARGIN;
    }

    boolean hasReported(int node) {
        return reports.containsKey(node);
    }

    /** Returns the estimated size of a complete replica. */
    long size(PlannedPartition partition) {
        long size = 0;
        for (int node : partition.info.inSyncReplicas()) {
            DiskReport report = reports.get(node);
            size = report == null
                    ? size
                    : Math.max(size, report.replicas().getOrDefault(partition.id, report.othersMax()));
        }
        return size;
    }

    /** Counts a move to these replicas. */
    void count(PlannedPartition partition, List<Integer> adding, List<Integer> target) {
        long size = size(partition);
        adding.forEach(node -> incoming.merge(node, Math.max(0, size - listedSize(node, partition)), Long::sum));
        partition.info.replicas().stream()
                .filter(node -> !target.contains(node))
                .forEach(node -> outgoing.merge(node, listedSize(node, partition), Long::sum));
    }

    /** Returns 0 unless the replica is one of the node's largest. */
    long listedSize(int node, PlannedPartition partition) {
        DiskReport report = reports.get(node);
        return report == null ? 0 : report.replicas().getOrDefault(partition.id, 0L);
    }

    /** Whether the node has room for these bytes. Replicas that leave do not count, because they may leave last. */
    boolean fits(int node, long bytes, MoveReason reason) {
        return hasReported(node) && projectedPercent(node, bytes) < limitPercent(reason);
    }

    /** The node's use once its incoming replicas and these bytes have arrived. */
    double projectedPercent(int node, long bytes) {
        return percent(node, incoming.getOrDefault(node, 0L) + bytes);
    }

    /** Whether the node is fuller already than any move may make it. */
    boolean isOverfull(int node) {
        return percent(node, 0) >= limitPercent(MoveReason.DEAD_NODE);
    }

    /** Whether the node is too full even without the replicas that leave. */
    boolean needsRelief(int node) {
        return percent(node, -outgoing.getOrDefault(node, 0L)) > reliefPercent;
    }

    /** As {@code df} computes it. Returns 0 for a node without a report. */
    private double percent(int node, long moreBytes) {
        DiskReport report = reports.get(node);
        return report == null
                ? 0
                : 100
                        * ((double) report.usedBytes() + moreBytes)
                        / Math.max(1, (double) report.usedBytes() + report.usableBytes());
    }
}
