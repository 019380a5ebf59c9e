package io.rowlock.store.metadata;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.store.PartitionProgress;
import io.rowlock.store.jdbc.Sql;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Writes the leaders' offset reports to {@code rowlock.partition_progress}, for the SQL views, and completes
 * the records of unclean elections. */
final class ProgressRows {

    /** Each retry needs another topic to be deleted while the statement runs. */
    private static final int ATTEMPTS = 5;

    private static final String FOREIGN_KEY_VIOLATION = "23503";

    /** Writes in key order, so that two reports cannot deadlock. */
    private static final String REPORT = """
            WITH given AS (
                SELECT * FROM unnest(?::uuid[], ?::integer[], ?::integer[], ?::bigint[], ?::bigint[], ?::bigint[])
                    AS given (topic_id, partition_index, leader_epoch, log_start_offset, high_watermark, epoch_start_offset)
            ), truncated AS (
                UPDATE rowlock.unclean_election AS e SET end_offset = given.epoch_start_offset
                FROM given
                WHERE e.end_offset IS NULL AND e.topic_id = given.topic_id AND e.partition_index = given.partition_index
                  AND e.leader_epoch <= given.leader_epoch
            )
            INSERT INTO rowlock.partition_progress AS kept (
                topic_id, partition_index, leader_epoch, log_start_offset, high_watermark, reported_at)
            SELECT topic_id, partition_index, given.leader_epoch, log_start_offset, high_watermark, clock_timestamp()
            FROM given
            JOIN rowlock.topic_partition USING (topic_id, partition_index)
            ORDER BY topic_id, partition_index
            ON CONFLICT (topic_id, partition_index) DO UPDATE
            SET leader_epoch = excluded.leader_epoch,
                log_start_offset = excluded.log_start_offset,
                high_watermark = excluded.high_watermark,
                reported_at = excluded.reported_at
            WHERE kept.leader_epoch < excluded.leader_epoch
               OR (kept.leader_epoch = excluded.leader_epoch
                   AND kept.log_start_offset <= excluded.log_start_offset
                   AND kept.high_watermark <= excluded.high_watermark)
            """;

    private ProgressRows() {}

    static Map<PartitionId, Long> highWatermarks(Sql sql, List<PartitionId> ids) {
        Map<PartitionId, Long> offsets = new HashMap<>();
        sql.forEach(
                """
                SELECT topic_id, partition_index, high_watermark FROM rowlock.partition_progress
                JOIN unnest(?::uuid[], ?::integer[]) AS given (topic_id, partition_index) USING (topic_id, partition_index)
                """,
                row -> offsets.put(new PartitionId(row.getObject(1, UUID.class), row.getInt(2)), row.getLong(3)),
                Sql.column("uuid", ids, PartitionId::topicId),
                Sql.ints(ids, PartitionId::index));
        return offsets;
    }

    static void report(Sql sql, List<PartitionProgress> reports) {
        updateWithRetry(
                sql,
                REPORT,
                Sql.column("uuid", reports, PartitionProgress::topicId),
                Sql.ints(reports, PartitionProgress::partition),
                Sql.ints(reports, PartitionProgress::leaderEpoch),
                Sql.longs(reports, PartitionProgress::logStartOffset),
                Sql.longs(reports, PartitionProgress::highWatermark),
                Sql.longs(reports, PartitionProgress::epochStartOffset));
    }

    /**
     * Retries a statement that failed because a topic was deleted concurrently. The retry no longer sees its
     * partitions.
     */
    static void updateWithRetry(Sql sql, String update, Object... parameters) {
        for (int attempt = 1; ; attempt++) {
            try {
                sql.update(update, parameters);
                return;
            } catch (Sql.Failure e) {
                if (attempt == ATTEMPTS
                        || !FOREIGN_KEY_VIOLATION.equals(e.checked().getSQLState())) {
                    throw e;
                }
            }
        }
    }
}
