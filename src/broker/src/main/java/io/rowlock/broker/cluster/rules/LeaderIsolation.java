package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.image.PartitionInfo;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What live nodes say of one that they do not hear, though it keeps its lease, as where the way between nodes alone is cut.
 *
 * @param isolatedNode whom they do not hear
 * @param reachableByReporter whom each of them hears, by its node id
 */
public record LeaderIsolation(int isolatedNode, Map<Integer, Set<Integer>> reachableByReporter) {

    /** With fewer nobody is better off. */
    public static final int CONNECTED_REPLICAS_MIN = 2;

    public LeaderIsolation {
        reachableByReporter = Map.copyOf(reachableByReporter);
    }

    /** Whether one of the witnesses hears another one: without that no partition gets another leader, and none has to be looked at. */
    public boolean anyReportersConnected() {
        return reachableByReporter.entrySet().stream()
                .anyMatch(one -> one.getValue().stream()
                        .anyMatch(heard -> !heard.equals(one.getKey()) && reachableByReporter.containsKey(heard)));
    }

    /**
     * The partition with another leader, if the silent one leads it, lacks followers to acknowledge anything to all, and another
     * one has them; else the partition itself. The new leader is heard by as many as it takes, so that it does not lose the
     * partition for the same reason; and it has everything that was acknowledged to all.
     */
    public PartitionInfo moveLeadership(PartitionInfo p) {
        // The leader may not have promised anything yet: it does so when it first changes the in-sync replicas.
        int wanted = Math.max(CONNECTED_REPLICAS_MIN, p.elr().minIsr());
        if (p.leader() != isolatedNode
                || without(p.inSyncReplicas(), reachableByReporter.keySet()).size() >= wanted) {
            return p;
        }
        for (int candidate : p.replicas()) {
            boolean inSync = p.inSyncReplicas().contains(candidate);
            if (reachableByReporter.containsKey(candidate)
                    && !p.offlineReplicas().contains(candidate)
                    && (inSync || p.elr().replicas().contains(candidate))) {
                List<Integer> together = replicasReaching(candidate, p.replicas());
                if (together.size() >= wanted) {
                    return p.withLeader(
                            candidate,
                            inSync
                                    ? p.inSyncReplicas().stream()
                                            .filter(together::contains)
                                            .toList()
                                    : List.of(candidate));
                }
            }
        }
        return p;
    }

    private static List<Integer> without(List<Integer> all, Set<Integer> some) {
        return all.stream().filter(id -> !some.contains(id)).toList();
    }

    /** Itself among them. */
    private List<Integer> replicasReaching(int candidate, List<Integer> replicas) {
        return replicas.stream()
                .filter(id -> id == candidate
                        || reachableByReporter.getOrDefault(id, Set.of()).contains(candidate))
                .toList();
    }
}
