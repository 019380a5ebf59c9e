package io.rowlock.store.transaction;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.store.WriteSequence;
import io.rowlock.broker.coordinator.store.slot.StoredText;
import io.rowlock.broker.coordinator.store.transaction.ProducerEpochs;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionState;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.slot.SlotRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/** The SQL that loads, writes and deletes transactional ids. */
final class TransactionRows {

    private static final String COLUMNS = """
            transactional_id, slot, base_slot_epoch, producer_id, producer_epoch, last_producer_id, last_producer_epoch,
            timeout_ms, state, transaction_number, epoch_bumped, topic_ids, partition_indexes, started_at_ms, updated_at_ms
            """;

    private static final String SELECT = "SELECT " + COLUMNS + "FROM rowlock.producer_transaction WHERE ";

    /** The array makes PostgreSQL use the primary key, even without statistics on the requests. */
    private static final String ABORT_REQUESTED = """
            transactional_id = ANY (ARRAY(SELECT transactional_id FROM rowlock.abort_request)) AND state = 'Ongoing'
            AND (transactional_id, producer_id, transaction_number)
                IN (SELECT transactional_id, producer_id, transaction_number FROM rowlock.abort_request)
            """;

    /** The partitions arrive as array literals, because {@code unnest} cannot return arrays. */
    private static final String WRITE = SlotRows.OWNED + """
            , marked AS (
                INSERT INTO rowlock.transaction_writer AS w (writer_id, counter)
                SELECT writer_id, counter
                FROM (SELECT ?::uuid, ?::bigint, ?::bigint) AS mark (writer_id, counter, confirmed)
                WHERE EXISTS (SELECT FROM owned)
                  AND confirmed <= coalesce((SELECT s.counter FROM rowlock.transaction_writer AS s WHERE s.writer_id = mark.writer_id), 0)
                ON CONFLICT (writer_id) DO UPDATE SET counter = greatest(w.counter, excluded.counter)
                RETURNING 1
            ), given AS MATERIALIZED (
                SELECT t.*
                FROM unnest(
                    ?::text[], ?::smallint[], ?::bigint[], ?::bigint[], ?::smallint[], ?::bigint[], ?::smallint[], ?::integer[],
                    ?::text[], ?::bigint[], ?::integer[], ?::text[], ?::text[], ?::bigint[], ?::bigint[])
                AS t (""" + COLUMNS + """
                )
                JOIN owned USING (slot)
                WHERE EXISTS (SELECT FROM marked)
            ), expired AS (
                DELETE FROM rowlock.producer_transaction
                WHERE transactional_id = ANY (ARRAY(SELECT transactional_id FROM given WHERE state = 'Dead'))
            ), written AS (
                INSERT INTO rowlock.producer_transaction (""" + COLUMNS + """
                )
                SELECT
                    transactional_id, slot, base_slot_epoch, producer_id, producer_epoch, last_producer_id, last_producer_epoch,
                    timeout_ms, state, transaction_number, epoch_bumped = 1, topic_ids::uuid[], partition_indexes::integer[],
                    started_at_ms, updated_at_ms
                FROM given
                WHERE state <> 'Dead'
                ORDER BY transactional_id
                ON CONFLICT (transactional_id) DO UPDATE
                SET base_slot_epoch = excluded.base_slot_epoch,
                    producer_id = excluded.producer_id,
                    producer_epoch = excluded.producer_epoch,
                    last_producer_id = excluded.last_producer_id,
                    last_producer_epoch = excluded.last_producer_epoch,
                    timeout_ms = excluded.timeout_ms,
                    state = excluded.state,
                    transaction_number = excluded.transaction_number,
                    epoch_bumped = excluded.epoch_bumped,
                    topic_ids = excluded.topic_ids,
                    partition_indexes = excluded.partition_indexes,
                    started_at_ms = excluded.started_at_ms,
                    updated_at_ms = excluded.updated_at_ms
            )
            SELECT slot FROM owned WHERE EXISTS (SELECT FROM marked)
            """;

    /**
     * Takes one round trip. The first statement locks the rows. It cannot resolve the offsets too, because it does not see those that are added
     * while it waits for the locks.
     */
    private static final String DECIDE = String.join("; ", WRITE, PendingOffsetRows.RESOLVE, "COMMIT");

    private TransactionRows() {}

    /** Each slot has its own statement, so that a large takeover stays within the statement timeout and shares the connection. */
    static List<TransactionSnapshot> load(DataSource source, Set<Integer> slots) throws SQLException {
        List<TransactionSnapshot> found = new ArrayList<>();
        for (int slot : slots) {
            found.addAll(Sql.inAutoCommit(source, sql -> select(sql, "slot = ?", slot)));
        }
        return found;
    }

    static List<TransactionSnapshot> findByProducerIds(Sql sql, Set<Long> producerIds) {
        long[] ids = Sql.longs(producerIds, Long::longValue);
        return select(sql, "producer_id = ANY (?) OR last_producer_id = ANY (?)", ids, ids);
    }

    static List<TransactionSnapshot> findAbortRequests(Sql sql) {
        return select(sql, ABORT_REQUESTED);
    }

    private static List<TransactionSnapshot> select(Sql sql, String condition, Object... values) {
        return sql.list(SELECT + condition, TransactionRows::transaction, values);
    }

    private static TransactionSnapshot transaction(ResultSet row) throws SQLException {
        String id = StoredText.decodeGroupId(row.getString("transactional_id"));
        TransactionState state = TransactionState.named(row.getString("state"));
        if (state == null) {
            throw new SQLException("Transactional id '" + id + "' has the unknown state '" + row.getString("state")
                    + "' in rowlock.producer_transaction. Upgrade this node.");
        }
        UUID[] topics = (UUID[]) row.getArray("topic_ids").getArray();
        Integer[] indexes = (Integer[]) row.getArray("partition_indexes").getArray();
        Set<PartitionId> partitions = new LinkedHashSet<>();
        for (int i = 0; i < topics.length; i++) {
            partitions.add(new PartitionId(topics[i], indexes[i]));
        }
        return new TransactionSnapshot(
                id,
                row.getLong("base_slot_epoch"),
                new ProducerEpochs(
                        row.getLong("producer_id"),
                        row.getShort("producer_epoch"),
                        row.getLong("last_producer_id"),
                        row.getShort("last_producer_epoch")),
                row.getInt("timeout_ms"),
                state,
                row.getLong("transaction_number"),
                row.getBoolean("epoch_bumped"),
                partitions,
                row.getLong("started_at_ms"),
                row.getLong("updated_at_ms"));
    }

    /** Returns the lost slots. */
    static Set<Integer> write(
            Sql sql, Map<Integer, Long> held, List<TransactionSnapshot> rows, WriteSequence mark, long confirmed) {
        return SlotRows.writeAndGetLost(sql, WRITE, held, parameters(held, rows, mark, confirmed));
    }

    /** Like {@link #write}, but also applies the decisions to their pending offsets, and commits. Call it in a transaction. */
    static Set<Integer> decide(
            Sql sql, Map<Integer, Long> held, List<TransactionSnapshot> rows, WriteSequence mark, long confirmed) {
        return SlotRows.writeAndGetLost(
                sql, DECIDE, held, parameters(held, rows, mark, confirmed), PendingOffsetRows.decisions(rows));
    }

    private static Sql.Parameters parameters(
            Map<Integer, Long> held, List<TransactionSnapshot> rows, WriteSequence mark, long confirmed) {
        return Sql.parameters(
                mark.writer(),
                mark.counter(),
                confirmed,
                Sql.storedIds(rows, TransactionSnapshot::transactionalId),
                SlotRows.slotsOf(held, rows, TransactionSnapshot::transactionalId),
                Sql.longs(rows, TransactionSnapshot::baseSlotEpoch),
                Sql.longs(rows, row -> row.producer().producerId()),
                Sql.shorts(rows, row -> row.producer().epoch()),
                Sql.longs(rows, row -> row.producer().lastProducerId()),
                Sql.shorts(rows, row -> row.producer().lastEpoch()),
                Sql.ints(rows, TransactionSnapshot::timeoutMs),
                Sql.storedTexts(rows, row -> row.state().displayName()),
                Sql.longs(rows, TransactionSnapshot::number),
                Sql.ints(rows, row -> row.epochBumped() ? 1 : 0),
                Sql.storedTexts(rows, row -> arrayLiteral(row, PartitionId::topicId)),
                Sql.storedTexts(rows, row -> arrayLiteral(row, PartitionId::index)),
                Sql.longs(rows, TransactionSnapshot::startedAtMs),
                Sql.longs(rows, TransactionSnapshot::updatedAtMs));
    }

    private static String arrayLiteral(TransactionSnapshot row, Function<PartitionId, Object> field) {
        return row.partitions().stream().map(field).map(String::valueOf).collect(Collectors.joining(",", "{", "}"));
    }
}
