package io.rowlock.broker.topic;

import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.placement.ReplicaPlacer;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import io.rowlock.broker.topic.TopicDecision.Reject;
import io.rowlock.ports.RandomSource;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Assigns the replicas of new partitions to nodes, or validates a manual assignment. */
public final class Placement {

    private final MetadataImage image;
    private final List<NodeInfo> active;
    private final List<NodeInfo> uncordoned;
    private final List<NodeInfo> healthy;

    /** The ids of the registered nodes that are neither active nor cordoned. */
    private final List<Integer> down;

    private final boolean anyFull;
    private final Map<List<NodeInfo>, ReplicaPlacer> placers = new HashMap<>();

    Placement(MetadataImage image) {
        this.image = image;
        this.active = image.nodes().stream()
                .filter(NodeInfo::isActive)
                .sorted(Comparator.comparingInt(NodeInfo::id))
                .toList();
        Set<Integer> cordoned =
                ReassignmentConfigs.cordoned(image.brokerOverrides().allNodes());
        this.uncordoned =
                active.stream().filter(node -> !cordoned.contains(node.id())).toList();
        this.anyFull =
                uncordoned.stream().anyMatch(node -> Demotion.causeOf(image, node.id()) == Demotion.Cause.FULL_DISK);
        this.down = image.nodes().stream()
                .filter(node -> !node.isActive() && !cordoned.contains(node.id()))
                .map(NodeInfo::id)
                .sorted()
                .toList();
        this.healthy = uncordoned.stream()
                .filter(node -> !Demotion.isDemoted(image, node.id()))
                .toList();
    }

    /** Returns the error if this replication factor (1 or more) cannot be reached, otherwise null. */
    @Nullable
    Reject checkReplicationFactor(int replicationFactor) {
        String reason = null;
        if (active.isEmpty()) {
            reason = "All brokers are currently fenced.";
        } else if (replicationFactor > image.nodes().size()) {
            reason = "The target replication factor of " + replicationFactor + " cannot be reached because only "
                    + image.nodes().size() + " broker(s) are registered.";
        } else if (replicationFactor > uncordoned.size() + down.size()) {
            reason = "Only " + (uncordoned.size() + down.size()) + " of "
                    + image.nodes().size()
                    + " broker(s) are not cordoned. Add a node, or run rowlock cluster uncordon.";
        } else if (uncordoned.isEmpty()) {
            reason = "All brokers that are up are cordoned. Start a node, or run rowlock cluster uncordon.";
        }
        return reason == null
                ? null
                : new Reject(
                        ErrorCode.INVALID_REPLICATION_FACTOR,
                        "Unable to replicate the partition " + replicationFactor + " time(s): " + reason);
    }

    /**
     * Replicas for the partitions of a new topic on nodes that are not cordoned, as {@link ReplicaPlacer} chooses them. A node that is
     * demoted or down gets a replica only if the others are too few, and comes last in the order of leaders.
     *
     * @param replicationFactor that was {@linkplain #checkReplicationFactor checked}
     */
    List<List<Integer>> spread(int partitions, int replicationFactor, RandomSource random) {
        return spread(List.of(), partitions, replicationFactor, random);
    }

    /** As {@link #spread(int, int, RandomSource)}, for a topic that has partitions with the {@code existing} replicas. */
    List<List<Integer>> spread(
            List<List<Integer>> existing, int partitions, int replicationFactor, RandomSource random) {
        boolean skipsDemoted =
                healthy.size() >= replicationFactor && racks(healthy) >= Math.min(replicationFactor, racks(uncordoned));
        // A full node cannot store its replica, so a better spread over racks is no reason to choose it.
        List<NodeInfo> nodes = skipsDemoted || (anyFull && !healthy.isEmpty()) ? healthy : uncordoned;
        return placers
                .computeIfAbsent(nodes, any -> new ReplicaPlacer(nodes, random))
                .place(existing, partitions, Math.min(replicationFactor, nodes.size()))
                .stream()
                .map(placed -> completed(placed, replicationFactor, random))
                .toList();
    }

    private List<Integer> completed(List<Integer> placed, int replicationFactor, RandomSource random) {
        List<Integer> replicas = new ArrayList<>(placed);
        replicas.sort(Comparator.comparing(id -> Demotion.isDemoted(image, id)));
        if (replicas.size() == replicationFactor) {
            return List.copyOf(replicas);
        }
        for (List<Integer> others :
                List.of(uncordoned.stream().map(NodeInfo::id).toList(), down)) {
            List<Integer> free = new ArrayList<>(others);
            free.removeAll(replicas);
            while (replicas.size() < replicationFactor && !free.isEmpty()) {
                replicas.add(free.remove(random.nextInt(free.size())));
            }
        }
        return List.copyOf(replicas);
    }

    private static long racks(List<NodeInfo> nodes) {
        return nodes.stream().map(NodeInfo::failureDomain).distinct().count();
    }

    /** Returns the error for an invalid manual assignment, otherwise null. */
    @Nullable
    Reject checkManual(List<CreatableReplicaAssignment> assignments) {
        Set<Integer> seen = new HashSet<>();
        int firstSize = assignments.get(0).brokerIds().size();
        for (CreatableReplicaAssignment assignment : assignments) {
            if (!seen.add(assignment.partitionIndex())) {
                return invalidAssignment(
                        "Found multiple manual partition assignments for partition " + assignment.partitionIndex());
            }
            String problem = problem(assignment.partitionIndex(), assignment.brokerIds(), firstSize);
            if (problem != null) {
                return invalidAssignment(problem);
            }
        }
        for (int i = 0; i < assignments.size(); i++) {
            if (!seen.contains(i)) {
                return invalidAssignment("partitions should be a consecutive 0-based integer sequence");
            }
        }
        return null;
    }

    /** The replicas of a manual assignment, which was checked, in order of the partitions' indexes. */
    static List<List<Integer>> manual(List<CreatableReplicaAssignment> assignments) {
        TreeMap<Integer, List<Integer>> byIndex = new TreeMap<>();
        assignments.forEach(assignment -> byIndex.put(assignment.partitionIndex(), assignment.brokerIds()));
        return List.copyOf(byIndex.values());
    }

    /**
     * Returns the error for an invalid manual assignment of partitions from {@code firstIndex} on, otherwise null.
     *
     * @param replicationFactor that of the topic's existing partitions
     */
    @Nullable
    Reject checkAdded(int firstIndex, List<List<Integer>> replicas, int replicationFactor) {
        for (int i = 0; i < replicas.size(); i++) {
            String problem = problem(firstIndex + i, replicas.get(i), replicationFactor);
            if (problem != null) {
                return invalidAssignment(problem);
            }
        }
        return null;
    }

    private @Nullable String problem(int partition, List<Integer> nodes, int replicationFactor) {
        String problem = problem(image, nodes, List.of());
        if (problem != null) {
            return problem;
        }
        if (nodes.size() != replicationFactor) {
            return "The manual partition assignment includes a partition with " + nodes.size()
                    + " replica(s), but this is not consistent with previous partitions, which have "
                    + replicationFactor + " replica(s).";
        }
        if (active.stream().noneMatch(node -> nodes.contains(node.id()))) {
            return "All brokers specified in the manual partition assignment for partition " + partition
                    + " are fenced or in controlled shutdown.";
        }
        return null;
    }

    /**
     * Returns the error if this replica list is invalid for any replication factor, otherwise null.
     *
     * @param current the partition's replicas, which may stay on retiring nodes
     */
    public static @Nullable String problem(MetadataImage image, List<Integer> nodes, List<Integer> current) {
        if (nodes.isEmpty()) {
            return "The manual partition assignment includes an empty replica list.";
        }
        Set<Integer> retiring =
                ReassignmentConfigs.retiring(image.brokerOverrides().allNodes());
        Set<Integer> distinct = new HashSet<>();
        for (int node : nodes.stream().sorted().toList()) {
            if (image.node(node) == null) {
                return "The manual partition assignment includes broker " + node
                        + ", but no such broker is registered.";
            }
            if (retiring.contains(node) && !current.contains(node)) {
                return "The manual partition assignment includes broker " + node
                        + ", which is retiring. Choose another one, or run rowlock cluster uncordon " + node + ".";
            }
            if (!distinct.add(node)) {
                return "The manual partition assignment includes the broker " + node + " more than once.";
            }
        }
        return null;
    }

    private static Reject invalidAssignment(String message) {
        return new Reject(ErrorCode.INVALID_REPLICA_ASSIGNMENT, message);
    }
}
