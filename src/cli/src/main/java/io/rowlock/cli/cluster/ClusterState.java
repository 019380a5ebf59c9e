package io.rowlock.cli.cluster;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.Configs;
import io.rowlock.admin.Node;
import io.rowlock.admin.plan.Move;
import io.rowlock.client.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state that a run of moves polls.
 *
 * @param throttle the rate of reassignments in bytes per second, or {@link Long#MAX_VALUE}
 * @param ongoing the running reassignments, from their original to their target replicas
 */
record ClusterState(Map<Integer, Node> nodes, Set<Integer> cordoned, long throttle, Map<TopicPartition, Move> ongoing) {

    static final String CORDONED_NODE_IDS = "cordoned.node.ids";
    static final String THROTTLED_RATE = "reassignment.throttled.rate";

    static ClusterState read(AdminSession session) {
        Map<Integer, Node> nodes = session.cluster().nodes();
        Map<String, String> configs = Configs.ofAllNodes(session).values();
        return new ClusterState(
                nodes,
                Stream.of(configs.getOrDefault(CORDONED_NODE_IDS, "").split(","))
                        .filter(id -> !id.isEmpty())
                        .map(Integer::valueOf)
                        .collect(Collectors.toCollection(TreeSet::new)),
                configs.containsKey(THROTTLED_RATE) ? Long.parseLong(configs.get(THROTTLED_RATE)) : Long.MAX_VALUE,
                new Reassignments(session).list());
    }

    boolean isUp(int id) {
        Node node = nodes.get(id);
        return node != null && node.up();
    }

    List<Integer> live() {
        return nodes.keySet().stream().filter(this::isUp).toList();
    }
}
