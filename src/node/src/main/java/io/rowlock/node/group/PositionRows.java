package io.rowlock.node.group;

import io.rowlock.broker.group.store.GroupSlots;
import io.rowlock.broker.group.store.GroupSnapshot;
import io.rowlock.broker.group.store.GroupStore.CommitResult;
import io.rowlock.broker.group.store.GroupWriteValidator;
import io.rowlock.broker.group.store.OffsetCommit;
import io.rowlock.broker.group.store.OffsetKey;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The coordinator's SQL for the positions that {@code rowlock.consume} writes. An application may lock a position for hours, so no
 * statement here waits for that lock. See {@code docs/design/sql-positions.md}.
 */
final class PositionRows {

    private static final String KEY = "(group_id, topic_id, partition_index)";

    private static final String FIND = """
            SELECT group_id, topic_id, partition_index
            FROM unnest(?::text[], ?::uuid[], ?::integer[]) AS k (group_id, topic_id, partition_index)
            JOIN rowlock.current_position USING (group_id, topic_id, partition_index)
            """;

    /** The format of {@link #record}. The share lock only waits for {@link #PURGE}. */
    private static final String RECORD = """
            , reset AS (
                INSERT INTO rowlock.position_reset AS r (
                    group_id, topic_id, partition_index, next_offset, leader_epoch, max_epoch, metadata)
                SELECT group_id, topic_id, partition_index, %s
                FROM %s
                JOIN owned USING (slot)
                JOIN rowlock.consumer_position AS p USING %s
                FOR KEY SHARE OF p
                ON CONFLICT (group_id, topic_id, partition_index) DO UPDATE
                SET version = r.version + 1, next_offset = excluded.next_offset, leader_epoch = excluded.leader_epoch,
                    max_epoch = excluded.max_epoch, metadata = excluded.metadata, reset_at = excluded.reset_at
            )
            """;

    private static final String RESET = SlotRows.OWNED
            + record("k.next_offset, k.epoch, coalesce(k.epoch, k.partition_epoch), k.metadata", """
                    (SELECT c.slot, c.group_id, topic_id, partition_index, c.next_offset, c.metadata,
                        CASE WHEN c.epoch >= 0 THEN c.epoch END AS epoch, t.leader_epoch AS partition_epoch
                    FROM unnest(?::smallint[], ?::text[], ?::uuid[], ?::integer[], ?::bigint[], ?::integer[], ?::text[])
                        AS c (slot, group_id, topic_id, partition_index, next_offset, epoch, metadata)
                    JOIN rowlock.topic_partition AS t USING (topic_id, partition_index)) AS k
                    """, KEY)
            + "SELECT slot FROM owned";

    private static final String NO_OFFSET = "NULL::bigint, NULL::integer, NULL::integer, NULL::text";

    /** A clause that deletes the positions listed in the preceding clause {@code k}. */
    static final String DELETE_LISTED = record(NO_OFFSET, "k", KEY);

    /** A clause that deletes the positions of the groups listed in the preceding clause {@code k}. */
    static final String DELETE_OF_GROUPS = record(NO_OFFSET, "k", "(group_id)");

    /** Uses the tables and not the view, so that PostgreSQL checks the condition again after a concurrent update. */
    private static final String PURGE = """
            DELETE FROM rowlock.consumer_position
            WHERE (group_id, topic_id, partition_index) IN (
                SELECT group_id, topic_id, partition_index
                FROM rowlock.consumer_position AS p
                LEFT JOIN rowlock.position_reset AS r USING (group_id, topic_id, partition_index)
                LEFT JOIN rowlock.topic AS t USING (topic_id)
                WHERE t.name IS NULL OR CASE WHEN r.version > p.reset_version THEN r.next_offset ELSE p.next_offset END IS NULL
                LIMIT 10000
                FOR UPDATE OF p SKIP LOCKED)
            """;

    private static final String GROUPS_WITHOUT_ROW = """
            SELECT DISTINCT group_id
            FROM rowlock.current_position AS p
            JOIN rowlock.topic USING (topic_id)
            WHERE NOT EXISTS (SELECT FROM rowlock.consumer_group AS g WHERE g.group_id = p.group_id)
            """;

    private PositionRows() {}

    /** Returns a clause that records a reset with {@code values} for each position that joins with {@code source}. */
    private static String record(String values, String source, String joinColumns) {
        return RECORD.formatted(values, source, joinColumns);
    }

    /**
     * Finds the positions among commits that are already written as ordinary offsets, which a position hides. A commit from a non-member
     * resets its position.
     */
    static CommitResult apply(
            Connection connection, Map<Integer, Long> held, List<OffsetCommit> commits, CommitResult written)
            throws SQLException {
        Set<OffsetKey> positions =
                find(connection, commits.stream().map(OffsetCommit::key).toList());
        Collection<OffsetCommit> resets = GroupWriteValidator.lastPerKey(
                held,
                commits.stream()
                        .filter(commit -> !commit.fromMember() && positions.contains(commit.key()))
                        .toList());
        Set<Integer> lost = new HashSet<>(written.lostSlots());
        if (!resets.isEmpty()) {
            try (PreparedStatement reset = connection.prepareStatement(RESET)) {
                OffsetCommitRows.bindOffsets(reset, held, resets);
                lost.addAll(SlotRows.executeAndGetLost(reset, held));
            }
        }
        return new CommitResult(lost, written.missingTopics(), positions);
    }

    /** Returns the keys that have a position. The id of a group with a position is stored without escapes. */
    static Set<OffsetKey> find(Connection connection, List<OffsetKey> keys) throws SQLException {
        try (PreparedStatement find = connection.prepareStatement(FIND)) {
            find.setObject(1, UnnestColumns.groupIds(keys, OffsetKey::groupId));
            find.setArray(
                    2,
                    connection.createArrayOf(
                            "uuid", keys.stream().map(OffsetKey::topicId).toArray()));
            find.setObject(3, UnnestColumns.ints(keys, OffsetKey::partition));
            Set<OffsetKey> found = new HashSet<>();
            try (ResultSet rows = find.executeQuery()) {
                while (rows.next()) {
                    found.add(new OffsetKey(rows.getString(1), rows.getObject(2, UUID.class), rows.getInt(3)));
                }
            }
            return found;
        }
    }

    /** Removes the rows of deleted positions and topics, except those that an application has locked. */
    static int purge(Connection connection) throws SQLException {
        try (PreparedStatement purge = connection.prepareStatement(PURGE)) {
            return purge.executeUpdate();
        }
    }

    /** Loads the groups that have nothing but positions, because their consumers assign partitions themselves. */
    static List<GroupSnapshot> loadGroups(Connection connection, Set<Integer> slots) throws SQLException {
        List<GroupSnapshot> groups = new ArrayList<>();
        try (PreparedStatement select = connection.prepareStatement(GROUPS_WITHOUT_ROW);
                ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
                String id = rows.getString(1);
                if (slots.contains(GroupSlots.of(id, slots))) {
                    groups.add(GroupSnapshot.empty(id));
                }
            }
        }
        return groups;
    }
}
