package io.rowlock.store.group;

import io.rowlock.broker.coordinator.store.group.Bytes;
import io.rowlock.broker.coordinator.store.group.ClassicGroupState;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.JoinProtocol;
import io.rowlock.broker.coordinator.store.group.MemberSnapshot;
import io.rowlock.broker.coordinator.store.group.StoredGroup;
import io.rowlock.broker.coordinator.store.slot.StoredText;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.slot.SlotRows;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/** The SQL that loads and deletes groups with their members. */
public final class GroupRows {

    /**
     * Sets {@code is_reused} in an upsert of groups, given the alias of the stored row. The first member raises the generation to 1, so
     * an empty group with a higher one has had members.
     */
    static final String SET_REUSED = """
            is_reused = %1$s.is_reused OR (%1$s.phase = 'Empty' AND excluded.phase <> 'Empty'
                AND (%1$s.generation > 1 OR EXISTS (SELECT FROM rowlock.committed_offset AS o WHERE o.group_id = %1$s.group_id)))""";

    private static final Map<String, ClassicGroupState> PHASES = Arrays.stream(ClassicGroupState.values())
            .collect(Collectors.toMap(ClassicGroupState::displayName, Function.identity()));

    private static final String LOAD = """
            SELECT
                g.group_id, g.phase, g.protocol_type, g.generation, g.protocol, g.leader, g.subscribed_topics,
                m.member_id, m.instance_id, m.client_id, m.client_host, m.session_timeout_ms, m.rebalance_timeout_ms,
                m.protocol_names, m.protocol_metadata, m.assignment, g.group_type
            FROM rowlock.consumer_group AS g
            LEFT JOIN rowlock.group_member AS m ON m.group_id = g.group_id AND g.group_type = 'classic'
            WHERE g.slot = ?
            ORDER BY g.group_id, m.place
            """;

    private static final String DELETE = SlotRows.OWNED + """
            , k AS (SELECT * FROM unnest(?::smallint[], ?::text[]) AS k (slot, group_id))
            """ + PositionRows.DELETE_OF_GROUPS + """
            , forgotten AS (
                UPDATE rowlock.deleted_offset AS d SET next_offset = NULL FROM k JOIN owned USING (slot) WHERE d.group_id = k.group_id
            ), gone AS (
                DELETE FROM rowlock.consumer_group AS g
                USING k
                JOIN owned USING (slot)
                WHERE g.group_id = k.group_id
            )
            SELECT slot FROM owned
            """;

    private static final String UNUSED_GROUPS = """
            FROM rowlock.consumer_group AS g
            WHERE g.slot = ?
              AND g.phase = 'Empty'
              AND g.group_type <> 'share'
              AND NOT EXISTS (SELECT 1 FROM rowlock.committed_offset AS o WHERE o.group_id = g.group_id)
              AND NOT EXISTS (SELECT 1 FROM rowlock.v_positions AS p WHERE p.group_id = g.group_id OFFSET 0)
              AND NOT EXISTS (SELECT 1 FROM rowlock.pending_offset AS p WHERE p.group_id = g.group_id)
              AND NOT EXISTS (SELECT 1 FROM rowlock.deleted_offset AS d WHERE d.group_id = g.group_id)
              AND NOT EXISTS (SELECT 1 FROM rowlock.former_reader AS r WHERE r.group_id = g.group_id)
            """;
    private static final String FIND_UNUSED = "SELECT g.group_id " + UNUSED_GROUPS + "LIMIT 1";
    private static final String DELETE_UNUSED = "DELETE " + UNUSED_GROUPS + "RETURNING g.group_id";

    private GroupRows() {}

    /**
     * Loads all groups of the slots. Each slot has its own statement, because one statement for a large takeover could
     * always exceed the statement timeout. Other threads may use the connection between two slots.
     */
    public static List<StoredGroup> load(DataSource source, Set<Integer> slots) throws SQLException {
        List<StoredGroup> groups = new ArrayList<>();
        for (int slot : slots) {
            groups.addAll(Sql.inAutoCommit(source, sql -> load(sql, slot)));
        }
        groups.addAll(Sql.inAutoCommit(source, sql -> PositionRows.loadGroups(sql, slots)));
        return groups;
    }

    private static List<StoredGroup> load(Sql sql, int slot) {
        Map<String, GroupSnapshot> classic = new LinkedHashMap<>();
        Set<String> otherTypes = new HashSet<>();
        sql.forEach(
                LOAD,
                row -> {
                    if (row.getString(17).equals(GroupType.CLASSIC.displayName())) {
                        addClassic(row, classic);
                    } else {
                        otherTypes.add(row.getString(17));
                    }
                },
                slot);
        List<StoredGroup> groups = new ArrayList<>(classic.values());
        if (!otherTypes.isEmpty()) {
            groups.addAll(EpochGroupRows.load(sql, slot));
        }
        return groups;
    }

    /** A group has a row for each member, or one row without a member. */
    private static void addClassic(ResultSet row, Map<String, GroupSnapshot> byStoredId) throws SQLException {
        GroupSnapshot group = byStoredId.get(row.getString(1));
        if (group == null) {
            group = group(row);
            byStoredId.put(row.getString(1), group);
        }
        if (row.getString(8) != null) {
            group.members().add(member(row));
        }
    }

    /** Reads a group without its members, which the caller adds. */
    private static GroupSnapshot group(ResultSet row) throws SQLException {
        ClassicGroupState phase = PHASES.get(row.getString(2));
        if (phase == null) {
            throw new SQLException("Group '" + row.getString(1) + "' has the unknown phase '" + row.getString(2)
                    + "' in rowlock.consumer_group. Upgrade this node.");
        }
        Array topics = row.getArray(7);
        return new GroupSnapshot(
                StoredText.decodeGroupId(row.getString(1)),
                phase,
                StoredText.decodeNullable(row.getString(3)),
                row.getInt(4),
                StoredText.decodeNullable(row.getString(5)),
                StoredText.decodeNullable(row.getString(6)),
                topics == null ? null : Set.copyOf(texts(topics)),
                new ArrayList<>());
    }

    private static MemberSnapshot member(ResultSet row) throws SQLException {
        List<String> names = texts(row.getArray(14));
        byte[][] metadata = (byte[][]) row.getArray(15).getArray();
        List<JoinProtocol> protocols = new ArrayList<>(names.size());
        for (int i = 0; i < names.size(); i++) {
            protocols.add(new JoinProtocol(names.get(i), Bytes.of(metadata[i])));
        }
        return new MemberSnapshot(
                StoredText.decode(row.getString(8)),
                StoredText.decodeNullable(row.getString(9)),
                StoredText.decode(row.getString(10)),
                StoredText.decode(row.getString(11)),
                row.getInt(12),
                row.getInt(13),
                protocols,
                Bytes.of(row.getBytes(16)));
    }

    private static List<String> texts(Array stored) throws SQLException {
        return Arrays.stream((String[]) stored.getArray())
                .map(StoredText::decode)
                .toList();
    }

    public static Set<Integer> delete(Sql sql, Map<Integer, Long> held, Collection<String> groupIds) {
        return SlotRows.writeAndGetLost(
                sql, DELETE, held, SlotRows.slotsOf(held, groupIds, id -> id), Sql.storedIds(groupIds, id -> id));
    }

    /** Whether a slot has groups with neither members nor offsets. It takes no lock, so the result is only a hint. */
    public static boolean hasUnused(Sql sql, int slot) {
        return sql.exists(FIND_UNUSED, slot);
    }

    /**
     * Deletes the unused groups and returns their ids. The caller must lock the slot exclusively, to keep commits out.
     */
    public static List<String> deleteUnused(Sql sql, int slot) {
        return sql.list(DELETE_UNUSED, row -> StoredText.decodeGroupId(row.getString(1)), slot);
    }
}
