package io.rowlock.store.group;

import io.rowlock.broker.coordinator.store.WriteValidator;
import io.rowlock.broker.coordinator.store.group.GroupStore;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.slot.StoredText;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.slot.SlotRows;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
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

    /** Whether a group has a position, which may hide a written row and then needs further statements. */
    private static final String HAS_POSITION =
            "EXISTS (SELECT FROM rowlock.consumer_position AS p WHERE p.group_id = %s)";

    /** The fast path for a single offset. Without arrays it costs little more than a plain upsert. */
    private static final String ONE =
            """
            WITH owned AS MATERIALIZED (
                SELECT slot FROM rowlock.coordinator_slot WHERE slot = ? AND epoch = ? FOR SHARE
            )
            """ + INTO + """
            SELECT
                ?, ?, ?, ?, ?, ?, clock_timestamp(),
                CASE WHEN ? THEN clock_timestamp() + ? * interval '1 millisecond' END,
                CASE WHEN ? THEN ? END, CASE WHEN ? THEN clock_timestamp() END
            FROM owned
            """ + ON_CONFLICT + "RETURNING " + HAS_POSITION.formatted("o.group_id");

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
            + ON_CONFLICT + ") SELECT slot, " + HAS_POSITION.formatted("ANY (?::text[])") + " FROM owned";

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

    /**
     * @param sql in auto-commit mode
     * @param withPositions what to write instead if one of their groups has a position. It includes {@code commits}
     */
    static GroupStore.CommitResult write(
            Sql sql, Map<Integer, Long> held, List<OffsetCommit> commits, List<OffsetCommit> withPositions) {
        Set<String> groups = new HashSet<>();
        withPositions.forEach(commit -> groups.add(commit.key().groupId()));
        Written written = writeOffsets(sql, held, WriteValidator.lastPerKey(held, commits), groups);
        if (!written.mayHavePositions()) {
            return written.result();
        }
        return withPositions.size() > commits.size()
                ? write(sql, held, withPositions, withPositions)
                : PositionRows.apply(sql, held, commits, written.result());
    }

    /**
     * Writes the offsets, and retries after a foreign key violation. Each attempt is its own transaction.
     *
     * @param commits without duplicate keys
     */
    private static Written writeOffsets(
            Sql sql, Map<Integer, Long> held, Collection<OffsetCommit> commits, Set<String> groups) {
        for (int attempt = 1; ; attempt++) {
            try {
                if (attempt > 1) {
                    return new Written(writeCreatingGroups(sql, held, commits), true);
                }
                return held.size() == 1 && commits.size() == 1 && groups.size() == 1
                        ? writeOne(sql, held, commits.iterator().next())
                        : writeMany(sql, held, commits, groups);
            } catch (Sql.Failure e) {
                if (attempt == ATTEMPTS
                        || !FOREIGN_KEY_VIOLATION.equals(e.checked().getSQLState())) {
                    throw e;
                }
            }
        }
    }

    private static Written writeOne(Sql sql, Map<Integer, Long> held, OffsetCommit offset) {
        OffsetKey key = offset.key();
        Map.Entry<Integer, Long> slot = held.entrySet().iterator().next();
        List<Boolean> hasPosition = sql.list(
                ONE,
                row -> row.getBoolean(1),
                slot.getKey(),
                slot.getValue(),
                StoredText.encodeGroupId(key.groupId()),
                key.topicId(),
                key.partition(),
                offset.offset(),
                offset.leaderEpoch(),
                StoredText.encode(offset.metadata()),
                offset.retention() != null,
                retentionMs(offset.retention()),
                !offset.fromMember(),
                offset.offset(),
                !offset.fromMember());
        return written(hasPosition.isEmpty() ? Set.of(slot.getKey()) : Set.of(), hasPosition.contains(true));
    }

    private static Written writeMany(
            Sql sql, Map<Integer, Long> held, Collection<OffsetCommit> commits, Set<String> groups) {
        Map<Integer, Boolean> hasPositions = new HashMap<>();
        sql.forEach(
                MANY,
                row -> hasPositions.put(row.getInt(1), row.getBoolean(2)),
                allColumns(held, commits),
                Sql.storedIds(groups, id -> id));
        Set<Integer> lost = new HashSet<>(held.keySet());
        lost.removeAll(hasPositions.keySet());
        return written(lost, hasPositions.containsValue(true));
    }

    private static Written written(Set<Integer> lost, boolean mayHavePositions) {
        return new Written(new GroupStore.CommitResult(lost, Set.of()), mayHavePositions);
    }

    private static GroupStore.CommitResult writeCreatingGroups(
            Sql sql, Map<Integer, Long> held, Collection<OffsetCommit> commits) {
        Set<Integer> lost = new HashSet<>(held.keySet());
        Set<UUID> missing = new HashSet<>();
        sql.forEach(
                MANY_CREATING_GROUPS,
                row -> {
                    UUID topic = row.getObject(2, UUID.class);
                    if (topic == null) {
                        lost.remove(row.getInt(1));
                    } else {
                        missing.add(topic);
                    }
                },
                allColumns(held, commits));
        return new GroupStore.CommitResult(lost, missing);
    }

    private static Sql.Parameters allColumns(Map<Integer, Long> held, Collection<OffsetCommit> commits) {
        return Sql.parameters(
                SlotRows.epochs(held),
                offsetColumns(held, commits),
                Sql.longs(commits, one -> retentionMs(one.retention())),
                Sql.column("bool", commits, one -> !one.fromMember()));
    }

    /** Returns the arrays of the slots, keys, offsets, leader epochs and metadata. */
    static Sql.Parameters offsetColumns(Map<Integer, Long> held, Collection<OffsetCommit> commits) {
        List<OffsetKey> keys = commits.stream().map(OffsetCommit::key).toList();
        return Sql.parameters(
                SlotRows.slotsOf(held, keys, OffsetKey::groupId),
                OffsetRows.keyColumns(keys),
                Sql.longs(commits, OffsetCommit::offset),
                Sql.ints(commits, OffsetCommit::leaderEpoch),
                Sql.storedTexts(commits, OffsetCommit::metadata));
    }

    private static long retentionMs(@Nullable Duration retention) {
        return retention == null ? NO_RETENTION : OffsetRows.millis(retention);
    }
}
