package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.store.MovedReplica;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** One run of a rule: its reader, and the changes that it has decided on. The store writes them afterwards. Not thread-safe. */
public final class MetadataTransaction {

    private final MetadataReader reader;
    private final List<MetadataChange> changes = new ArrayList<>();
    private final ChangeSummary summary = new ChangeSummary();
    private final TransactionEntries entries = new TransactionEntries(this);
    private MetadataReader.@Nullable Cluster cluster;

    public MetadataTransaction(MetadataReader reader) {
        this.reader = reader;
    }

    /** Passes the changes to a store's table mapping, in order. */
    public void writeTo(MetadataWriter writer) {
        changes.forEach(change -> change.writeTo(writer));
    }

    /** If this is not empty, the store records it under {@link #version()}. */
    public ChangeSummary summary() {
        return summary;
    }

    /** The new state of the partitions that {@link ChangeSummary#partitions} lists, by topic. A later entry replaces an earlier one. */
    public Map<UUID, List<PartitionInfo>> changedPartitions() {
        Map<UUID, List<PartitionInfo>> byTopic = new LinkedHashMap<>();
        for (MetadataChange change : changes) {
            if (change instanceof MetadataChange.PartitionsChanged changed) {
                changed.partitions()
                        .forEach((id, row) -> byTopic.computeIfAbsent(id.topicId(), any -> new ArrayList<>())
                                .add(row.info()));
            }
        }
        return byTopic;
    }

    /** The first version that contains the changes so far. */
    public long version() {
        return cluster().version() + (summary.isEmpty() ? 0 : 1);
    }

    /** The highest broker epoch in use after the changes. */
    public long lastBrokerEpoch() {
        return cluster().lastBrokerEpoch();
    }

    MetadataReader read() {
        return reader;
    }

    TransactionEntries entries() {
        return entries;
    }

    void add(MetadataChange change) {
        changes.add(change);
        change.addTo(summary);
    }

    /**
     * Applies {@code rule} to each partition, and adds those that it changes.
     *
     * @return the number of changed partitions
     */
    int update(
            Map<PartitionId, StoredPartition> partitions,
            BiFunction<PartitionId, StoredPartition, StoredPartition> rule) {
        Map<PartitionId, StoredPartition> changed = new LinkedHashMap<>();
        List<MovedReplica> moved = new ArrayList<>();
        partitions.forEach((id, partition) -> {
            StoredPartition next = rule.apply(id, partition);
            if (!next.equals(partition)) {
                changed.put(id, next);
                addMoved(moved, id, partition.info(), next.info());
            }
        });
        if (!changed.isEmpty()) {
            add(new MetadataChange.PartitionsChanged(changed));
        }
        if (!moved.isEmpty()) {
            // A running node sees the change, and needs no entry.
            Nodes nodes = reader.nodes();
            moved.removeIf(each -> nodes.isActive(each.nodeId()));
            MovedReplica.add(entries, moved);
        }
        return changed.size();
    }

    /** Returns the partitions as this transaction has changed them. The reader knows only their stored state. */
    Map<PartitionId, StoredPartition> withChanges(Map<PartitionId, StoredPartition> stored) {
        Map<PartitionId, StoredPartition> current = new LinkedHashMap<>(stored);
        for (MetadataChange change : changes) {
            if (change instanceof MetadataChange.PartitionsChanged changed) {
                changed.partitions().forEach(current::replace);
            }
        }
        return current;
    }

    /** Only a partition that keeps a leader can spare a replica. A recovery also changes replicas, but has no leader. */
    private static void addMoved(List<MovedReplica> moved, PartitionId id, PartitionInfo before, PartitionInfo after) {
        if (before.leader() != PartitionInfo.NO_LEADER && after.leader() != PartitionInfo.NO_LEADER) {
            for (int node : before.replicas()) {
                if (!after.replicas().contains(node)) {
                    moved.add(new MovedReplica(node, id));
                }
            }
        }
    }

    MetadataReader.Cluster cluster() {
        if (cluster == null) {
            cluster = reader.cluster();
        }
        return cluster;
    }

    /** The version of this transaction, provided that it changes something. */
    long nextVersion() {
        return cluster().version() + 1;
    }

    long newBrokerEpoch() {
        skipTo(cluster().version(), lastBrokerEpoch() + 1);
        return lastBrokerEpoch();
    }

    /** Continues as if these were the last version and the last broker epoch. */
    void skipTo(long version, long lastBrokerEpoch) {
        cluster = new MetadataReader.Cluster(cluster().clusterId(), version, lastBrokerEpoch);
    }
}
