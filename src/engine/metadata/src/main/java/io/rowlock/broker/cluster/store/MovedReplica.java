package io.rowlock.broker.cluster.store;

import static io.rowlock.broker.cluster.image.FieldType.ID;
import static io.rowlock.broker.cluster.image.FieldType.INT;
import static io.rowlock.broker.cluster.image.FieldType.LONG;

import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.loss.UncleanPartitions;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A replica that moved away while its node was down. The entry permits the node to remove the directory, as a running node does at once.
 *
 * <p>The assignment alone would not suffice. PostgreSQL can be restored to before a partition moved to this node, whose directory may then
 * be the only copy. For the same reason, an entry counts only in the metadata history that it was written in.
 */
public record MovedReplica(int nodeId, PartitionId partition) {

    private static final Layout<MovedReplica> KEY = Layout.of(f -> new MovedReplica(
            f.field("node", INT, MovedReplica::nodeId),
            new PartitionId(
                    f.field("topicId", ID, each -> each.partition().topicId()),
                    f.field("partition", INT, each -> each.partition().index()))));

    private static final Layout<Long> VALUE = Layout.of("timeline", LONG);

    /** The {@linkplain ProducerIdFloor#timeline history} of each move. */
    public static final EntryKind<Map<MovedReplica, Long>> STORED =
            new EntryKind<>("moved-replica", rows -> VALUE.decodeAll(KEY, rows));

    /** The directories of further replicas stay. */
    private static final int STORED_MAX = 10_000;

    /**
     * Stores the replicas, except those that an unclean election has bypassed, which may have records that no other has. Also drops the
     * entries of unregistered nodes, which nobody else removes.
     */
    public static void add(EntryEditor entries, Collection<MovedReplica> moved) {
        if (moved.isEmpty() || !entries.get(FeatureLevels.FINALIZED).isEnabled(Feature.SAFE_DEFAULTS)) {
            return;
        }
        Set<Integer> nodes = entries.nodes().stream().map(NodeInfo::id).collect(Collectors.toSet());
        remove(
                entries,
                entries.get(STORED).keySet().stream()
                        .filter(each -> !nodes.contains(each.nodeId()))
                        .toList());
        Set<PartitionId> unclean = entries.get(UncleanPartitions.STORED);
        List<String> timeline = VALUE.encode(entries.get(ProducerIdFloor.STORED));
        Map<List<String>, List<String>> rows = new HashMap<>();
        moved.stream()
                .filter(each -> nodes.contains(each.nodeId()) && !unclean.contains(each.partition()))
                .limit(Math.max(0, STORED_MAX - entries.get(STORED).size()))
                .forEach(each -> rows.put(KEY.encode(each), timeline));
        entries.update(STORED, rows, Set.of());
    }

    /** After an election that may have lost records, a former replica can be the last to have them. */
    public static void keepDirectoriesOf(EntryEditor entries, Set<PartitionId> partitions) {
        remove(
                entries,
                entries.get(STORED).keySet().stream()
                        .filter(each -> partitions.contains(each.partition()))
                        .toList());
    }

    public static void remove(EntryEditor entries, Collection<MovedReplica> replicas) {
        entries.update(STORED, Map.of(), replicas.stream().map(KEY::encode).collect(Collectors.toSet()));
    }

    /**
     * Whether the node may remove its directory now, because another node leads and no election can need this replica. That includes a
     * partition that has moved back, where the old log would bring back the keys whose tombstones are gone.
     */
    public boolean isObsolete(MetadataImage image) {
        PartitionInfo info = image.partition(partition);
        return isStoredInThisHistory(image)
                && info != null
                && info.leader() != PartitionInfo.NO_LEADER
                && info.leader() != nodeId
                && !info.inSyncReplicas().contains(nodeId)
                && !info.elr().replicas().contains(nodeId)
                && !image.entries().get(UncleanPartitions.STORED).contains(partition);
    }

    /** The node's entries that it no longer needs once it has removed the obsolete directories of partitions that it is not assigned. */
    public static List<MovedReplica> finished(MetadataImage image, int nodeId) {
        return image.entries().get(STORED).keySet().stream()
                .filter(each -> each.nodeId() == nodeId && each.isFinished(image))
                .toList();
    }

    private boolean isFinished(MetadataImage image) {
        PartitionInfo info = image.partition(partition);
        if (info == null || !isStoredInThisHistory(image)) {
            return true;
        }
        return info.replicas().contains(nodeId) ? info.inSyncReplicas().contains(nodeId) : isObsolete(image);
    }

    private boolean isStoredInThisHistory(MetadataImage image) {
        Long timeline = image.entries().get(STORED).get(this);
        return timeline != null && timeline == ProducerIdFloor.timeline(image);
    }
}
