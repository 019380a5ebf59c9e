package io.rowlock.store.group;

import io.rowlock.broker.coordinator.store.WriteValidator;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupStore.CommitResult;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.slot.SlotRows;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The coordinator's SQL for the positions that {@code rowlock.consume} writes. An application may lock a position for hours, so no
 * statement here waits for that lock. See {@code docs/design/sql.md#positions}.
 */
public final class PositionRows {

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
                WHERE (t.name IS NULL AND topic_id NOT IN (SELECT topic_id FROM rowlock.deleted_topic)) OR CASE WHEN r.version > p.reset_version THEN r.next_offset ELSE p.next_offset END IS NULL
                LIMIT 10000
                FOR UPDATE OF p SKIP LOCKED)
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
    static CommitResult apply(Sql sql, Map<Integer, Long> held, List<OffsetCommit> commits, CommitResult written) {
        Set<OffsetKey> positions =
                find(sql, commits.stream().map(OffsetCommit::key).toList());
        Collection<OffsetCommit> resets = WriteValidator.lastPerKey(
                held,
                commits.stream()
                        .filter(commit -> !commit.fromMember() && positions.contains(commit.key()))
                        .toList());
        Set<Integer> lost = new HashSet<>(written.lostSlots());
        if (!resets.isEmpty()) {
            lost.addAll(SlotRows.writeAndGetLost(sql, RESET, held, OffsetCommitRows.offsetColumns(held, resets)));
        }
        return new CommitResult(lost, written.missingTopics(), positions);
    }

    /** Returns the keys that have a position. The id of a group with a position is stored without escapes. */
    static Set<OffsetKey> find(Sql sql, List<OffsetKey> keys) {
        return new HashSet<>(sql.list(
                FIND,
                row -> new OffsetKey(row.getString(1), row.getObject(2, UUID.class), row.getInt(3)),
                OffsetRows.keyColumns(keys)));
    }

    /** Removes the rows of deleted positions and topics, except those that an application has locked, or that a restore may need. */
    public static int purge(Sql sql) {
        DeletedOffsetRows.purge(sql);
        FirstOffsetRows.purge(sql);
        return sql.update(PURGE);
    }

    /** Returns the ids of the groups that have nothing but positions. */
    public static Set<String> groupIds(Sql sql) {
        return new HashSet<>(sql.list("SELECT group_id FROM rowlock.position_only_group", row -> row.getString(1)));
    }

    /** Loads the groups that have nothing but positions, because their consumers assign partitions themselves. */
    static List<GroupSnapshot> loadGroups(Sql sql, Set<Integer> slots) {
        return groupIds(sql).stream()
                .filter(id -> slots.contains(CoordinatorSlots.of(id, slots)))
                .map(GroupSnapshot::empty)
                .toList();
    }
}
