package io.rowlock.store.group;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.coordinator.store.group.LibraryOffsets;
import io.rowlock.store.jdbc.Sql;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** The SQL that gives groups the first offsets of new partitions, in the transaction that creates those. */
public final class FirstOffsetRows {

    /** {@link LibraryOffsets#markOf} for the column {@code metadata}. */
    static final String MARK =
            "CASE WHEN starts_with(metadata, '%s') THEN '%2$s' WHEN metadata IN ('%2$s', '%3$s') THEN metadata ELSE '' END"
                    .formatted(LibraryOffsets.RANGES_PREFIX, LibraryOffsets.KEEP, LibraryOffsets.SQL);

    /** The groups with progress in some topics. Of a group's marks, that of an exactly-once consumer sorts last. */
    private static final String READERS = """
        WITH reader AS MATERIALIZED (
            SELECT group_id, topic_id, max(mark COLLATE "C") AS mark, max(committed_at) AS committed_at
            FROM (
                SELECT group_id, topic_id, %s AS mark, committed_at FROM rowlock.committed_offset WHERE committed_offset >= 0
                UNION ALL
                SELECT group_id, topic_id, '%s', committed_at FROM rowlock.current_position
            ) AS progress
            WHERE topic_id = ANY (?) GROUP BY group_id, topic_id
        )
        """.formatted(MARK, LibraryOffsets.SQL);

    /**
     * A new offset has the time of the group's last commit, so it does not outlive an abandoned group's others. A group that has only
     * positions lacks the row that an offset needs, and gets a position. The lock makes a concurrently deleted group a skipped one.
     */
    private static final String EXTEND = READERS + """
        , wanted AS MATERIALIZED (
            SELECT * FROM unnest(?::uuid[], ?::integer[], ?::bigint[]) AS p (topic_id, partition_index, first_offset)
            JOIN reader USING (topic_id)
        ), positions AS (
            INSERT INTO rowlock.consumer_position (group_id, topic_id, partition_index, next_offset, updated_at)
            SELECT group_id, topic_id, partition_index, first_offset, committed_at FROM wanted AS w
            WHERE NOT EXISTS (SELECT FROM rowlock.consumer_group AS g WHERE g.group_id = w.group_id)
            ON CONFLICT DO NOTHING
        )
        INSERT INTO rowlock.committed_offset (group_id, topic_id, partition_index, committed_offset, leader_epoch, metadata, committed_at)
        SELECT group_id, topic_id, partition_index, first_offset, -1, mark, committed_at
        FROM wanted JOIN rowlock.consumer_group AS g USING (group_id) FOR KEY SHARE OF g
        ON CONFLICT DO NOTHING
        """;

    private static final String REMEMBER = READERS + """
        INSERT INTO rowlock.former_reader (topic, group_id, metadata, committed_at)
        SELECT t.name, group_id, mark, CASE WHEN mark = '' THEN reader.committed_at END
        FROM reader JOIN rowlock.topic AS t USING (topic_id) JOIN rowlock.consumer_group AS g USING (group_id)
        WHERE mark <> '' OR topic_id = ANY (?) FOR KEY SHARE OF g
        ON CONFLICT (topic, group_id) DO UPDATE
        SET metadata = excluded.metadata, deleted_at = excluded.deleted_at, committed_at = excluded.committed_at
        """;

    private static final String INHERIT = """
        WITH reader AS (
            DELETE FROM rowlock.former_reader AS r USING rowlock.topic AS t WHERE t.topic_id = ANY (?) AND r.topic = t.name
            RETURNING r.group_id, t.topic_id, r.metadata, r.committed_at
        )
        INSERT INTO rowlock.committed_offset (group_id, topic_id, partition_index, committed_offset, leader_epoch, metadata, committed_at)
        SELECT group_id, topic_id, partition_index, first_offset, -1, metadata, coalesce(committed_at, statement_timestamp())
        FROM unnest(?::uuid[], ?::integer[], ?::bigint[]) AS p (topic_id, partition_index, first_offset) JOIN reader USING (topic_id)
        """;

    private FirstOffsetRows() {}

    public static Map<UUID, Integer> groupCounts(Sql sql, Collection<UUID> topicIds) {
        Map<UUID, Integer> counts = new HashMap<>();
        if (!topicIds.isEmpty()) {
            sql.forEach(
                    READERS + "SELECT topic_id, count(*) FROM reader GROUP BY topic_id",
                    row -> counts.put(row.getObject(1, UUID.class), row.getInt(2)),
                    Sql.column("uuid", topicIds));
        }
        return counts;
    }

    /** For added partitions. */
    public static void extend(Sql sql, Map<PartitionId, Long> firstOffsets) {
        sql.update(EXTEND, columns(firstOffsets));
    }

    /**
     * Call it in the transaction that deletes the topics, before it does. It remembers the groups of stock clients only for the topics
     * whose successors continue their offsets.
     */
    public static void rememberReaders(Sql sql, Set<UUID> topicIds, Set<UUID> continued) {
        sql.update(REMEMBER, Sql.parameters(Sql.column("uuid", topicIds), Sql.column("uuid", continued)));
    }

    /** For new topics. */
    public static void inherit(Sql sql, Map<PartitionId, Long> firstOffsets) {
        sql.update(INHERIT, columns(firstOffsets));
    }

    static void purge(Sql sql) {
        sql.update(
                "DELETE FROM rowlock.former_reader WHERE deleted_at < clock_timestamp() - ? * interval '1 millisecond'",
                OffsetRetention.FORMER_READERS.toMillis());
    }

    private static Sql.Parameters columns(Map<PartitionId, Long> offsets) {
        Set<PartitionId> ids = offsets.keySet();
        return Sql.parameters(
                Sql.column(
                        "uuid",
                        ids.stream().map(PartitionId::topicId).distinct().toList()),
                Sql.column("uuid", ids, PartitionId::topicId),
                Sql.ints(ids, PartitionId::index),
                Sql.longs(offsets.values(), Long::longValue));
    }
}
