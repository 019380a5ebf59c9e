package io.rowlock.node.group;

import io.rowlock.broker.group.store.GroupSlots;
import io.rowlock.broker.group.store.StoredText;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Splits the coordinator slots, and moves each group and transactional id to its new slot. See {@link GroupSlots}. */
final class SlotSplit {

    /** Waits for running writes. A concurrent split deletes the rows, so that this one finds none. */
    private static final String LOCK = "SELECT slot FROM rowlock.coordinator_slot ORDER BY slot FOR UPDATE";

    private static final String REPLACE = """
            WITH parent AS (DELETE FROM rowlock.coordinator_slot RETURNING *)
            INSERT INTO rowlock.coordinator_slot (slot, node_id, broker_epoch, epoch, since_epoch)
            SELECT child, node_id, broker_epoch, epoch + 1, epoch + 1
            FROM unnest(?::smallint[]) AS child, (SELECT ?::integer AS parents) AS given, parent
            WHERE child % parents = slot % parents
            """;

    private SlotSplit() {}

    /** Call it in a transaction. Returns false if there are enough slots already. */
    static boolean run(Connection connection, int count) throws SQLException {
        List<Integer> parents;
        try (PreparedStatement lock = connection.prepareStatement(LOCK)) {
            parents = List.copyOf(SlotRows.slots(lock));
        }
        if (parents.isEmpty() || parents.size() >= count) {
            return false;
        }
        move(connection, "producer_transaction", "transactional_id", parents, count);
        move(connection, "consumer_group", "group_id", parents, count);
        try (PreparedStatement replace = connection.prepareStatement(REPLACE)) {
            replace.setObject(
                    1, UnnestColumns.shorts(GroupSlots.all(count).boxed().toList()));
            replace.setInt(2, parents.size());
            replace.executeUpdate();
        }
        return true;
    }

    /** Each slot has its own statements, so that they stay within the statement timeout. */
    private static void move(Connection connection, String table, String key, List<Integer> parents, int count)
            throws SQLException {
        try (PreparedStatement select =
                        connection.prepareStatement("SELECT %s FROM rowlock.%s WHERE slot = ?".formatted(key, table));
                PreparedStatement update = connection.prepareStatement("""
                        UPDATE rowlock.%s AS t SET slot = moved.slot
                        FROM unnest(?::text[], ?::smallint[]) AS moved (id, slot)
                        WHERE t.%s = moved.id""".formatted(table, key))) {
            for (int parent : parents) {
                select.setInt(1, parent);
                List<String> storedIds = new ArrayList<>();
                try (ResultSet rows = select.executeQuery()) {
                    while (rows.next()) {
                        storedIds.add(rows.getString(1));
                    }
                }
                update.setObject(1, storedIds.toArray(String[]::new));
                update.setObject(
                        2, UnnestColumns.shorts(storedIds, id -> GroupSlots.of(StoredText.decodeGroupId(id), count)));
                update.executeUpdate();
            }
        }
    }
}
