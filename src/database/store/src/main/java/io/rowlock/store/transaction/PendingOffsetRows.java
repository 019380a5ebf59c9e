package io.rowlock.store.transaction;

import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionStore;
import io.rowlock.broker.coordinator.store.transaction.TransactionalOffsets;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.slot.SlotRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The SQL that adds the pending offsets of transactions, and applies decisions to them. */
final class PendingOffsetRows {

    /**
     * The share lock makes a concurrent decision either wait for these offsets or reject them. Without it they could
     * arrive after the decision and stay pending. {@code accepted_at} is later than that of every earlier offset, even
     * if the clock was set back.
     */
    private static final String ADD = SlotRows.OWNED + """
            , given AS MATERIALIZED (
                SELECT c.*
                FROM unnest(
                    ?::integer[], ?::text[], ?::bigint[], ?::smallint[], ?::bigint[],
                    ?::smallint[], ?::text[], ?::uuid[], ?::integer[], ?::bigint[], ?::integer[], ?::text[])
                WITH ORDINALITY AS c (
                    request, transactional_id, producer_id, producer_epoch, transaction_number,
                    slot, group_id, topic_id, partition_index, pending_offset, leader_epoch, metadata, place)
                JOIN owned USING (slot)
            ), ongoing AS MATERIALIZED (
                SELECT transactional_id, producer_id, producer_epoch, transaction_number
                FROM rowlock.producer_transaction
                WHERE transactional_id = ANY (ARRAY(SELECT transactional_id FROM given)) AND state = 'Ongoing'
                ORDER BY transactional_id
                FOR SHARE
            ), accepted AS MATERIALIZED (
                SELECT given.* FROM given JOIN ongoing USING (transactional_id, producer_id, producer_epoch, transaction_number)
            ), live_topic AS MATERIALIZED (
                SELECT topic_id FROM rowlock.topic WHERE topic_id = ANY (ARRAY(SELECT topic_id FROM accepted))
                ORDER BY topic_id
                FOR KEY SHARE
            ), positioned AS MATERIALIZED (
                SELECT place FROM accepted AS a
                WHERE EXISTS (
                    SELECT FROM rowlock.current_position AS p
                    WHERE p.group_id = a.group_id AND p.topic_id = a.topic_id AND p.partition_index = a.partition_index OFFSET 0)
            ), new_group AS (
                INSERT INTO rowlock.consumer_group (group_id, slot)
                SELECT DISTINCT group_id, slot FROM accepted ORDER BY group_id
                ON CONFLICT (group_id) DO NOTHING
            ), added AS (
                INSERT INTO rowlock.pending_offset (
                    group_id, topic_id, partition_index, producer_id, pending_offset, leader_epoch, metadata, accepted_at)
                SELECT DISTINCT ON (group_id, topic_id, partition_index, producer_id)
                    group_id, topic_id, partition_index, producer_id, pending_offset, leader_epoch, metadata,
                    greatest(
                        statement_timestamp(),
                        (SELECT o.committed_at FROM rowlock.committed_offset AS o
                         WHERE (o.group_id, o.topic_id, o.partition_index) = (a.group_id, a.topic_id, a.partition_index)),
                        (SELECT max(p.accepted_at) FROM rowlock.pending_offset AS p
                         WHERE (p.group_id, p.topic_id, p.partition_index) = (a.group_id, a.topic_id, a.partition_index))
                    ) + (request + 1) * interval '1 microsecond'
                FROM accepted AS a
                JOIN live_topic USING (topic_id)
                WHERE place NOT IN (SELECT place FROM positioned)
                ORDER BY group_id, topic_id, partition_index, producer_id, place DESC
                ON CONFLICT (group_id, topic_id, partition_index, producer_id) DO UPDATE
                SET pending_offset = excluded.pending_offset,
                    leader_epoch = excluded.leader_epoch,
                    metadata = excluded.metadata,
                    accepted_at = excluded.accepted_at
            )
            SELECT
                ARRAY(SELECT slot::integer FROM owned),
                ARRAY(SELECT DISTINCT request FROM accepted),
                ARRAY(SELECT topic_id FROM accepted EXCEPT SELECT topic_id FROM live_topic),
                ARRAY(SELECT place::integer - 1 FROM positioned)
            """;

    /**
     * Commits or drops the pending offsets of those {@link #decisions} that this SQL transaction has written. The others have lost their slot.
     * Locks groups and topics before the offsets, as their deletion does. The counts make PostgreSQL take those locks first.
     */
    static final String RESOLVE = """
            WITH decided AS MATERIALIZED (
                SELECT d.* FROM unnest(?::text[], ?::bigint[], ?::boolean[]) AS d (transactional_id, producer_id, commits)
                WHERE pg_current_xact_id()::xid = (
                    SELECT t.xmin FROM rowlock.producer_transaction AS t WHERE t.transactional_id = d.transactional_id)
            ), affected AS MATERIALIZED (
                SELECT group_id, topic_id FROM rowlock.pending_offset WHERE producer_id = ANY (ARRAY(SELECT producer_id FROM decided))
            ), locked_group AS MATERIALIZED (
                SELECT FROM rowlock.consumer_group WHERE group_id = ANY (ARRAY(SELECT group_id FROM affected))
                ORDER BY group_id
                FOR KEY SHARE
            ), locked_topic AS MATERIALIZED (
                SELECT FROM rowlock.topic WHERE topic_id = ANY (ARRAY(SELECT topic_id FROM affected))
                ORDER BY topic_id
                FOR KEY SHARE
            ), resolved AS (
                DELETE FROM rowlock.pending_offset
                WHERE producer_id = ANY (ARRAY(SELECT producer_id FROM decided)) AND (SELECT count(*) FROM locked_group) + (SELECT count(*) FROM locked_topic) > 0
                RETURNING *
            )
            INSERT INTO rowlock.committed_offset AS o (
                group_id, topic_id, partition_index, committed_offset, leader_epoch, metadata, committed_at)
            SELECT DISTINCT ON (group_id, topic_id, partition_index)
                group_id, topic_id, partition_index, pending_offset, leader_epoch, metadata, accepted_at
            FROM resolved
            WHERE producer_id = ANY (ARRAY(SELECT producer_id FROM decided WHERE commits))
            ORDER BY group_id, topic_id, partition_index, accepted_at DESC
            ON CONFLICT (group_id, topic_id, partition_index) DO UPDATE
            SET committed_offset = excluded.committed_offset,
                leader_epoch = excluded.leader_epoch,
                metadata = excluded.metadata,
                committed_at = excluded.committed_at,
                expires_at = CASE WHEN starts_with(o.group_id, 'rowlock-redrive.') THEN o.expires_at END
            WHERE o.committed_at <= excluded.committed_at
            """;

    private record Row(int index, TransactionalOffsets request, OffsetCommit commit) {}

    private PendingOffsetRows() {}

    static TransactionStore.PendingResult add(Sql sql, Map<Integer, Long> held, List<TransactionalOffsets> requests) {
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            for (OffsetCommit commit : requests.get(i).offsets()) {
                rows.add(new Row(i, requests.get(i), commit));
            }
        }
        return sql.single(
                ADD,
                result -> pendingResult(result, held, rows),
                SlotRows.epochs(held),
                Sql.ints(rows, Row::index),
                Sql.storedIds(rows, row -> row.request().transactionalId()),
                Sql.longs(rows, row -> row.request().producerId()),
                Sql.shorts(rows, row -> row.request().epoch()),
                Sql.longs(rows, row -> row.request().number()),
                SlotRows.slotsOf(held, rows, row -> row.commit().key().groupId()),
                Sql.storedIds(rows, row -> row.commit().key().groupId()),
                Sql.column("uuid", rows, row -> row.commit().key().topicId()),
                Sql.ints(rows, row -> row.commit().key().partition()),
                Sql.longs(rows, row -> row.commit().offset()),
                Sql.ints(rows, row -> row.commit().leaderEpoch()),
                Sql.storedTexts(rows, row -> row.commit().metadata()));
    }

    private static TransactionStore.PendingResult pendingResult(
            ResultSet result, Map<Integer, Long> held, List<Row> rows) throws SQLException {
        Set<Integer> lost = new HashSet<>(held.keySet());
        lost.removeAll(Set.of((Integer[]) result.getArray(1).getArray()));
        return new TransactionStore.PendingResult(
                lost,
                Set.of((Integer[]) result.getArray(2).getArray()),
                Set.of((UUID[]) result.getArray(3).getArray()),
                Stream.of((Integer[]) result.getArray(4).getArray())
                        .map(place -> rows.get(place).commit().key())
                        .collect(Collectors.toSet()));
    }

    /** The parameters of {@link #RESOLVE}. */
    static Sql.Parameters decisions(List<TransactionSnapshot> rows) {
        List<TransactionSnapshot> decided =
                rows.stream().filter(each -> each.state().isPrepared()).toList();
        return Sql.parameters(
                Sql.storedIds(decided, TransactionSnapshot::transactionalId),
                Sql.longs(decided, TransactionSnapshot::markerProducerId),
                Sql.column("bool", decided, each -> each.state().isCommit()));
    }
}
