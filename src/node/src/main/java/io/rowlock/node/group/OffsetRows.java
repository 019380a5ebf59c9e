package io.rowlock.node.group;

import io.rowlock.broker.group.store.CommittedOffset;
import io.rowlock.broker.group.store.CommittedOffsetQuery;
import io.rowlock.broker.group.store.GroupSlots;
import io.rowlock.broker.group.store.OffsetKey;
import io.rowlock.broker.group.store.StoredText;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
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
final class OffsetRows {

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
     * so it deletes at most 10,000 offsets and leaves the rest to the next retention check. It retains an offset
     * with a reset that its position does not include yet.
     *
     * <p>It also retains an offset whose partition has a pending one. After an abort, the group would otherwise have no
     * offset. After a commit, the pending offset could replace one that was accepted later.
     */
    private static final String EXPIRE = SlotRows.OWNED + """
            , expired AS MATERIALIZED (
                SELECT o.group_id, o.topic_id, o.partition_index
                FROM owned
                JOIN rowlock.consumer_group AS g USING (slot)
                JOIN rowlock.committed_offset AS o USING (group_id)
                JOIN rowlock.topic AS t USING (topic_id)
                CROSS JOIN LATERAL (
                    SELECT coalesce(o.expires_at - o.committed_at, ? * interval '1 millisecond') AS time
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
                LIMIT 10000
                FOR UPDATE OF o SKIP LOCKED
            )
            DELETE FROM rowlock.committed_offset AS o
            USING expired AS e
            WHERE o.group_id = e.group_id
              AND o.topic_id = e.topic_id
              AND o.partition_index = e.partition_index
            """;

    private OffsetRows() {}

    /** Returns the retention in milliseconds, clamped to what can be added to a timestamp. */
    static long millis(Duration retention) {
        Duration bounded = retention.compareTo(RETENTION_MAX) < 0 ? retention : RETENTION_MAX;
        return bounded.isNegative() ? 0 : bounded.toMillis();
    }

    static Set<Integer> delete(Connection connection, Map<Integer, Long> held, List<OffsetKey> keys)
            throws SQLException {
        try (PreparedStatement delete = connection.prepareStatement(DELETE)) {
            SlotRows.bind(delete, held);
            bindKeys(delete, held.keySet(), keys);
            return SlotRows.executeAndGetLost(delete, held);
        }
    }

    /** Binds parameters 3 to 6. */
    static void bindKeys(PreparedStatement write, Set<Integer> slots, List<OffsetKey> keys) throws SQLException {
        write.setObject(3, UnnestColumns.shorts(keys, key -> GroupSlots.of(key.groupId(), slots)));
        write.setObject(4, UnnestColumns.groupIds(keys, OffsetKey::groupId));
        write.setArray(
                5,
                uuids(
                        write.getConnection(),
                        keys.stream().map(OffsetKey::topicId).toList()));
        write.setObject(6, UnnestColumns.ints(keys, OffsetKey::partition));
    }

    static List<List<CommittedOffset>> fetch(Connection connection, List<CommittedOffsetQuery> queries)
            throws SQLException {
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
        try (PreparedStatement fetch = connection.prepareStatement(FETCH)) {
            fetch.setObject(1, UnnestColumns.ints(whole, number -> number));
            fetch.setObject(
                    2,
                    UnnestColumns.groupIds(whole, number -> queries.get(number).groupId()));
            fetch.setObject(3, UnnestColumns.ints(pairs, number -> number));
            fetch.setObject(
                    4,
                    UnnestColumns.groupIds(pairs, number -> queries.get(number).groupId()));
            fetch.setArray(5, uuids(connection, topics));
            List<Integer> stable = IntStream.range(0, queries.size())
                    .filter(number -> queries.get(number).withPending())
                    .boxed()
                    .toList();
            fetch.setObject(6, UnnestColumns.ints(stable, number -> number));
            fetch.setObject(
                    7,
                    UnnestColumns.groupIds(stable, number -> queries.get(number).groupId()));
            try (ResultSet rows = fetch.executeQuery()) {
                while (rows.next()) {
                    int number = rows.getInt(1);
                    CommittedOffset offset = offset(rows);
                    if (queries.get(number).selects(offset.topicId())) {
                        results.get(number).add(offset);
                    }
                }
            }
        }
        return results;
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

    static void expire(Connection connection, int slot, long epoch, Duration retention) throws SQLException {
        try (PreparedStatement expire = connection.prepareStatement(EXPIRE)) {
            SlotRows.bind(expire, Map.of(slot, epoch));
            expire.setLong(3, millis(retention));
            expire.executeUpdate();
        }
    }

    private static Array uuids(Connection connection, List<UUID> ids) throws SQLException {
        return connection.createArrayOf("uuid", ids.toArray());
    }
}
