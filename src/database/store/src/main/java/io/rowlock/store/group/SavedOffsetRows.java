package io.rowlock.store.group;

import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.StoredText;
import io.rowlock.store.jdbc.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** The SQL that reads the offsets of all groups for a backup, and writes them in a restore. */
public final class SavedOffsetRows {

    /**
     * One statement has one snapshot, and takes no row lock.
     *
     * <p>A backup has no inboxes, so the oldest unprocessed offsets of each replace those of its group. Every partition gets one, because
     * the libraries would start the others at their end. {@code inbox_resume} describes the second group that gets them.
     */
    private static final String READ = """
            WITH inbox_offset AS MATERIALIZED (
                SELECT g.group_id, t.topic_id, t.partition_index,
                    least(r.oldest, coalesce(p.next_offset, progress.log_start_offset, 0)) AS next_offset
                FROM rowlock.inbox AS i
                JOIN rowlock.sink AS s ON s.id = i.sink_id
                JOIN LATERAL (VALUES (i.from_group), (s.target_topic)) AS g (group_id) ON g.group_id IS NOT NULL
                JOIN rowlock.topic_partition AS t
                    ON t.topic_id = coalesce(s.topic_id, (SELECT topic_id FROM rowlock.topic WHERE name = i.topic))
                LEFT JOIN rowlock.partition_progress AS progress ON (progress.topic_id, progress.partition_index) = (t.topic_id, t.partition_index)
                LEFT JOIN rowlock.sink_position AS p ON (p.sink_id, p.partition) = (s.id, t.partition_index)
                LEFT JOIN (SELECT sink_id, partition, min(record_offset) AS oldest FROM rowlock.inbox_record GROUP BY sink_id, partition) AS r
                    ON (r.sink_id, r.partition) = (s.id, t.partition_index)
            )
            SELECT * FROM (
                SELECT CASE WHEN p.group_id IS NULL THEN 'COMMITTED' ELSE 'POSITION' END AS kind,
                    group_id, topic_id, partition_index, o.committed_offset, o.metadata
                FROM rowlock.group_offset AS o
                LEFT JOIN rowlock.current_position AS p USING (group_id, topic_id, partition_index)
                WHERE NOT EXISTS (SELECT FROM inbox_offset AS i WHERE (i.group_id, i.topic_id) = (o.group_id, o.topic_id))
                UNION ALL
                SELECT 'POSITION', group_id, topic_id, partition_index, min(next_offset), ''
                FROM inbox_offset GROUP BY group_id, topic_id, partition_index
                UNION ALL
                SELECT 'SHARE', group_id, topic_id, partition_index, start_offset, '' FROM rowlock.share_partition
            ) AS saved
            ORDER BY group_id COLLATE "C", topic_id, partition_index, kind
            """;

    /**
     * A classic group without members becomes a consumer group or a streams group when its first member joins.
     *
     * <p>An inbox outlasts the restore of a topic. Positions would let its fenced group consume again, and would make {@code drop_inbox} fail.
     */
    private static final String WRITE = """
            WITH given AS MATERIALIZED (
                SELECT *
                FROM unnest(?::text[], ?::smallint[], ?::text[], ?::uuid[], ?::integer[], ?::bigint[], ?::text[])
                    AS g (kind, slot, group_id, topic_id, partition_index, next_offset, metadata)
                WHERE kind <> 'POSITION' OR NOT EXISTS (
                    SELECT FROM rowlock.inbox AS i JOIN rowlock.sink AS s ON s.id = i.sink_id LEFT JOIN rowlock.topic AS t ON t.name = i.topic
                    WHERE g.group_id = s.target_topic OR (g.group_id = i.from_group AND t.topic_id = g.topic_id))
            ), groups AS MATERIALIZED (
                SELECT group_id, slot, bool_and(kind = 'SHARE') AS shares FROM given GROUP BY group_id, slot
            ), classic_groups AS (
                INSERT INTO rowlock.consumer_group (group_id, slot) SELECT group_id, slot FROM groups WHERE NOT shares
                ON CONFLICT DO NOTHING
            ), share_groups AS (
                INSERT INTO rowlock.consumer_group (
                    group_id, slot, group_type, protocol_type, generation, assignment_epoch, subscribed_topics, topics_hash,
                    metadata_version, details)
                SELECT group_id, slot, 'share', 'share', 1, 1, '{}', 0, 0, '' FROM groups WHERE shares
                ON CONFLICT DO NOTHING
            ), committed AS (
                INSERT INTO rowlock.committed_offset (
                    group_id, topic_id, partition_index, committed_offset, leader_epoch, metadata, committed_at)
                SELECT group_id, topic_id, partition_index, next_offset, -1, metadata, statement_timestamp()
                FROM given WHERE kind = 'COMMITTED'
            ), positions AS (
                INSERT INTO rowlock.consumer_position (group_id, topic_id, partition_index, next_offset, max_epoch, updated_at)
                SELECT group_id, topic_id, partition_index, next_offset, leader_epoch, statement_timestamp()
                FROM given JOIN rowlock.topic_partition USING (topic_id, partition_index) WHERE kind = 'POSITION'
            )
            INSERT INTO rowlock.share_partition (group_id, topic_id, partition_index, start_offset)
            SELECT group_id, topic_id, partition_index, next_offset FROM given WHERE kind = 'SHARE'
            """;

    private SavedOffsetRows() {}

    /** The same rows always come in the same order. */
    public static List<SavedOffset> read(Sql sql) {
        return sql.list(READ, SavedOffsetRows::offset);
    }

    static SavedOffset offset(ResultSet row) throws SQLException {
        return new SavedOffset(
                SavedOffset.Kind.valueOf(row.getString(1)),
                row.getString(2),
                row.getObject(3, UUID.class),
                row.getInt(4),
                row.getLong(5),
                row.getString(6));
    }

    /** Writes the offsets of new topics, and creates the missing groups. The retention of the offsets starts now. */
    public static void write(Sql sql, List<SavedOffset> offsets) {
        int slots = sql.single("SELECT count(*) FROM rowlock.coordinator_slot", row -> row.getInt(1));
        sql.update(
                WRITE,
                Sql.column("text", offsets, each -> each.kind().name()),
                Sql.shorts(offsets, each -> CoordinatorSlots.of(StoredText.decodeGroupId(each.groupId()), slots)),
                Sql.column("text", offsets, SavedOffset::groupId),
                Sql.column("uuid", offsets, SavedOffset::topicId),
                Sql.ints(offsets, SavedOffset::partition),
                Sql.longs(offsets, SavedOffset::offset),
                Sql.column("text", offsets, SavedOffset::metadata));
    }
}
