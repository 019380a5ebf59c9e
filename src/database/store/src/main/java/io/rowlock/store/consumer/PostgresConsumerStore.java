package io.rowlock.store.consumer;

import io.rowlock.broker.consumer.ConsumerId;
import io.rowlock.broker.consumer.ConsumerKind;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.consumer.ConsumerStatus;
import io.rowlock.broker.consumer.ConsumerStore;
import io.rowlock.broker.coordinator.store.group.LibraryOffsets;
import io.rowlock.broker.coordinator.store.slot.StoredText;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.sql.ProgressColumns;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.jdbc.StoreThreads;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import javax.sql.DataSource;

/** The {@link ConsumerStore} in PostgreSQL. It shares the coordinator's connection. */
public record PostgresConsumerStore(DataSource source, StoreThreads threads) implements ConsumerStore {

    /** Offset commits wait for the query. The pool's planner settings suit only statements that touch few rows. */
    private static final String SETTINGS = """
            SET LOCAL statement_timeout = '2s';
            SET LOCAL enable_seqscan = on;
            SET LOCAL enable_nestloop = off;
            SET LOCAL jit = off;
            SET LOCAL plan_cache_mode = force_custom_plan""";

    /** Some clients commit -1 or -2, which names no record. */
    private static final String PROGRESS = """
            SELECT topic_id, group_id, is_queue,
                (group_id, topic_id) IN (SELECT group_id, topic_id FROM rowlock.consumer_position WHERE topic_id = ANY (?) AND next_offset IS NOT NULL),
                array_agg(partition_index) FILTER (WHERE next_offset >= 0), array_agg(next_offset) FILTER (WHERE next_offset >= 0),
                bool_or(has_members), coalesce(floor(extract(epoch FROM max(committed_at)) * 1000)::bigint, -1), sum(completed)::bigint,
                sum(count(*)) OVER (), group_id IN (SELECT group_id FROM rowlock.consumer_group WHERE is_reused),
                coalesce(array_agg(partition_index) FILTER (WHERE is_mirrored), '{}')
            FROM (
                SELECT topic_id, group_id, false AS is_queue, partition_index, committed_offset AS next_offset, false AS has_members,
                    committed_at, 0 AS completed, metadata = '%s' AS is_mirrored
                FROM rowlock.group_offset WHERE topic_id = ANY (?)
                UNION ALL
                SELECT topic_id, group_id, true, partition_index, start_offset, false, updated_at, completed_count, false
                FROM rowlock.share_partition WHERE topic_id = ANY (?)
                UNION ALL
                SELECT t.topic_id, g.group_id, g.group_type = 'share', NULL, NULL, true, NULL, 0, false
                FROM rowlock.consumer_group AS g
                CROSS JOIN unnest(g.subscribed_topics) AS subscribed (name)
                JOIN rowlock.topic AS t USING (name)
                WHERE g.phase <> 'Empty' AND t.topic_id = ANY (?)
                LIMIT ? + 1
            ) AS parts
            GROUP BY topic_id, group_id, is_queue""".formatted(LibraryOffsets.SQL);

    @Override
    public CompletionStage<List<ConsumerProgress>> progress(Set<UUID> topicIds) {
        Sql.Column topics = Sql.column("uuid", topicIds);
        return threads.call(() -> Sql.inTransaction(source, sql -> {
            sql.executeUnprepared(SETTINGS);
            return sql.list(
                    PROGRESS,
                    PostgresConsumerStore::progress,
                    topics,
                    topics,
                    topics,
                    topics,
                    ConsumerProgress.OFFSETS_MAX);
        }));
    }

    private static ConsumerProgress progress(ResultSet row) throws SQLException {
        ProgressColumns.checkSize(row.getLong(10));
        ConsumerKind kind = row.getBoolean(4) ? ConsumerKind.POSITION : ConsumerKind.GROUP;
        if (row.getBoolean(3)) {
            kind = ConsumerKind.QUEUE;
        }
        ConsumerId id = new ConsumerId(
                row.getObject(1, UUID.class),
                StoredText.decodeGroupId(row.getString(2)),
                kind,
                kind == ConsumerKind.POSITION ? OutboxSource.CLUSTER : "");
        return ConsumerProgress.of(
                        id, ProgressColumns.offsets(row, 5), row.getBoolean(7), row.getLong(8), row.getLong(9))
                .withReused(row.getBoolean(11))
                .withMirrored(Set.of((Integer[]) row.getArray(12).getArray()));
    }

    @Override
    public CompletionStage<List<ConsumerStatus>> statuses(Set<UUID> topicIds) {
        return threads.call(() -> Sql.inAutoCommit(source, sql -> ConsumerStatusRows.read(sql, topicIds)));
    }

    @Override
    public CompletionStage<Void> save(List<ConsumerStatus> changed, List<ConsumerId> removed) {
        return threads.call(() -> Sql.inAutoCommit(source, sql -> ConsumerStatusRows.write(sql, changed, removed)))
                .thenAccept(rows -> {});
    }

    @Override
    public CompletionStage<Void> purge() {
        return threads.call(() -> Sql.inAutoCommit(source, ConsumerStatusRows::purge))
                .thenAccept(rows -> {});
    }
}
