package io.rowlock.node.group;

import io.rowlock.broker.group.store.RestoredTransaction;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The SQL that records the outcomes of transactions that were open at a restore. */
final class RestoredTransactionRows {

    private static final String RECORD = """
            WITH decided AS MATERIALIZED (
                SELECT
                    f.producer_id, f.producer_epoch, f.topic_id, f.partition_index, f.first_offset, f.place,
                    CASE WHEN p.committed_epoch = f.producer_epoch THEN 'COMMITTED' ELSE f.outcome END AS outcome
                FROM unnest(?::bigint[], ?::smallint[], ?::uuid[], ?::integer[], ?::bigint[], ?::text[])
                    WITH ORDINALITY AS f (producer_id, producer_epoch, topic_id, partition_index, first_offset, outcome, place)
                LEFT JOIN rowlock.restored_producer AS p USING (producer_id)
            ), recorded AS (
                INSERT INTO rowlock.restored_transaction AS r (
                    producer_id, producer_epoch, topic_id, partition_index, first_offset, outcome)
                SELECT producer_id, producer_epoch, topic_id, partition_index, first_offset, outcome
                FROM decided
                ORDER BY producer_id, topic_id, partition_index
                ON CONFLICT (producer_id, topic_id, partition_index, first_offset) DO UPDATE
                SET outcome = excluded.outcome, changed_at = excluded.changed_at
                WHERE excluded.outcome NOT IN (r.outcome, 'WAITING')
            )
            SELECT outcome FROM decided ORDER BY place
            """;

    private RestoredTransactionRows() {}

    static List<RestoredTransaction> record(Connection connection, List<RestoredTransaction> found)
            throws SQLException {
        try (PreparedStatement record = connection.prepareStatement(RECORD)) {
            record.setObject(1, UnnestColumns.longs(found, RestoredTransaction::producerId));
            record.setObject(2, UnnestColumns.shorts(found, RestoredTransaction::epoch));
            record.setObject(
                    3,
                    UnnestColumns.texts(
                            found, each -> each.partition().topicId().toString()));
            record.setObject(
                    4, UnnestColumns.ints(found, each -> each.partition().index()));
            record.setObject(5, UnnestColumns.longs(found, RestoredTransaction::firstOffset));
            record.setObject(
                    6, UnnestColumns.texts(found, each -> each.outcome().name()));
            List<RestoredTransaction> decided = new ArrayList<>();
            try (ResultSet rows = record.executeQuery()) {
                while (rows.next()) {
                    decided.add(found.get(decided.size()).with(RestoredTransaction.Outcome.valueOf(rows.getString(1))));
                }
            }
            return decided;
        }
    }
}
