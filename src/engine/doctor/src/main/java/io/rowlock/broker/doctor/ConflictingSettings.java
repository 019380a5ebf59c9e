package io.rowlock.broker.doctor;

import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds settings of running nodes that do not fit together. Not thread-safe. */
final class ConflictingSettings {
    private int firstNode;
    private String firstRetention = "";

    static List<String> ofAddresses(MetadataImage image) {
        Map<Endpoint, Set<Integer>> nodes = new HashMap<>();
        image.nodes().stream()
                .filter(NodeInfo::isServing)
                .forEach(node -> neededEndpoints(node)
                        .forEach(endpoint -> nodes.computeIfAbsent(endpoint, any -> new TreeSet<>())
                                .add(node.id())));
        return nodes.entrySet().stream()
                .filter(each -> each.getValue().size() > 1)
                .map(each -> "The nodes " + each.getValue() + " advertise the same address "
                        + each.getKey().host() + ":" + each.getKey().port() + ", so clients cannot reach each of them.")
                .sorted()
                .toList();
    }

    /** A node with external listeners for peers and for clients may keep another one on the loopback address of its own host. */
    private static Collection<Endpoint> neededEndpoints(NodeInfo node) {
        List<Endpoint> external = node.endpoints().values().stream()
                .filter(each -> !each.host().matches("localhost|127\\..*|::1"))
                .toList();
        return external.size() > 1 ? external : node.endpoints().values();
    }

    /** Compares a node's default retention with the first one that was reported. */
    Optional<String> ofRetention(int node, String retention) {
        if (firstRetention.isEmpty()) {
            firstNode = node;
            firstRetention = retention;
        }
        return retention.isEmpty() || retention.equals(firstRetention)
                ? Optional.empty()
                : Optional.of("The default retention of node " + firstNode + " is " + firstRetention + ". That of node "
                        + node + " is " + retention
                        + ". All replicas delete records by the default of their current leader.");
    }
}
