package io.rowlock.node.metadata;

import io.rowlock.broker.cluster.DisplacedReplica;
import io.rowlock.broker.cluster.LeadershipDecisions;
import io.rowlock.broker.cluster.NodeRegistration;
import io.rowlock.broker.cluster.PartitionId;
import io.rowlock.broker.cluster.PartitionInfo;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Applies a registration whose data directory was replaced, has returned, or lacks logs. For one holder of the cluster lock. */
final class DirectoryRows {

    /** Runs before the node leaves these partitions, which raises the leader epoch of those that it leads. */
    private static final String DISPLACE = """
            INSERT INTO rowlock.displaced_replica
                (topic_id, partition_index, node_id, directory_id, broker_epoch, leader_epoch)
            SELECT p.topic_id, p.partition_index, n.node_id, n.directory_id, n.broker_epoch,
                p.leader_epoch + CASE WHEN p.leader IS NULL THEN 0 ELSE 1 END
            FROM rowlock.node AS n
            JOIN rowlock.topic_partition AS p
              ON (p.leader IS NULL OR p.leader = n.node_id) AND n.node_id = ANY (p.in_sync_replicas || p.standby_replicas)
            WHERE n.node_id = ?
            ON CONFLICT (topic_id, partition_index, node_id) DO UPDATE
            SET directory_id = excluded.directory_id, broker_epoch = excluded.broker_epoch, leader_epoch = excluded.leader_epoch
            """;

    private static final String TAKE = """
            DELETE FROM rowlock.displaced_replica WHERE node_id = ? AND directory_id = ?
            RETURNING topic_id, partition_index, broker_epoch, leader_epoch
            """;

    private static final String TOPIC_IDS = "SELECT name, topic_id FROM rowlock.topic WHERE name = ANY (?)";

    private static final String SET_LAST_IN_SYNC = """
            UPDATE rowlock.topic_partition SET last_in_sync = ?
            WHERE in_sync_replicas = '{}'
              AND (topic_id, partition_index) IN (SELECT * FROM unnest(?::uuid[], ?::integer[]))
            """;

    private final Connection connection;
    private final ClusterLock cluster;
    private final NodeRegistration node;
    private final Set<UUID> topics = new HashSet<>();

    DirectoryRows(Connection connection, ClusterLock cluster, NodeRegistration node) {
        this.connection = connection;
        this.cluster = cluster;
        this.node = node;
    }

    /** The topics of all partitions that changed. */
    Set<UUID> topics() {
        return topics;
    }

    /** Records the complete replicas of the node's previous directory. To be called before the node's row is replaced. */
    void displace(UUID previousDirectory) throws SQLException {
        // Rows are left if that directory returned under an older release.
        take(previousDirectory);
        try (PreparedStatement insert = connection.prepareStatement(DISPLACE)) {
            insert.setInt(1, node.nodeId());
            insert.executeUpdate();
        }
    }

    /** Gives a returning directory the partitions back that have had no leader since it left. */
    void restore() throws SQLException {
        Map<PartitionId, DisplacedReplica> displaced = take(node.directoryId());
        displaced.keySet().removeAll(missing());
        Map<PartitionId, PartitionInfo> changed = new HashMap<>();
        Set<PartitionId> incomplete = new HashSet<>();
        PartitionUpdates.read(connection, displaced.keySet()).forEach((id, row) -> {
            DisplacedReplica replica = Objects.requireNonNull(displaced.get(id));
            if (replica.missedNothing(row.partition(), node.nodeId())) {
                if (replica.isIntact(node, id.topicId())) {
                    changed.put(id, DisplacedReplica.restore(row.partition(), node.nodeId()));
                } else {
                    incomplete.add(id);
                }
            }
        });
        replace(changed);
        setLastInSync(incomplete, node.nodeId());
    }

    /** Removes the node from the ISR and the ELR of the partitions whose logs it lacks. */
    void dropMissing(LeadershipDecisions.Nodes nodes) throws SQLException {
        if (node.missingLogs().isEmpty()) {
            return;
        }
        LeadershipDecisions decisions = new LeadershipDecisions(nodes);
        Map<PartitionId, PartitionInfo> changed = new HashMap<>();
        Set<PartitionId> wasLastInSync = new HashSet<>();
        PartitionUpdates.read(connection, missing()).forEach((id, row) -> {
            PartitionInfo next = decisions.logMissing(node.nodeId(), row.partition());
            if (!next.equals(row.partition())) {
                changed.put(id, next);
            }
            if (row.lastInSync() == node.nodeId()) {
                wasLastInSync.add(id);
            }
        });
        replace(changed);
        setLastInSync(wasLastInSync, null);
    }

    private Set<PartitionId> missing() throws SQLException {
        Map<String, UUID> topicIds = new HashMap<>();
        try (PreparedStatement select = connection.prepareStatement(TOPIC_IDS)) {
            select.setArray(
                    1,
                    ClusterLock.array(
                            connection,
                            "text",
                            node.missingLogs().stream()
                                    .map(log -> log.partition().topic())
                                    .toList()));
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    topicIds.put(rows.getString(1), rows.getObject(2, UUID.class));
                }
            }
        }
        return node.missingPartitions(topicIds);
    }

    private Map<PartitionId, DisplacedReplica> take(UUID directoryId) throws SQLException {
        Map<PartitionId, DisplacedReplica> taken = new HashMap<>();
        try (PreparedStatement delete = connection.prepareStatement(TAKE)) {
            delete.setInt(1, node.nodeId());
            delete.setObject(2, directoryId);
            try (ResultSet rows = delete.executeQuery()) {
                while (rows.next()) {
                    taken.put(
                            new PartitionId(rows.getObject(1, UUID.class), rows.getInt(2)),
                            new DisplacedReplica(directoryId, rows.getLong(3), rows.getInt(4)));
                }
            }
        }
        return taken;
    }

    private void replace(Map<PartitionId, PartitionInfo> changed) throws SQLException {
        if (!changed.isEmpty()) {
            PartitionUpdates.replace(connection, cluster, changed);
            changed.keySet().forEach(id -> topics.add(id.topicId()));
        }
    }

    private void setLastInSync(Set<PartitionId> partitions, @Nullable Integer nodeId) throws SQLException {
        if (partitions.isEmpty()) {
            return;
        }
        try (PreparedStatement update = connection.prepareStatement(SET_LAST_IN_SYNC)) {
            update.setObject(1, nodeId, Types.INTEGER);
            update.setArray(
                    2,
                    ClusterLock.array(
                            connection,
                            "uuid",
                            partitions.stream().map(PartitionId::topicId).toList()));
            update.setObject(3, partitions.stream().mapToInt(PartitionId::index).toArray());
            update.executeUpdate();
        }
    }
}
