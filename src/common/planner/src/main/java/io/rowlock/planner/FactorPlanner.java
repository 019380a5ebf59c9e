package io.rowlock.planner;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Plans a change of the replication factor. It only adds or only removes replicas of a partition, so a raise keeps every copy and a
 * reduction copies nothing.
 */
public final class FactorPlanner {

    private final Map<Integer, String> racks;
    private final Set<Integer> targets;
    private final Map<Integer, Integer> totals = new HashMap<>();
    private final Map<Integer, Integer> inTopic = new HashMap<>();

    /**
     * @param racks the rack of each node that has one. All other nodes count as one rack
     * @param targets the nodes that may receive replicas
     * @param topic the replicas of each partition of the topic
     * @param others the replicas of all other partitions
     */
    public FactorPlanner(
            Map<Integer, String> racks,
            Set<Integer> targets,
            Collection<List<Integer>> topic,
            Collection<List<Integer>> others) {
        this.racks = racks;
        this.targets = new TreeSet<>(targets);
        topic.forEach(replicas -> replicas.forEach(node -> count(node, 1)));
        others.forEach(replicas -> replicas.forEach(node -> totals.merge(node, 1, Integer::sum)));
    }

    /**
     * Returns the new replicas of one partition of the topic. Call it once for each partition.
     *
     * @param inSync the replicas that have all records. They are removed last
     * @throws ImpossiblePlanException if there are too few targets
     */
    public List<Integer> resize(List<Integer> replicas, Collection<Integer> inSync, int factor) {
        List<Integer> next = new ArrayList<>(replicas);
        while (next.size() < factor) {
            int node = bestTarget(next, factor);
            next.add(node);
            count(node, 1);
        }
        while (next.size() > factor) {
            Integer node = leastUseful(next, inSync);
            next.remove(node);
            count(node, -1);
        }
        return List.copyOf(next);
    }

    private int bestTarget(List<Integer> replicas, int factor) {
        return targets.stream()
                .filter(node -> !replicas.contains(node))
                .min(byCrowding(replicas))
                .orElseThrow(() -> new ImpossiblePlanException("A replication factor of " + factor
                        + " needs as many nodes, but only the nodes " + targets
                        + " are up, and neither cordoned nor demoted, as for a full disk. Add or start a node."));
    }

    /** Among replicas in equally crowded racks, the preferred leader stays. */
    private Integer leastUseful(List<Integer> replicas, Collection<Integer> inSync) {
        return Collections.max(
                replicas,
                Comparator.<Integer, Boolean>comparing(node -> !inSync.contains(node))
                        .thenComparing(node -> !targets.contains(node))
                        .thenComparingLong(node -> inRack(replicas, node))
                        .thenComparing(node -> !node.equals(replicas.get(0)))
                        .thenComparing(byCrowding(replicas)));
    }

    private Comparator<Integer> byCrowding(List<Integer> replicas) {
        return Comparator.<Integer>comparingLong(node -> inRack(replicas, node))
                .thenComparingInt(node -> inTopic.getOrDefault(node, 0))
                .thenComparingInt(node -> totals.getOrDefault(node, 0));
    }

    private long inRack(List<Integer> replicas, int node) {
        String rack = racks.getOrDefault(node, "");
        return replicas.stream()
                .filter(each -> racks.getOrDefault(each, "").equals(rack))
                .count();
    }

    private void count(int node, int change) {
        inTopic.merge(node, change, Integer::sum);
        totals.merge(node, change, Integer::sum);
    }
}
