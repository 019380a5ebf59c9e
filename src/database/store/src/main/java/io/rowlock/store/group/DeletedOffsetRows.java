package io.rowlock.store.group;

import io.rowlock.broker.cluster.undo.KeptOffsets;
import io.rowlock.broker.config.HiddenConfig;
import io.rowlock.store.jdbc.Sql;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The SQL that keeps the group offsets of a deleted topic for its restore. */
public final class DeletedOffsetRows {
    /** The transactions that have called {@code rowlock.consume}. The row of a first call is invisible until it commits. */
    private static final String CONSUMING = """
            FROM pg_locks WHERE relation = 'rowlock.consumer_position'::regclass AND mode IN ('RowShareLock', 'RowExclusiveLock')
                AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
            """;

    /** The second value of a {@code PendingDeletion} is the time to keep them. */
    private static final String LOCK_TOPICS = """
            SELECT t.topic_id, split_part(c.value, ',', 2)::bigint
            FROM rowlock.topic AS t JOIN rowlock.config AS c ON (c.kind, c.name, c.key) = ('topic', t.name, ?)
            WHERE t.topic_id = ANY (?) FOR UPDATE OF t
            """;

    private static final String KEEP = """
            WITH kept AS (
                INSERT INTO rowlock.deleted_topic
                SELECT id, clock_timestamp() + millis * interval '1 millisecond',
                    ARRAY(SELECT DISTINCT group_id FROM rowlock.pending_offset WHERE topic_id = id), ARRAY(SELECT virtualtransaction %s)
                FROM unnest(?::uuid[], ?::bigint[]) AS t (id, millis)
                ON CONFLICT DO NOTHING RETURNING topic_id
            )
            INSERT INTO rowlock.deleted_offset
            SELECT topic_id, group_id, partition_index, CASE WHEN c.group_id IS NULL THEN 'COMMITTED' ELSE 'POSITION' END,
                o.committed_offset, coalesce(o.metadata, ''), p.updated_at
            FROM (SELECT * FROM rowlock.group_offset JOIN kept USING (topic_id)) AS o
            FULL JOIN (SELECT * FROM rowlock.consumer_position JOIN kept USING (topic_id)) AS p USING (group_id, topic_id, partition_index)
            LEFT JOIN rowlock.current_position AS c USING (group_id, topic_id, partition_index)
            UNION ALL
            SELECT topic_id, group_id, partition_index, 'SHARE', start_offset, '', NULL FROM rowlock.share_partition JOIN kept USING (topic_id)
            """.formatted(CONSUMING);

    private static final String READ = """
            WITH kept AS (SELECT * FROM rowlock.deleted_offset WHERE topic_id = ?), later AS (
                SELECT group_id, topic_id, partition_index, p.next_offset
                FROM rowlock.consumer_position AS p LEFT JOIN kept USING (group_id, topic_id, partition_index)
                WHERE topic_id = ? AND p.next_offset IS NOT NULL AND p.updated_at IS DISTINCT FROM position_updated_at
            )
            SELECT 'POSITION', group_id, topic_id, partition_index, next_offset, '' FROM later
            UNION
            SELECT kind, group_id, topic_id, partition_index, next_offset, metadata FROM kept
            WHERE next_offset IS NOT NULL AND (group_id, partition_index) NOT IN (SELECT group_id, partition_index FROM later)
            """;

    private static final String PURGE = """
            DELETE FROM rowlock.deleted_topic WHERE keep_until < clock_timestamp()
                AND NOT EXISTS (SELECT FROM rowlock.entry WHERE kind = 'topic-restore' AND topic_id::text = ANY (value))
            """;

    private DeletedOffsetRows() {}

    /** Call it in the transaction that deletes the topics, before it does. Its locks keep further commits out. */
    public static void keep(Sql sql, Set<UUID> topicIds) {
        Map<UUID, Long> marked = new LinkedHashMap<>();
        sql.forEach(
                LOCK_TOPICS,
                row -> marked.put(row.getObject(1, UUID.class), row.getLong(2)),
                HiddenConfig.DELETING.key(),
                Sql.column("uuid", topicIds));
        if (!marked.isEmpty()) {
            Sql.Column ids = Sql.column("uuid", marked.keySet());
            lock(sql, "committed_offset", ids);
            lock(sql, "share_partition", ids);
            sql.update(KEEP, ids, Sql.longs(marked.values(), millis -> OffsetRows.millis(Duration.ofMillis(millis))));
        }
    }

    private static void lock(Sql sql, String table, Sql.Column topicIds) {
        sql.exists(
                "SELECT count(*) FROM (SELECT FROM rowlock." + table
                        + " WHERE topic_id = ANY (?) FOR UPDATE) AS locked",
                topicIds);
    }

    /** Null unless the topic's offsets are kept. They include the positions that were committed after the deletion. */
    public static @Nullable KeptOffsets read(Sql sql, UUID topicId) {
        List<KeptOffsets> found = sql.list(
                "SELECT undecided_groups, ARRAY(SELECT DISTINCT coalesce(pid, 0) " + CONSUMING
                        + " AND virtualtransaction = ANY (open_transactions)) FROM rowlock.deleted_topic WHERE topic_id = ?",
                row -> new KeptOffsets(
                        List.of(), List.of((String[]) row.getArray(1).getArray()), List.of((Integer[])
                                row.getArray(2).getArray())),
                topicId);
        KeptOffsets topic = found.isEmpty() ? null : found.get(0);
        if (topic == null || !topic.openSessions().isEmpty()) {
            return topic;
        }
        // A call may have begun while the deletion committed.
        lock(sql, "consumer_position", Sql.column("uuid", List.of(topicId)));
        return new KeptOffsets(
                sql.list(READ, SavedOffsetRows::offset, topicId, topicId), topic.undecidedGroups(), List.of());
    }

    static void purge(Sql sql) {
        sql.update(PURGE);
    }
}
