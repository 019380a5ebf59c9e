package io.rowlock.store.metadata;

import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.rules.DisplacedReplica;
import io.rowlock.broker.cluster.rules.Lease;
import io.rowlock.broker.cluster.rules.MetadataReader;
import io.rowlock.broker.cluster.rules.Nodes;
import io.rowlock.broker.cluster.rules.PeerReport;
import io.rowlock.broker.cluster.rules.RecoveryStatus;
import io.rowlock.broker.cluster.rules.StoredPartition;
import io.rowlock.broker.cluster.rules.StoredReport;
import io.rowlock.broker.cluster.rules.StoredTopic;
import io.rowlock.broker.cluster.store.ReplicaReport;
import io.rowlock.broker.cluster.undo.KeptOffsets;
import io.rowlock.broker.config.BrokerOverrides;
import io.rowlock.store.group.DeletedOffsetRows;
import io.rowlock.store.group.FirstOffsetRows;
import io.rowlock.store.jdbc.Sql;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the rows that rules ask for, with a fixed number of statements for each call. Times are from PostgreSQL's clock. */
final class PostgresReader implements MetadataReader {

    /** One snapshot and one reading of the clock, so that a stall of the server ages all leases alike. */
    private static final String NODES = """
            SELECT n.node_id, n.broker_epoch, n.directory_id, n.rack, n.state, %s, %s, %s, (SELECT %s)
            FROM rowlock.node AS n
            JOIN rowlock.node_lease AS l USING (node_id)
            """.formatted(
                    nanos("l.renewed_at"), nanos("l.lease_until"), nanos("l.steady_since"), nanos("clock_timestamp()"));

    private static final String REFUSALS = "SELECT witness, witness_epoch, accused, accused_epoch, '{}'::integer[], "
            + nanos("said_at") + " FROM rowlock.refusal";

    private static final String SILENCES =
            "SELECT witness, witness_epoch, silent, silent_epoch, heard, " + nanos("said_at") + " FROM rowlock.silence";

    private static final String TOPICS = """
            SELECT topic_id, name, internal,
                (SELECT coalesce(max(partition_index) + 1, 0) FROM rowlock.topic_partition AS p WHERE p.topic_id = t.topic_id)
            FROM rowlock.topic AS t
            WHERE topic_id = ANY (?) OR replace(name, '.', '_') = ANY (?)
            """;

    private static final String RECOVERY_STATUS = """
            SELECT EXISTS (SELECT 1 FROM rowlock.recovering_partition), places_known_until,
                ARRAY(SELECT node_id FROM rowlock.searched_node WHERE NOT answered)
            FROM rowlock.cluster
            """;

    private static final String REPORTS = """
            SELECT topic_id, partition_index, node_id, broker_epoch, given_up, leader_epoch, last_epoch, end_offset, history
            FROM rowlock.replica_report
            """;

    private static final String COMPLETE = """
            JOIN (
                SELECT topic_id, partition_index
                FROM rowlock.replica_report
                JOIN rowlock.topic_partition AS p USING (topic_id, partition_index)
                GROUP BY topic_id, partition_index, p.replicas
                HAVING array_agg(node_id) @> p.replicas
            ) AS complete USING (topic_id, partition_index)
            """;

    private final Sql sql;
    private final PartitionRows partitions;
    private final @Nullable Cluster locked;

    /** @param locked the cluster's row if this transaction has locked it */
    PostgresReader(Sql sql, @Nullable Cluster locked) {
        this.sql = sql;
        this.partitions = new PartitionRows(sql);
        this.locked = locked;
    }

    /** {@code extract} would compute with decimals, which is several times slower. A double holds each microsecond until 2106. */
    private static String nanos(String timestamp) {
        return "(date_part('epoch', " + timestamp + ") * 1000000)::bigint * 1000";
    }

    @Override
    public Cluster cluster() {
        return locked == null ? ClusterLock.read(sql) : locked;
    }

    @Override
    public Nodes nodes() {
        Map<Integer, NodeInfo> nodes = new HashMap<>();
        Map<Integer, Lease> leases = new HashMap<>();
        List<Long> now = sql.list(NODES, row -> {
            nodes.put(row.getInt(1), ImageRows.node(row, Map.of()));
            leases.put(row.getInt(1), new Lease(row.getLong(6), row.getLong(7), row.getLong(8)));
            return row.getLong(9);
        });
        return new Nodes(nodes, leases, now.isEmpty() ? 0 : now.get(0));
    }

    @Override
    public void lockLease(int nodeId) {
        sql.update("SELECT 1 FROM rowlock.node_lease WHERE node_id = ? FOR UPDATE", nodeId);
    }

    @Override
    public Set<Integer> tryLockLeases(Set<Integer> nodeIds) {
        return Set.copyOf(sql.list(
                "SELECT node_id FROM rowlock.node_lease WHERE node_id = ANY (?) ORDER BY node_id FOR UPDATE SKIP LOCKED",
                row -> row.getInt(1),
                Sql.ints(nodeIds)));
    }

    @Override
    public List<PeerReport> refusals() {
        return sql.list(REFUSALS, PostgresReader::peerReport);
    }

    @Override
    public List<PeerReport> silences() {
        return sql.list(SILENCES, PostgresReader::peerReport);
    }

    @Override
    public List<PeerReport> silences(int peer) {
        return sql.list(SILENCES + " WHERE silent = ?", PostgresReader::peerReport, peer);
    }

    private static PeerReport peerReport(ResultSet row) throws SQLException {
        return new PeerReport(
                row.getInt(1), row.getLong(2), row.getInt(3), row.getLong(4), nodeIds(row, 5), row.getLong(6));
    }

    private static Set<Integer> nodeIds(ResultSet row, int column) throws SQLException {
        return Set.copyOf(Arrays.asList((Integer[]) row.getArray(column).getArray()));
    }

    @Override
    public List<StoredTopic> topics(Collection<UUID> ids, Collection<String> names) {
        if (ids.isEmpty() && names.isEmpty()) {
            return List.of();
        }
        List<StoredTopic> topics = sql.list(
                TOPICS,
                row -> new StoredTopic(
                        row.getObject(1, UUID.class), row.getString(2), row.getBoolean(3), row.getInt(4), Map.of()),
                Sql.column("uuid", ids),
                Sql.column("text", names, TopicInfo::collisionKey));
        Map<String, Map<String, String>> configs = ConfigRows.topicConfigs(
                sql, topics.stream().map(StoredTopic::name).toList());
        return topics.stream()
                .map(topic -> topic.withConfigs(configs.getOrDefault(topic.name(), Map.of())))
                .toList();
    }

    @Override
    public BrokerOverrides brokerConfigs() {
        return ConfigRows.brokerConfigs(sql);
    }

    @Override
    public Set<String> entryKinds() {
        return EntryRows.kinds(sql);
    }

    @Override
    public MetadataEntries entries(Set<String> kinds) {
        return EntryRows.read(sql, kinds);
    }

    @Override
    public @Nullable KeptOffsets keptOffsets(UUID topicId) {
        return DeletedOffsetRows.read(sql, topicId);
    }

    @Override
    public long nextProducerId() {
        return sql.single("SELECT next_id FROM rowlock.producer_id", row -> row.getLong(1));
    }

    @Override
    public Map<PartitionId, StoredPartition> partitions(Collection<PartitionId> ids) {
        return ids.isEmpty()
                ? Map.of()
                : partitions.select(PartitionRows.LISTED, PartitionRows.topicIds(ids), PartitionRows.indexes(ids));
    }

    @Override
    public Map<PartitionId, StoredPartition> partitionsOn(Set<Integer> nodeIds) {
        return partitions.select("WHERE replicas && ?", Sql.ints(nodeIds));
    }

    @Override
    public Map<PartitionId, StoredPartition> partitionsLedBy(int leader, Set<Integer> followers, int followersMin) {
        return partitions.select(
                "WHERE leader = ? AND (SELECT count(*) FROM unnest(replicas) AS id WHERE id = ANY (?)) >= ?",
                leader,
                Sql.ints(followers),
                followersMin);
    }

    @Override
    public Map<PartitionId, StoredPartition> allPartitions() {
        return partitions.select("");
    }

    @Override
    public Map<PartitionId, DisplacedReplica> displacedReplicas(int nodeId, UUID directoryId) {
        Map<PartitionId, DisplacedReplica> replicas = new HashMap<>();
        sql.forEach(
                "SELECT topic_id, partition_index, broker_epoch, leader_epoch FROM rowlock.displaced_replica"
                        + " WHERE node_id = ? AND directory_id = ?",
                row -> replicas.put(
                        PartitionRows.id(row), new DisplacedReplica(directoryId, row.getLong(3), row.getInt(4))),
                nodeId,
                directoryId);
        return replicas;
    }

    @Override
    public RecoveryStatus recoveryStatus() {
        return sql.single(
                RECOVERY_STATUS, row -> new RecoveryStatus(row.getBoolean(1), row.getLong(2), nodeIds(row, 3)));
    }

    @Override
    public Set<PartitionId> recovering(Collection<PartitionId> ids) {
        return new HashSet<>(sql.list(
                "SELECT topic_id, partition_index FROM rowlock.recovering_partition" + PartitionRows.LISTED,
                PartitionRows::id,
                PartitionRows.topicIds(ids),
                PartitionRows.indexes(ids)));
    }

    @Override
    public Map<PartitionId, StoredPartition> recoveringOn(int nodeId) {
        return partitions.select(
                "JOIN rowlock.recovering_partition USING (topic_id, partition_index) WHERE ? = ANY (replicas)", nodeId);
    }

    @Override
    public List<StoredReport> replicaReportsOf(int nodeId) {
        return sql.list(REPORTS + "WHERE node_id = ?", PostgresReader::report, nodeId);
    }

    @Override
    public List<StoredReport> completeReplicaReports() {
        return sql.list(REPORTS + COMPLETE, PostgresReader::report);
    }

    private static StoredReport report(ResultSet row) throws SQLException {
        PartitionId id = PartitionRows.id(row);
        ReplicaReport report = row.getBoolean(5) ? null : log(id, row);
        return new StoredReport(id, row.getInt(3), row.getLong(4), report);
    }

    private static ReplicaReport log(PartitionId id, ResultSet row) throws SQLException {
        Array stored = row.getArray(9);
        if (stored == null) {
            return new ReplicaReport(id, row.getInt(6), row.getInt(7), row.getLong(8));
        }
        Long[] history = (Long[]) stored.getArray();
        Map<Integer, Long> epochEnds = new HashMap<>();
        for (int i = 2; i < history.length; i += 2) {
            epochEnds.put(history[i].intValue(), history[i + 1]);
        }
        return new ReplicaReport(
                id, row.getInt(6), row.getInt(7), row.getLong(8), history[0].intValue(), history[1], epochEnds);
    }

    @Override
    public Map<UUID, Integer> groupCounts(Collection<UUID> topicIds) {
        return FirstOffsetRows.groupCounts(sql, topicIds);
    }

    @Override
    public Map<PartitionId, Long> reportedHighWatermarks(Collection<PartitionId> ids) {
        return ProgressRows.highWatermarks(sql, List.copyOf(ids));
    }

    @Override
    public LostPeriod lostPeriod() {
        return RestoredStateRows.lostPeriod(sql);
    }

    @Override
    public List<String> groupsWithOffsets() {
        return RestoredStateRows.groupsWithOffsets(sql);
    }
}
