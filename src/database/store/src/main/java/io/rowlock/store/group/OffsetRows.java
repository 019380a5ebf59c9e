package io.rowlock.store.group;

import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.consumer.TemporaryGroups;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.broker.coordinator.store.group.OffsetCopy;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.slot.StoredText;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.slot.SlotRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/** The SQL that fetches, deletes and expires committed offsets. Each method runs one statement. */
public final class OffsetRows {

    /** Caps the retention, because a client can request more than PostgreSQL can add to a timestamp. */
    private static final Duration RETENTION_MAX = Duration.ofDays(365_000);

    /** {@code OFFSET 0} makes PostgreSQL look up each group in the view, instead of computing the whole view. */
    private static final String FETCH = """
            SELECT q.number, o.topic_id, o.partition_index, o.committed_offset, o.leader_epoch, o.metadata, false
            FROM unnest(?::integer[], ?::text[]) AS q (number, group_id)
            CROSS JOIN LATERAL (SELECT * FROM rowlock.group_offset WHERE group_id = q.group_id OFFSET 0) AS o
            UNION ALL
            SELECT q.number, o.topic_id, o.partition_index, o.committed_offset, o.leader_epoch, o.metadata, false
            FROM unnest(?::integer[], ?::text[], ?::uuid[]) AS q (number, group_id, topic_id)
            CROSS JOIN LATERAL (
                SELECT * FROM rowlock.group_offset WHERE group_id = q.group_id AND topic_id = q.topic_id OFFSET 0) AS o
            UNION ALL
            SELECT DISTINCT q.number, p.topic_id, p.partition_index, -1, -1, '', true
            FROM unnest(?::integer[], ?::text[]) AS q (number, group_id)
            JOIN rowlock.pending_offset AS p USING (group_id)
            """;

    private static final String DELETE = SlotRows.OWNED + """
            , k AS (
                SELECT DISTINCT *
                FROM unnest(?::smallint[], ?::text[], ?::uuid[], ?::integer[]) AS k (slot, group_id, topic_id, partition_index)
            )
            """ + PositionRows.DELETE_LISTED + """
            , gone AS (
                DELETE FROM rowlock.committed_offset AS o
                USING k
                JOIN owned USING (slot)
                WHERE (o.group_id, o.topic_id, o.partition_index) = (k.group_id, k.topic_id, k.partition_index)
            ), pending_gone AS (
                DELETE FROM rowlock.pending_offset AS p
                USING k
                JOIN owned USING (slot)
                WHERE (p.group_id, p.topic_id, p.partition_index) = (k.group_id, k.topic_id, k.partition_index)
            )
            SELECT slot FROM owned
            """;

    /**
     * Skips locked rows, which are being committed and so have not expired. The slot's commits wait for this statement,
     * so it deletes at most 10,000 offsets and leaves the rest to the next retention check. It keeps an offset
     * with a reset that its position does not include yet.
     *
     * <p>It also keeps an offset whose partition has a pending one. After an abort, the group would otherwise have no
     * offset. After a commit, the pending offset could replace one that was accepted later.
     *
     * <p>The groups that a topic's {@code retention.consumers} names keep their offsets in it.
     */
    private static final String EXPIRE =
            SlotRows.OWNED + """
            , expired AS MATERIALIZED (
                SELECT o.group_id, o.topic_id, o.partition_index
                FROM owned
                JOIN rowlock.consumer_group AS g USING (slot)
                CROSS JOIN LATERAL (
                    SELECT CASE WHEN g.group_id ~ '%s' THEN given.temporary
                        WHEN g.is_reused OR g.group_id !~ '%s' THEN given.permanent
                        WHEN greatest(g.phase_since, (SELECT max(committed_at) FROM rowlock.committed_offset WHERE group_id = g.group_id))
                            >= g.created_at + given.temporary * interval '1 millisecond' THEN given.permanent
                        ELSE given.temporary
                    END AS millis
                    FROM (VALUES (?::bigint, ?::bigint)) AS given (permanent, temporary) OFFSET 0
                ) AS of_group
                JOIN rowlock.committed_offset AS o USING (group_id)
                JOIN rowlock.topic AS t USING (topic_id)
                CROSS JOIN LATERAL (
                    SELECT coalesce(
                        o.expires_at - o.committed_at,
                        greatest(of_group.millis, CASE WHEN o.copied_at = o.committed_at THEN ? END) * interval '1 millisecond') AS time
                ) AS retention
                WHERE o.committed_at + retention.time <= clock_timestamp()
                  AND CASE g.phase
                      WHEN 'Empty' THEN g.protocol_type IS NULL OR g.phase_since + retention.time <= clock_timestamp()
                      WHEN 'Stable' THEN t.name <> ALL (g.subscribed_topics)
                      ELSE false
                  END
                  AND NOT EXISTS (
                      SELECT FROM rowlock.consumer_position AS p
                      WHERE (p.group_id, p.topic_id, p.partition_index) = (o.group_id, o.topic_id, o.partition_index)
                        AND p.ordinary_reset_at < o.reset_at)
                  AND NOT EXISTS (
                      SELECT FROM rowlock.pending_offset AS p
                      WHERE (p.group_id, p.topic_id, p.partition_index) = (o.group_id, o.topic_id, o.partition_index))
                  AND NOT EXISTS (
                      SELECT FROM rowlock.config AS c, unnest(string_to_array(c.value, ',')) AS named (name)
                      WHERE (c.kind, c.name, c.key) = ('topic', t.name, 'retention.consumers')
                        AND (named.name = o.group_id
                            OR right(named.name, 1) = '*' AND starts_with(o.group_id, left(named.name, -1))))
                LIMIT 10000
                FOR UPDATE OF o SKIP LOCKED
            )
            DELETE FROM rowlock.committed_offset AS o
            USING expired AS e
            WHERE o.group_id = e.group_id
              AND o.topic_id = e.topic_id
              AND o.partition_index = e.partition_index
            """.formatted(TemporaryGroups.TOOL_ID, TemporaryGroups.GENERATED_ID);

    private OffsetRows() {}

    /** Returns the retention in milliseconds, clamped to what can be added to a timestamp. */
    static long millis(Duration retention) {
        Duration bounded = retention.compareTo(RETENTION_MAX) < 0 ? retention : RETENTION_MAX;
        return bounded.isNegative() ? 0 : bounded.toMillis();
    }

    public static Set<Integer> delete(Sql sql, Map<Integer, Long> held, List<OffsetKey> keys) {
        return SlotRows.writeAndGetLost(
                sql, DELETE, held, SlotRows.slotsOf(held, keys, OffsetKey::groupId), keyColumns(keys));
    }

    /** Returns the arrays of the groups, topics and partitions. */
    static Sql.Parameters keyColumns(List<OffsetKey> keys) {
        return Sql.parameters(
                Sql.storedIds(keys, OffsetKey::groupId),
                Sql.column("uuid", keys, OffsetKey::topicId),
                Sql.ints(keys, OffsetKey::partition));
    }

    public static List<List<CommittedOffset>> fetch(Sql sql, List<CommittedOffsetQuery> queries) {
        List<List<CommittedOffset>> results = new ArrayList<>(queries.size());
        List<Integer> whole = new ArrayList<>();
        List<Integer> pairs = new ArrayList<>();
        List<UUID> topics = new ArrayList<>();
        for (int number = 0; number < queries.size(); number++) {
            results.add(new ArrayList<>());
            Set<UUID> topicIds = queries.get(number).topicIds();
            if (topicIds == null) {
                whole.add(number);
            } else {
                for (UUID topicId : topicIds) {
                    pairs.add(number);
                    topics.add(topicId);
                }
            }
        }
        List<Integer> stable = IntStream.range(0, queries.size())
                .filter(number -> queries.get(number).withPending())
                .boxed()
                .toList();
        sql.forEach(
                FETCH,
                row -> {
                    int number = row.getInt(1);
                    CommittedOffset offset = offset(row);
                    if (queries.get(number).selects(offset.topicId())) {
                        results.get(number).add(offset);
                    }
                },
                queryColumns(queries, whole),
                queryColumns(queries, pairs),
                Sql.column("uuid", topics),
                queryColumns(queries, stable));
        return results;
    }

    private static Sql.Parameters queryColumns(List<CommittedOffsetQuery> queries, List<Integer> numbers) {
        return Sql.parameters(
                Sql.ints(numbers),
                Sql.storedIds(numbers, number -> queries.get(number).groupId()));
    }

    private static CommittedOffset offset(ResultSet row) throws SQLException {
        return new CommittedOffset(
                row.getObject(2, UUID.class),
                row.getInt(3),
                row.getLong(4),
                row.getInt(5),
                StoredText.decode(row.getString(6)),
                row.getBoolean(7));
    }

    public static void expire(Sql sql, int slot, long epoch, OffsetRetention retention) {
        sql.update(
                EXPIRE,
                SlotRows.epochs(Map.of(slot, epoch)),
                millis(retention.permanent()),
                millis(retention.temporary()),
                millis(OffsetCopy.RETENTION_MIN));
    }
}
