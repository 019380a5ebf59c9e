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
    /** By partition, then by node: who was in sync last, and the disk with which it came to that. */
    private final List<Map<Integer, SimDisk>> disks = new ArrayList<>();
    /** Partitions of which nobody is in sync: whoever is next begins with the disk that it has then. */
    private final Set<Integer> ended = new HashSet<>();
    /** Partitions of which the store was put back, and nobody has been in sync since. */
    private final Set<Integer> forgotten = new HashSet<>();

    IsrDiskTracker(List<SimNode> nodes, int partitions) {
        this.nodes = nodes;
        for (int i = 0; i < partitions; i++) {
            disks.add(Map.of());
        }
    }

    /** @param info as a store has it that is not older than before */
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
        }
    }

    void onStoreRestored() {
        for (int partition = 0; partition < disks.size(); partition++) {
            ended.add(partition);
            forgotten.add(partition);
        }
    }

    /** The partitions of which no disk has everything any more, and the store does not know that. */
    List<Integer> lost() {
        return forgotten.stream()
                .filter(partition -> disks.get(partition).entrySet().stream()
                        .noneMatch(each -> nodes.get(each.getKey() - 1).disk() == each.getValue()))
                .sorted()
                .toList();
    }
}
