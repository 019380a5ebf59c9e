package io.rowlock.node.group;

import io.rowlock.broker.group.store.GroupStore;
import io.rowlock.broker.group.store.GroupWriteValidator;
import io.rowlock.broker.group.store.OffsetCommit;
import io.rowlock.broker.group.store.OffsetKey;
import io.rowlock.broker.group.store.StoredText;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The SQL that commits offsets. The first attempt assumes that all groups and topics exist, which is nearly always true
 * and halves the work. After a foreign key violation, the retry creates missing groups and skips missing topics.
 */
final class OffsetCommitRows {

    /** A further attempt is needed only if another topic or group is deleted during the statement. */
    private static final int ATTEMPTS = 5;

    private static final String FOREIGN_KEY_VIOLATION = "23503";

    /** Selects the broker's retention setting. */
    private static final long NO_RETENTION = -1;

    private static final String INTO = """
            INSERT INTO rowlock.committed_offset AS o (
                group_id, topic_id, partition_index, committed_offset, leader_epoch, metadata, committed_at, expires_at,
                reset_offset, reset_at)
            """;

    private static final String ON_CONFLICT = """
            ON CONFLICT (group_id, topic_id, partition_index) DO UPDATE
            SET committed_offset = excluded.committed_offset,
                leader_epoch = excluded.leader_epoch,
                metadata = excluded.metadata,
                committed_at = excluded.committed_at,
                expires_at = excluded.expires_at,
                reset_offset = coalesce(excluded.reset_offset, o.reset_offset),
                reset_at = coalesce(excluded.reset_at, o.reset_at)
            """;

    /** Whether the written row may be hidden by a position, which then needs further statements. */
    private static final String HAS_POSITION = """
            EXISTS (
                SELECT FROM rowlock.consumer_position AS p
                WHERE p.group_id = o.group_id AND p.topic_id = o.topic_id AND p.partition_index = o.partition_index)
            """;

    /** The fast path for a single offset. Without arrays it costs little more than a plain upsert. */
    private static final String ONE = """
            WITH owned AS MATERIALIZED (
                SELECT slot FROM rowlock.coordinator_slot WHERE slot = ? AND epoch = ? FOR SHARE
            )
            """ + INTO + """
            SELECT
                ?, ?, ?, ?, ?, ?, clock_timestamp(),
                CASE WHEN ? THEN clock_timestamp() + ? * interval '1 millisecond' END,
                CASE WHEN ? THEN ? END, CASE WHEN ? THEN clock_timestamp() END
            FROM owned
            """ + ON_CONFLICT + "RETURNING " + HAS_POSITION;

    private static final String GIVEN = """
            unnest(
                ?::smallint[], ?::text[], ?::uuid[], ?::integer[], ?::bigint[], ?::integer[], ?::text[], ?::bigint[],
                ?::boolean[])
            AS c (slot, group_id, topic_id, partition_index, committed_offset, leader_epoch, metadata, retention_ms, is_reset)
            JOIN owned USING (slot)
            """;

    private static final String SELECT_ROWS = """
            SELECT
                group_id, topic_id, partition_index, committed_offset, leader_epoch, metadata, clock_timestamp(),
                CASE WHEN retention_ms >= 0 THEN clock_timestamp() + retention_ms * interval '1 millisecond' END,
                CASE WHEN is_reset THEN committed_offset END, CASE WHEN is_reset THEN clock_timestamp() END
            """;

    private static final String MANY = SlotRows.OWNED + ", kept AS (" + INTO + SELECT_ROWS + "FROM " + GIVEN
            + ON_CONFLICT + "RETURNING " + HAS_POSITION
            + "AS has_position) SELECT slot, EXISTS (SELECT FROM kept WHERE has_position) FROM owned";

    private static final String MANY_CREATING_GROUPS =
            SlotRows.OWNED + ", given AS MATERIALIZED (SELECT c.* FROM " + GIVEN
                    + """
            ), new_group AS (
                INSERT INTO rowlock.consumer_group (group_id, slot)
                SELECT DISTINCT group_id, slot
                FROM given
                ORDER BY group_id
                ON CONFLICT (group_id) DO NOTHING
            ), kept AS (
            """ + INTO + SELECT_ROWS + "FROM given JOIN rowlock.topic USING (topic_id) " + ON_CONFLICT
                    + """
            )
            SELECT slot, NULL::uuid FROM owned
            UNION ALL
            SELECT NULL, asked.topic_id
            FROM (SELECT DISTINCT topic_id FROM given) AS asked
            WHERE NOT EXISTS (SELECT 1 FROM rowlock.topic AS t WHERE t.topic_id = asked.topic_id)
            """;

    private record Written(GroupStore.CommitResult result, boolean mayHavePositions) {}

    private OffsetCommitRows() {}

    /** @param connection in auto-commit mode */
    static GroupStore.CommitResult write(Connection connection, Map<Integer, Long> held, List<OffsetCommit> commits)
            throws SQLException {
        Written written = writeOffsets(connection, held, GroupWriteValidator.lastPerKey(held, commits));
        return written.mayHavePositions()
                ? PositionRows.apply(connection, held, commits, written.result())
                : written.result();
    }

    /**
     * Writes the offsets, and retries after a foreign key violation. Each attempt is its own transaction.
     *
     * @param commits without duplicate keys
     */
    private static Written writeOffsets(
            Connection connection, Map<Integer, Long> held, Collection<OffsetCommit> commits) throws SQLException {
        for (int attempt = 1; ; attempt++) {
            try {
                if (attempt > 1) {
                    return new Written(writeCreatingGroups(connection, held, commits), true);
                }
                return held.size() == 1 && commits.size() == 1
                        ? writeOne(connection, held, commits.iterator().next())
                        : writeMany(connection, held, commits);
            } catch (SQLException e) {
                if (attempt == ATTEMPTS || !FOREIGN_KEY_VIOLATION.equals(e.getSQLState())) {
                    throw e;
                }
            }
        }
    }

    private static Written writeOne(Connection connection, Map<Integer, Long> held, OffsetCommit offset)
            throws SQLException {
        OffsetKey key = offset.key();
        Map.Entry<Integer, Long> slot = held.entrySet().iterator().next();
        try (PreparedStatement commit = connection.prepareStatement(ONE)) {
            commit.setInt(1, slot.getKey());
            commit.setLong(2, slot.getValue());
            commit.setString(3, StoredText.encodeGroupId(key.groupId()));
            commit.setObject(4, key.topicId());
            commit.setInt(5, key.partition());
            commit.setLong(6, offset.offset());
            commit.setInt(7, offset.leaderEpoch());
            commit.setString(8, StoredText.encode(offset.metadata()));
            commit.setBoolean(9, offset.retention() != null);
            commit.setLong(10, retentionMs(offset.retention()));
            commit.setBoolean(11, !offset.fromMember());
            commit.setLong(12, offset.offset());
            commit.setBoolean(13, !offset.fromMember());
            try (ResultSet row = commit.executeQuery()) {
                return row.next() ? written(Set.of(), row.getBoolean(1)) : written(Set.of(slot.getKey()), false);
            }
        }
    }

    private static Written writeMany(Connection connection, Map<Integer, Long> held, Collection<OffsetCommit> commits)
            throws SQLException {
        try (PreparedStatement commit = connection.prepareStatement(MANY)) {
            bind(commit, held, commits);
            Set<Integer> lost = new HashSet<>(held.keySet());
            boolean mayHavePositions = false;
            try (ResultSet rows = commit.executeQuery()) {
                while (rows.next()) {
                    lost.remove(rows.getInt(1));
                    mayHavePositions = rows.getBoolean(2);
                }
            }
            return written(lost, mayHavePositions);
        }
    }

    private static Written written(Set<Integer> lost, boolean mayHavePositions) {
        return new Written(new GroupStore.CommitResult(lost, Set.of()), mayHavePositions);
    }

    private static GroupStore.CommitResult writeCreatingGroups(
            Connection connection, Map<Integer, Long> held, Collection<OffsetCommit> commits) throws SQLException {
        try (PreparedStatement commit = connection.prepareStatement(MANY_CREATING_GROUPS)) {
            bind(commit, held, commits);
            Set<Integer> lost = new HashSet<>(held.keySet());
            Set<UUID> missing = new HashSet<>();
            try (ResultSet rows = commit.executeQuery()) {
                while (rows.next()) {
                    UUID topic = rows.getObject(2, UUID.class);
                    if (topic == null) {
                        lost.remove(rows.getInt(1));
                    } else {
                        missing.add(topic);
                    }
                }
            }
            return new GroupStore.CommitResult(lost, missing);
        }
    }

    private static void bind(PreparedStatement commit, Map<Integer, Long> held, Collection<OffsetCommit> commits)
            throws SQLException {
        bindOffsets(commit, held, commits);
        commit.setObject(10, UnnestColumns.longs(commits, one -> retentionMs(one.retention())));
        commit.setObject(11, commits.stream().map(one -> !one.fromMember()).toArray(Boolean[]::new));
    }

    /** Binds parameters 1 to 9. */
    static void bindOffsets(PreparedStatement commit, Map<Integer, Long> held, Collection<OffsetCommit> commits)
            throws SQLException {
        SlotRows.bind(commit, held);
        OffsetRows.bindKeys(
                commit, held.keySet(), commits.stream().map(OffsetCommit::key).toList());
        commit.setObject(7, UnnestColumns.longs(commits, OffsetCommit::offset));
        commit.setObject(8, UnnestColumns.ints(commits, OffsetCommit::leaderEpoch));
        commit.setObject(9, UnnestColumns.texts(commits, OffsetCommit::metadata));
    }

    private static long retentionMs(@Nullable Duration retention) {
        return retention == null ? NO_RETENTION : OffsetRows.millis(retention);
    }
}
