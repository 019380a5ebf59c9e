package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.testkit.SimDisk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the disks that hold all acknowledged records. If all of them are replaced, only an unclean election gives the
 * partition a leader. A restored store has forgotten the ISR, however, and elects the best remaining replica.
 */
final class IsrDiskTracker {
    private final List<SimNode> nodes;
    /** The last ISR members and the disks with which they joined, by partition and node. */
    private final List<Map<Integer, SimDisk>> disks = new ArrayList<>();
    /** The partitions with an empty ISR. Their next member counts with the disk that it has then. */
    private final Set<Integer> ended = new HashSet<>();
    /** The partitions whose ISR has been empty since the store was restored. */
    private final Set<Integer> forgotten = new HashSet<>();

    /** By partition, the last ISR and ELR members with their {@link SimNode#registeredLossyStarts} at that time. */
    private final Map<Integer, Map<Integer, Integer>> starts = new HashMap<>();

    IsrDiskTracker(List<SimNode> nodes, int partitions) {
        this.nodes = nodes;
        for (int i = 0; i < partitions; i++) {
            disks.add(Map.of());
        }
    }

    /** @param info the state in a store that is not rolled back */
    void update(TopicInfo info) {
        for (PartitionInfo each : info.partitions()) {
            int partition = each.index();
            if (each.inSyncReplicas().isEmpty()) {
                ended.add(partition);
                continue;
            }
            Map<Integer, SimDisk> before = ended.remove(partition) ? Map.of() : disks.get(partition);
            Map<Integer, SimDisk> now = new HashMap<>();
            each.inSyncReplicas()
                    .forEach(id -> now.put(
                            id, before.getOrDefault(id, nodes.get(id - 1).disk())));
            disks.set(partition, now);
            forgotten.remove(partition);
            Map<Integer, Integer> members = new HashMap<>();
            for (SimNode node : nodes) {
                if (now.containsKey(node.id) || each.elr().replicas().contains(node.id)) {
                    members.put(node.id, node.registeredLossyStarts());
                }
            }
            starts.put(partition, members);
        }
    }

    void onStoreRestored() {
        starts.clear();
        for (int partition = 0; partition < disks.size(); partition++) {
            ended.add(partition);
            forgotten.add(partition);
        }
    }

    /** The partitions that have no complete disk left, without the store knowing. */
    List<Integer> lost() {
        return forgotten.stream()
                .filter(partition -> disks.get(partition).entrySet().stream()
                        .noneMatch(each -> nodes.get(each.getKey() - 1).disk() == each.getValue()))
                .sorted()
                .toList();
    }

    /** Whether a fault explains an empty ISR. In a restored store, any node may have been the last member. */
    boolean lastIsrMayLackRecords(int partition) {
        Map<Integer, Integer> members = starts.get(partition);
        return nodes.stream()
                .anyMatch(node ->
                        node.lossyStarts() > (members == null ? 0 : members.getOrDefault(node.id, Integer.MAX_VALUE)));
    }
}
