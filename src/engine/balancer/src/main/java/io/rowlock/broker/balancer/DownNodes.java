package io.rowlock.broker.balancer;

import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Measures how long each node has been down, or has kept restarting. Time counts only while this node's own lease is steady, because an outage of PostgreSQL
 * keeps healthy nodes from registering again. Not thread-safe.
 */
final class DownNodes {

    private static final long UNREGISTERED = -1;

    /**
     * @param brokerEpoch tells whether the node has run between two checks
     * @param failingNanos the part of {@code nanos} up to the node's latest restart, or all of it if the node is down
     */
    private record Absence(long brokerEpoch, long nanos, long failingNanos) {}

    private Map<Integer, Absence> absences = Map.of();
    private Set<Integer> known = Set.of();
    private long knownAtVersion = -1;

    /**
     * @param steadyNanos the time since the last call, as far as the lease was steady
     * @return the nodes that have been down for {@code deadAfter}
     */
    Set<Integer> update(MetadataImage image, long steadyNanos, Duration deadAfter) {
        if (image.version() != knownAtVersion) {
            known = nodesOf(image);
            knownAtVersion = image.version();
        }
        Map<Integer, Absence> next = new HashMap<>();
        for (int id : known) {
            NodeInfo node = image.node(id);
            boolean down = node == null || !node.isServing();
            boolean restarting = Demotion.causeOf(image, id) == Demotion.Cause.RESTARTS;
            if (down || restarting) {
                long epoch = node == null ? UNREGISTERED : node.brokerEpoch();
                Absence before = absences.get(id);
                if (before == null || (before.brokerEpoch() != epoch && !restarting)) {
                    next.put(id, new Absence(epoch, 0, 0));
                } else {
                    long nanos = before.nanos() + steadyNanos;
                    next.put(
                            id,
                            new Absence(
                                    epoch,
                                    nanos,
                                    down || before.brokerEpoch() != epoch ? nanos : before.failingNanos()));
                }
            }
        }
        absences = next;
        return next.entrySet().stream()
                .filter(each -> each.getValue().failingNanos() >= deadAfter.toNanos())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Includes the nodes that have replicas or are retiring, but are not registered. */
    private static Set<Integer> nodesOf(MetadataImage image) {
        Set<Integer> ids = new HashSet<>(
                ReassignmentConfigs.retiring(image.brokerOverrides().allNodes()));
        image.nodes().forEach(node -> ids.add(node.id()));
        image.topics().forEach(topic -> topic.partitions().forEach(partition -> ids.addAll(partition.replicas())));
        return ids;
    }
}
