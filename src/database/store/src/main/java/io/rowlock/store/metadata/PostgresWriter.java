package io.rowlock.store.metadata;

import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.rules.DisplacedReplica;
import io.rowlock.broker.cluster.rules.MetadataChange;
import io.rowlock.broker.cluster.rules.MetadataChange.BrokerConfigsChanged;
import io.rowlock.broker.cluster.rules.MetadataChange.DirectoriesReported;
import io.rowlock.broker.cluster.rules.MetadataChange.DirectorySearchStarted;
import io.rowlock.broker.cluster.rules.MetadataChange.FencingRecorded;
import io.rowlock.broker.cluster.rules.MetadataChange.NodeRegistered;
import io.rowlock.broker.cluster.rules.MetadataChange.NodeStopping;
import io.rowlock.broker.cluster.rules.MetadataChange.NodesLeft;
import io.rowlock.broker.cluster.rules.MetadataChange.PartitionsChanged;
import io.rowlock.broker.cluster.rules.MetadataChange.PartitionsCreated;
import io.rowlock.broker.cluster.rules.MetadataChange.PartitionsRecovered;
import io.rowlock.broker.cluster.rules.MetadataChange.ProducerIdsAllocated;
import io.rowlock.broker.cluster.rules.MetadataChange.RefusalReported;
import io.rowlock.broker.cluster.rules.MetadataChange.ReplicasDisplaced;
import io.rowlock.broker.cluster.rules.MetadataChange.ReplicasReported;
import io.rowlock.broker.cluster.rules.MetadataChange.SilenceReported;
import io.rowlock.broker.cluster.rules.MetadataChange.TimelineStarted;
import io.rowlock.broker.cluster.rules.MetadataChange.TopicConfigsChanged;
import io.rowlock.broker.cluster.rules.MetadataChange.TopicsCreated;
import io.rowlock.broker.cluster.rules.MetadataChange.TopicsDeleted;
import io.rowlock.broker.cluster.rules.MetadataTransaction;
import io.rowlock.broker.cluster.rules.MetadataWriter;
import io.rowlock.broker.cluster.rules.PeerReport;
import io.rowlock.broker.cluster.rules.RollbackCheck;
import io.rowlock.broker.cluster.rules.StoredTopic;
import io.rowlock.broker.cluster.store.ReplicaReport;
import io.rowlock.store.group.DeletedOffsetRows;
import io.rowlock.store.group.FirstOffsetRows;
import io.rowlock.store.group.SavedOffsetRows;
import io.rowlock.store.jdbc.Sql;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** The table mapping of each change, with a fixed number of statements however many rows it has. Times are from PostgreSQL's clock. */
record PostgresWriter(Sql sql, MetadataTransaction tx, NodeTable nodeTable) implements MetadataWriter {

    private static final String RECORD_FENCING = """
            INSERT INTO rowlock.deposition (version, node_id, broker_epoch, deposed_by, cause, changed_partitions)
            SELECT ?, node_id, broker_epoch, ?, ?, ? FROM rowlock.node WHERE node_id = ANY (?)
            """;

    private static final String PUT_REFUSAL = """
            INSERT INTO rowlock.refusal (accused, witness, accused_epoch, witness_epoch, said_at)
            VALUES (?, ?, ?, ?, clock_timestamp())
            ON CONFLICT (accused, witness) DO UPDATE
            SET accused_epoch = excluded.accused_epoch, witness_epoch = excluded.witness_epoch, said_at = excluded.said_at
            """;

    private static final String PUT_SILENCE = """
            INSERT INTO rowlock.silence (silent, witness, silent_epoch, witness_epoch, heard, said_at)
            VALUES (?, ?, ?, ?, ?, clock_timestamp())
            ON CONFLICT (silent, witness) DO UPDATE
            SET silent_epoch = excluded.silent_epoch, witness_epoch = excluded.witness_epoch, heard = excluded.heard,
                said_at = excluded.said_at
            """;

    /** Foreign keys delete the rest. */
    private static final String DELETE_TOPICS = """
            WITH deleted AS (DELETE FROM rowlock.topic WHERE topic_id = ANY (?) RETURNING name)
            DELETE FROM rowlock.config WHERE kind = 'topic' AND name = ANY (ARRAY(SELECT name FROM deleted))
            """;

    private static final String PUT_DISPLACED = """
            INSERT INTO rowlock.displaced_replica (node_id, topic_id, partition_index, directory_id, broker_epoch, leader_epoch)
            SELECT ?, * FROM unnest(?::uuid[], ?::integer[], ?::uuid[], ?::bigint[], ?::integer[])
            ON CONFLICT (topic_id, partition_index, node_id) DO UPDATE
            SET directory_id = excluded.directory_id, broker_epoch = excluded.broker_epoch, leader_epoch = excluded.leader_epoch
            """;

    /** {@code state_of} estimates the time of the state that PostgreSQL was restored to. */
    private static final String END_TIMELINE = """
            INSERT INTO rowlock.former_history AS f (history_id, last_version, state_of)
            VALUES (?, ?, greatest(
                (SELECT max(changed_at) FROM rowlock.change),
                (SELECT max(renewed_at) FROM rowlock.node_lease WHERE renewed_at < pg_postmaster_start_time())))
            ON CONFLICT (history_id) DO UPDATE
            SET last_version = greatest(f.last_version, excluded.last_version), ended_at = excluded.ended_at
            """;

    private static final String FREE_SLOTS = """
            UPDATE rowlock.coordinator_slot
            SET node_id = NULL, broker_epoch = NULL, epoch = epoch + ?, since_epoch = epoch + ?
            """;

    /** The rows remain only as evidence, so that no coordinator loads them. */
    private static final String RETIRE_PRODUCERS = """
            WITH retired AS (
                DELETE FROM rowlock.producer_transaction RETURNING *, epoch_bumped AND state LIKE 'Prepare%' AS ending
            )
            INSERT INTO rowlock.restored_producer (producer_id, transactional_id, state, committed_epoch)
            SELECT
                CASE WHEN ending THEN last_producer_id ELSE producer_id END, transactional_id, state,
                CASE WHEN ending AND state = 'PrepareCommit' THEN
                    CASE WHEN last_producer_id = producer_id THEN producer_epoch - 1 ELSE 32766 END
                END
            FROM retired
            ON CONFLICT DO NOTHING
            """;

    private static final String RECOVER_ALL = """
            INSERT INTO rowlock.recovering_partition (topic_id, partition_index)
            SELECT topic_id, partition_index FROM rowlock.topic_partition
            ON CONFLICT DO NOTHING
            """;

    private static final String PUT_REPLICA_REPORTS = """
            INSERT INTO rowlock.replica_report (node_id, broker_epoch, topic_id, partition_index, leader_epoch, last_epoch, end_offset, history)
            SELECT ?, ?, topic_id, partition_index, leader_epoch, last_epoch, end_offset, history::bigint[]
            FROM unnest(?::uuid[], ?::integer[], ?::integer[], ?::integer[], ?::bigint[], ?::text[])
                AS given (topic_id, partition_index, leader_epoch, last_epoch, end_offset, history)
            ON CONFLICT (topic_id, partition_index, node_id) DO UPDATE
            SET broker_epoch = excluded.broker_epoch, leader_epoch = excluded.leader_epoch,
                last_epoch = excluded.last_epoch, end_offset = excluded.end_offset, history = excluded.history, given_up = false
            """;

    private static final String END_RECOVERY = """
            DELETE FROM rowlock.recovering_partition
            WHERE (topic_id, partition_index) IN (SELECT * FROM unnest(?::uuid[], ?::integer[]))
            """;

    @Override
    public void write(NodeRegistered change) {
        nodeTable.save(sql.connection(), change.node());
        Leases.grant(sql, change.node().id(), change.node().brokerEpoch(), change.leaseTtl());
    }

    @Override
    public void write(NodeStopping change) {
        setState(Set.of(change.nodeId()), NodeState.STOPPING);
    }

    @Override
    public void write(NodesLeft change) {
        Leases.end(sql, change.nodeIds());
        setState(change.nodeIds(), change.state());
    }

    private void setState(Set<Integer> nodeIds, NodeState state) {
        sql.update("UPDATE rowlock.node SET state = ? WHERE node_id = ANY (?)", state.name(), Sql.ints(nodeIds));
    }

    @Override
    public void write(FencingRecorded change) {
        sql.update(
                RECORD_FENCING,
                tx.version(),
                change.fencedBy(),
                change.cause().name(),
                change.changedPartitions(),
                Sql.ints(change.nodeIds()));
        sql.update("DELETE FROM rowlock.deposition WHERE deposed_at < clock_timestamp() - interval '30 days'");
    }

    @Override
    public void write(RefusalReported change) {
        PeerReport report = change.report();
        sql.update(PUT_REFUSAL, report.peer(), report.reporter(), report.peerEpoch(), report.reporterEpoch());
    }

    @Override
    public void write(SilenceReported change) {
        PeerReport report = change.report();
        sql.update(
                PUT_SILENCE,
                report.peer(),
                report.reporter(),
                report.peerEpoch(),
                report.reporterEpoch(),
                Sql.ints(report.reachable()));
    }

    @Override
    public void write(TopicsCreated change) {
        List<StoredTopic> topics = change.topics();
        sql.update(
                "INSERT INTO rowlock.topic (topic_id, name, internal) SELECT * FROM unnest(?::uuid[], ?::text[], ?::boolean[])",
                Sql.column("uuid", topics, StoredTopic::id),
                Sql.column("text", topics, StoredTopic::name),
                Sql.column("boolean", topics, StoredTopic::internal));
        ConfigRows.replace(sql, topics);
    }

    @Override
    public void write(TopicsDeleted change) {
        DeletedOffsetRows.keep(sql, change.topicIds());
        FirstOffsetRows.rememberReaders(sql, change.topicIds(), change.continued());
        sql.update(DELETE_TOPICS, Sql.column("uuid", change.topicIds()));
    }

    @Override
    public void write(MetadataChange.OffsetsRestored change) {
        SavedOffsetRows.write(sql, change.offsets());
    }

    @Override
    public void write(MetadataChange.OffsetsExtended change) {
        FirstOffsetRows.extend(sql, change.firstOffsets());
    }

    @Override
    public void write(MetadataChange.OffsetsInherited change) {
        FirstOffsetRows.inherit(sql, change.firstOffsets());
    }

    @Override
    public void write(TopicConfigsChanged change) {
        ConfigRows.replace(sql, change.topics());
    }

    @Override
    public void write(BrokerConfigsChanged change) {
        ConfigRows.replace(sql, change.configs());
    }

    @Override
    public void write(PartitionsCreated change) {
        new PartitionRows(sql).insert(change.partitions(), tx.version());
    }

    @Override
    public void write(PartitionsChanged change) {
        new PartitionRows(sql).update(change.partitions(), tx.version());
    }

    @Override
    public void write(ReplicasDisplaced change) {
        sql.update(
                "DELETE FROM rowlock.displaced_replica WHERE node_id = ? AND directory_id = ANY (?)",
                change.nodeId(),
                Sql.column("uuid", change.obsoleteDirectories()));
        Collection<DisplacedReplica> replicas = change.replicas().values();
        sql.update(
                PUT_DISPLACED,
                change.nodeId(),
                PartitionRows.topicIds(change.replicas().keySet()),
                PartitionRows.indexes(change.replicas().keySet()),
                Sql.column("uuid", replicas, DisplacedReplica::directoryId),
                Sql.longs(replicas, DisplacedReplica::brokerEpoch),
                Sql.ints(replicas, DisplacedReplica::leaderEpoch));
    }

    @Override
    public void write(ProducerIdsAllocated change) {
        sql.update("UPDATE rowlock.producer_id SET next_id = ?", change.nextId());
    }

    @Override
    public void write(TimelineStarted change) {
        change.ended().forEach(position -> sql.update(END_TIMELINE, position.timeline(), position.version()));
        sql.update(
                "UPDATE rowlock.cluster SET history_id = gen_random_uuid(), places_known_until = ?",
                change.assignmentsKnownUntil());
        sql.update(FREE_SLOTS, RollbackCheck.MARGIN, RollbackCheck.MARGIN);
        sql.update(RETIRE_PRODUCERS);
        SchemaIdGap.add(sql);
        sql.update("DELETE FROM rowlock.pending_offset");
        sql.update("DELETE FROM rowlock.transaction_writer");
        sql.update("DELETE FROM rowlock.replica_report WHERE NOT given_up");
        sql.update("DELETE FROM rowlock.searched_node");
        sql.update(RECOVER_ALL);
    }

    @Override
    public void write(MetadataChange.RecoveryExtended change) {
        sql.update(RECOVER_ALL);
    }

    @Override
    public void write(DirectorySearchStarted change) {
        sql.update(
                "INSERT INTO rowlock.searched_node (node_id) SELECT unnest(?::integer[]) ON CONFLICT DO NOTHING",
                Sql.ints(change.nodeIds()));
    }

    @Override
    public void write(DirectoriesReported change) {
        sql.update("UPDATE rowlock.searched_node SET answered = true WHERE node_id = ?", change.nodeId());
    }

    @Override
    public void write(ReplicasReported change) {
        List<ReplicaReport> reports = change.reports();
        List<PartitionId> partitions =
                reports.stream().map(ReplicaReport::partition).toList();
        sql.update(
                PUT_REPLICA_REPORTS,
                change.nodeId(),
                change.brokerEpoch(),
                PartitionRows.topicIds(partitions),
                PartitionRows.indexes(partitions),
                Sql.ints(reports, ReplicaReport::leaderEpoch),
                Sql.ints(reports, ReplicaReport::lastEpoch),
                Sql.longs(reports, ReplicaReport::endOffset),
                Sql.column("text", reports, PostgresWriter::history));
    }

    private static String history(ReplicaReport report) {
        StringBuilder array = new StringBuilder("{" + report.ledEpoch() + "," + report.highWatermark());
        report.epochEnds()
                .forEach((epoch, end) ->
                        array.append(',').append(epoch).append(',').append(end));
        return array.append('}').toString();
    }

    @Override
    public void write(PartitionsRecovered change) {
        sql.update(
                END_RECOVERY, PartitionRows.topicIds(change.partitions()), PartitionRows.indexes(change.partitions()));
    }

    @Override
    public void write(MetadataChange.NodeUnregistered change) {
        sql.update("DELETE FROM rowlock.node WHERE node_id = ?", change.nodeId());
    }

    @Override
    public void write(MetadataChange.EntriesChanged change) {
        EntryRows.write(sql, change);
    }
}
