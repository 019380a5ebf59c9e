package io.rowlock.admin;

import io.rowlock.client.TopicPartition;
import io.rowlock.planner.Assignment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Lowers the replication factors that follow the number of nodes, in a plan that removes nodes. */
public final class AutomaticFactors {

    private static final String LOWEST_FACTOR = "lowest.replication.factor";

    private AutomaticFactors() {}

    /** Returns the topics whose replication factor follows the number of nodes. */
    public static Set<String> among(AdminSession session, List<String> topics) {
        Set<String> automatic = new HashSet<>();
        TopicDefinitions.readSettings(session, topics, false, List.of(LOWEST_FACTOR), (topic, settings) -> {
            if (settings.values().stream()
                    .anyMatch(each -> each.name().equals(LOWEST_FACTOR) && each.value() != null)) {
                automatic.add(topic);
            }
        });
        return automatic;
    }

    /**
     * Drops the replicas of leaving nodes that no remaining node could take, even one that is down. Other topics stay as they are.
     *
     * @param returning the cordoned nodes that are about to take replicas again
     */
    public static List<Assignment<TopicPartition>> shrink(
            AdminSession session,
            ClusterState state,
            List<Assignment<TopicPartition>> assignments,
            Set<Integer> leaving,
            Set<Integer> returning) {
        long remaining = state.nodes().keySet().stream()
                .filter(id -> !leaving.contains(id) && (!state.cordoned().contains(id) || returning.contains(id)))
                .count();
        Map<String, String> lowest = new HashMap<>();
        List<Assignment<TopicPartition>> shrunk = new ArrayList<>();
        for (Assignment<TopicPartition> each : assignments) {
            List<Integer> replicas = new ArrayList<>(each.replicas());
            if (replicas.size() > remaining) {
                String floor = lowest.computeIfAbsent(
                        each.topic(), topic -> Configs.ofTopic(session, topic).derived(LOWEST_FACTOR));
                if (!floor.isEmpty() && Integer.parseInt(floor) <= remaining) {
                    replicas.removeAll(replicas.stream()
                            .filter(leaving::contains)
                            .sorted(Comparator.comparing(state::isUp))
                            .limit(replicas.size() - remaining)
                            .toList());
                }
            }
            shrunk.add(new Assignment<>(each.partition(), each.topic(), List.copyOf(replicas)));
        }
        return shrunk;
    }
}
