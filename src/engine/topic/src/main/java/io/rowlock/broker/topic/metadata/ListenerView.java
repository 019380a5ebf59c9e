package io.rowlock.broker.topic.metadata;

import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The cluster at one metadata version, as the clients of one listener see it. One instance per request. */
final class ListenerView {

    /** A node that is alive and has the listener. */
    record Reachable(NodeInfo node, Endpoint endpoint) {}

    /**
     * A partition's state as reported to clients.
     *
     * @param leader {@link PartitionInfo#NO_LEADER} if the leader is unreachable
     * @param offlineReplicas the unreachable and offline replicas, including any that {@code replicas} hides
     */
    record PartitionState(
            ErrorCode error,
            int leader,
            List<Integer> replicas,
            List<Integer> inSyncReplicas,
            List<Integer> offlineReplicas) {}

    /** The differences in how Metadata versions report unreachable nodes. */
    record VersionRules(boolean hidesUnreachableReplicas, boolean reportsMissingListeners) {

        /** The rules of current versions. */
        static final VersionRules CURRENT = new VersionRules(false, true);
    }

    private final MetadataImage image;
    private final List<Reachable> reachable;
    private final Set<Integer> reachableIds = new HashSet<>();

    ListenerView(MetadataImage image, String listener) {
        this.image = image;
        this.reachable = new ArrayList<>();
        for (NodeInfo node : image.nodes()) {
            Endpoint endpoint = node.endpoints().get(listener);
            if (node.isServing() && endpoint != null) {
                reachable.add(new Reachable(node, endpoint));
                reachableIds.add(node.id());
            }
        }
        reachable.sort(Comparator.comparingInt(each -> each.node().id()));
    }

    /** By node id. */
    List<Reachable> reachable() {
        return reachable;
    }

    /**
     * The node to report as the controller, since any node accepts admin requests. Prefers {@code self}. Returns -1 if
     * no node is reachable.
     */
    int controller(int self) {
        if (reachableIds.contains(self)) {
            return self;
        }
        return reachable.isEmpty() ? -1 : reachable.get(0).node().id();
    }

    PartitionState state(PartitionInfo partition, VersionRules rules) {
        List<Integer> unreachable = unreachable(partition.replicas());
        List<Integer> offline = partition.offlineReplicas().isEmpty() ? unreachable : offline(partition, unreachable);
        List<Integer> replicas = partition.replicas();
        List<Integer> inSync = partition.inSyncReplicas();
        if (rules.hidesUnreachableReplicas() && !unreachable.isEmpty()) {
            replicas = reachable(replicas);
            inSync = reachable(inSync);
        }
        if (!reachableIds.contains(partition.leader())) {
            return new PartitionState(
                    leaderError(partition.leader(), rules), PartitionInfo.NO_LEADER, replicas, inSync, offline);
        }
        boolean someHidden = replicas.size() < partition.replicas().size()
                || inSync.size() < partition.inSyncReplicas().size();
        return new PartitionState(
                someHidden ? ErrorCode.REPLICA_NOT_AVAILABLE : ErrorCode.NONE,
                partition.leader(),
                replicas,
                inSync,
                offline);
    }

    private ErrorCode leaderError(int leader, VersionRules rules) {
        NodeInfo node = image.node(leader);
        return node != null && node.isServing() && rules.reportsMissingListeners()
                ? ErrorCode.LISTENER_NOT_FOUND
                : ErrorCode.LEADER_NOT_AVAILABLE;
    }

    private List<Integer> unreachable(List<Integer> nodes) {
        for (Integer node : nodes) {
            if (!reachableIds.contains(node)) {
                return nodes.stream().filter(id -> !reachableIds.contains(id)).toList();
            }
        }
        return List.of();
    }

    private static List<Integer> offline(PartitionInfo partition, List<Integer> unreachable) {
        return partition.replicas().stream()
                .filter(id ->
                        unreachable.contains(id) || partition.offlineReplicas().contains(id))
                .toList();
    }

    private List<Integer> reachable(List<Integer> nodes) {
        return nodes.stream().filter(reachableIds::contains).toList();
    }
}
