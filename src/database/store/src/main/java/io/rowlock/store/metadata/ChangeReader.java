package io.rowlock.store.metadata;

import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.rules.MetadataReader;
import io.rowlock.store.jdbc.Sql;
import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads a metadata delta from one consistent snapshot. Takes one cheap statement if nothing changed. */
final class ChangeReader {

    /** A node that is far behind scans the partition table instead of reading more than 8 MB of packed partitions. */
    private static final String CHANGES = """
            SELECT nodes, topics, deleted_topics, partition_topics, many_partitions, everything, broker_configs, entry_kinds,
                CASE WHEN sum(octet_length(packed_partitions)) OVER () <= 8000000 THEN packed_partitions END,
                CASE WHEN sum(cardinality(entry_keys)) OVER () <= 4000 THEN entry_keys ELSE '{}' END,
                entry_keys = '{}' AND entry_kinds <> '{}'
            FROM rowlock.change
            WHERE version > ? AND version <= ?
            ORDER BY version
            """;

    private static final class Changes {
        private final Set<Integer> nodes = new HashSet<>();
        private final Set<UUID> topics = new HashSet<>();
        /** A deleted topic may exist again, because a retried creation uses the same id. */
        private final Set<UUID> deleted = new HashSet<>();

        private final Set<UUID> partitionTopics = new HashSet<>();
        /** Partitions changed in too many topics to list. */
        private boolean manyPartitions;

        /** The changed partitions, oldest state first. */
        private final Map<UUID, List<PartitionInfo>> partitions = new HashMap<>();
        /** Some version lacks packed partitions, so {@link #partitions} is incomplete. */
        private boolean mustScan;

        private final Set<String> entryKinds = new HashSet<>();
        private final Set<String> entryKeys = new HashSet<>();

        /** Some version has changed entries without listing their keys, as {@code rowlock.confirm_access_rights} does. */
        private boolean lacksKeys;

        private boolean brokerConfigs;
        /** Too many topics changed to list. Only deletions are listed. */
        private boolean everything;
    }

    private ChangeReader() {}

    /** @param connection in auto-commit mode */
    static MetadataDelta since(Connection connection, long since) throws SQLException {
        Sql sql = new Sql(connection);
        MetadataReader.Cluster cluster = ClusterLock.read(sql);
        if (cluster.version() == since && since > 0) {
            return new MetadataDelta(since, false, cluster.clusterId(), List.of(), List.of(), Set.of());
        }
        connection.setAutoCommit(false);
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        try {
            MetadataDelta delta = snapshot(sql, since);
            connection.commit();
            return delta;
        } finally {
            connection.setAutoCommit(true);
        }
    }

    private static MetadataDelta snapshot(Sql sql, long since) {
        MetadataReader.Cluster cluster = ClusterLock.read(sql);
        Changes changes = changes(sql, since, cluster.version());
        if (changes == null || changes.everything) {
            return new MetadataDelta(
                    cluster.version(),
                    true,
                    cluster.clusterId(),
                    ImageRows.nodes(sql, null),
                    ImageRows.topics(sql, null),
                    changes == null ? Set.of() : changes.deleted,
                    Map.of(),
                    ConfigRows.brokerConfigs(sql),
                    EntryRows.read(sql, EntryRows.kinds(sql)));
        }
        return new MetadataDelta(
                cluster.version(),
                false,
                cluster.clusterId(),
                ImageRows.nodes(sql, changes.nodes),
                ImageRows.topics(sql, changes.topics),
                changes.deleted,
                partitions(sql, since, changes),
                changes.brokerConfigs ? ConfigRows.brokerConfigs(sql) : null,
                changes.lacksKeys || changes.entryKeys.isEmpty()
                        ? EntryRows.read(sql, changes.entryKinds)
                        : EntryRows.readKeys(sql, changes.entryKeys));
    }

    /** The changed partitions of the topics that are not read in full. */
    private static Map<UUID, List<PartitionInfo>> partitions(Sql sql, long since, Changes changes) {
        if (!changes.mustScan) {
            changes.partitions.keySet().removeAll(changes.topics);
            changes.partitions.keySet().removeAll(changes.deleted);
            changes.partitions.replaceAll((topicId, states) -> latest(states));
            return changes.partitions;
        }
        changes.partitionTopics.removeAll(changes.topics);
        changes.partitionTopics.removeAll(changes.deleted);
        Map<UUID, List<PartitionInfo>> partitions =
                ImageRows.partitionsSince(sql, since, changes.manyPartitions ? null : changes.partitionTopics);
        partitions.keySet().removeAll(changes.topics);
        return partitions;
    }

    /** The last state of each partition, in index order. The sort is stable, and takes one pass if the states are in order. */
    private static List<PartitionInfo> latest(List<PartitionInfo> states) {
        states.sort(Comparator.comparingInt(PartitionInfo::index));
        List<PartitionInfo> latest = new ArrayList<>(states.size());
        for (int i = 0; i < states.size(); i++) {
            if (i + 1 == states.size()
                    || states.get(i + 1).index() != states.get(i).index()) {
                latest.add(states.get(i));
            }
        }
        return latest;
    }

    /** Returns null if some versions are no longer retained, so that everything must be read. */
    private static @Nullable Changes changes(Sql sql, long since, long version) {
        if (since <= 0 || since > version || version - since > ClusterLock.VERSIONS_RETAINED) {
            return null;
        }
        Changes changes = new Changes();
        List<Boolean> known = sql.list(
                CHANGES,
                row -> {
                    addAll(changes.nodes, row.getArray(1), Integer.class);
                    addAll(changes.topics, row.getArray(2), UUID.class);
                    addAll(changes.deleted, row.getArray(3), UUID.class);
                    addAll(changes.partitionTopics, row.getArray(4), UUID.class);
                    changes.manyPartitions |= row.getBoolean(5);
                    changes.everything |= row.getBoolean(6);
                    changes.brokerConfigs |= row.getBoolean(7);
                    addAll(changes.entryKinds, row.getArray(8), String.class);
                    addAll(changes.entryKeys, row.getArray(10), String.class);
                    changes.lacksKeys |= row.getBoolean(11);
                    byte[] packed = row.getBytes(9);
                    changes.mustScan |= packed == null || !PackedPartitions.unpack(packed, changes.partitions);
                    return true;
                },
                since,
                version);
        return known.size() == version - since ? changes : null;
    }

    private static <T> void addAll(Set<T> target, Array array, Class<T> type) throws SQLException {
        for (Object element : (Object[]) array.getArray()) {
            target.add(type.cast(element));
        }
    }
}
