package io.rowlock.admin;

import io.rowlock.client.TopicPartition;
import io.rowlock.planner.Move;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state that a run of moves polls.
 *
 * @param cordoned includes the retiring nodes
 * @param throttle the rate of reassignments in bytes per second, or {@link Long#MAX_VALUE}
 * @param ongoing the running reassignments, from their original to their target replicas
 */
public record ClusterState(
        Map<Integer, Node> nodes,
        Set<Integer> cordoned,
        Set<Integer> retiring,
        long throttle,
        Map<TopicPartition, Move<TopicPartition>> ongoing) {

    public static final String CORDONED_NODE_IDS = "cordoned.node.ids";
    public static final String RETIRING_NODE_IDS = "retiring.node.ids";
    private static final String DEMOTED_NODE_IDS = "demoted.node.ids";
    public static final String THROTTLED_RATE = "reassignment.throttled.rate";

    public static ClusterState read(AdminSession session) {
        Map<Integer, Node> nodes = session.cluster().nodes();
        Map<String, String> configs = Configs.ofAllNodes(session).values();
        Set<Integer> retiring = ids(configs, RETIRING_NODE_IDS);
        Set<Integer> cordoned = ids(configs, CORDONED_NODE_IDS);
        cordoned.addAll(retiring);
        return new ClusterState(
                nodes,
                cordoned,
                retiring,
                configs.containsKey(THROTTLED_RATE) ? Long.parseLong(configs.get(THROTTLED_RATE)) : Long.MAX_VALUE,
                new Reassignments(session).list());
    }

    /** The nodes that should get no replicas, because their disk is full or slow, or they keep restarting. */
    public static Set<Integer> demoted(AdminSession session) {
        return ids(Map.of(DEMOTED_NODE_IDS, Configs.ofAllNodes(session).derived(DEMOTED_NODE_IDS)), DEMOTED_NODE_IDS);
    }

    /** Reads a setting that lists nodes. */
    public static Set<Integer> ids(Map<String, String> configs, String name) {
        return Stream.of(configs.getOrDefault(name, "").split(","))
                .filter(id -> !id.isEmpty())
                .map(Integer::valueOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public boolean isUp(int id) {
        Node node = nodes.get(id);
        return node != null && node.up();
    }

    /** The rack of each node, or else its host. */
    public Map<Integer, String> racks() {
        return nodes.values().stream()
                .collect(Collectors.toMap(
                        Node::id,
                        node -> Objects.requireNonNullElse(
                                node.rack(), node.address().host())));
    }

    /** The nodes that may receive replicas. */
    public Set<Integer> targets(Set<Integer> leaving) {
        return nodes.keySet().stream()
                .filter(id -> isUp(id) && !leaving.contains(id) && !cordoned.contains(id))
                .collect(Collectors.toSet());
    }

    /** The nodes that are down, and that the moves need as a source or a target. */
    public Set<Integer> awaitedBy(Collection<Move<TopicPartition>> moves) {
        return moves.stream()
                .flatMap(move -> move.from().stream().anyMatch(this::isUp) ? move.to().stream() : move.from().stream())
                .filter(id -> !isUp(id))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public List<Integer> live() {
        return nodes.keySet().stream().filter(this::isUp).toList();
    }
}
