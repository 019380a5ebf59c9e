package io.rowlock.store.metadata;

import io.rowlock.broker.cluster.rollcall.Incarnation;
import io.rowlock.broker.cluster.rollcall.RollCall;
import io.rowlock.broker.cluster.rollcall.RollCallCheck;
import io.rowlock.store.jdbc.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/** The table mapping of the roll call. Writers hold the cluster's lock. */
final class RollCallRows {

    /** A subquery for {@link #check}. Like {@link #members}, it lists only nodes whose registration answers roll calls. */
    static final String CHECK = """
            (SELECT r.origin, r.wal_timeline, r.started_at, r.synchronous, r.waits_until, r.given_up, r.finding,
                 ARRAY(SELECT node_id FROM rowlock.node_lease
                       WHERE r.waits_for <> '{}' AND node_id = ANY (r.waits_for) AND roll_call_epoch = broker_epoch) AS waits_for,
                 i.origin AS own_origin, i.wal_timeline AS own_wal_timeline, i.started_at AS own_started_at,
                 i.synchronous AS own_synchronous, i.was_standby, clock_timestamp() AS now
             FROM rowlock.roll_call AS r, rowlock.incarnation() AS i LIMIT 1) AS roll_call""";

    private static final String MEMBERS = """
            SELECT node_id, directory_id FROM rowlock.node AS n JOIN rowlock.node_lease AS l USING (node_id)
            WHERE l.roll_call_epoch = n.broker_epoch
            """;

    private static final String WRITE = """
            UPDATE rowlock.roll_call
            SET origin = ?, wal_timeline = ?, started_at = ?::timestamptz, synchronous = ?,
                waits_for = ?, waits_until = nullif(?, '')::timestamptz, given_up = ?, finding = ?
            """;

    private static final String IS_WAITING_FOR_ALL =
            "SELECT 1 FROM rowlock.roll_call WHERE waits_for <> '{}' AND waits_until IS NULL";

    private RollCallRows() {}

    static RollCallCheck check(ResultSet row) throws SQLException {
        OffsetDateTime until = row.getObject("waits_until", OffsetDateTime.class);
        RollCall stored = new RollCall(
                incarnation(row, ""),
                nodeIds(row, "waits_for"),
                until == null ? null : until.toInstant(),
                nodeIds(row, "given_up"),
                RollCall.Finding.valueOf(row.getString("finding")));
        return new RollCallCheck(
                stored,
                incarnation(row, "own_"),
                row.getBoolean("was_standby"),
                row.getObject("now", OffsetDateTime.class).toInstant());
    }

    private static Incarnation incarnation(ResultSet row, String prefix) throws SQLException {
        return new Incarnation(
                row.getString(prefix + "origin"),
                row.getString(prefix + "wal_timeline"),
                row.getObject(prefix + "started_at", OffsetDateTime.class).toInstant(),
                row.getBoolean(prefix + "synchronous"));
    }

    private static Set<Integer> nodeIds(ResultSet row, String column) throws SQLException {
        return Set.copyOf(Arrays.asList((Integer[]) row.getArray(column).getArray()));
    }

    /** The data directory of each registered node that answers roll calls. */
    static Map<Integer, UUID> members(Sql sql) {
        Map<Integer, UUID> members = new HashMap<>();
        sql.forEach(MEMBERS, row -> members.put(row.getInt(1), row.getObject(2, UUID.class)));
        return members;
    }

    /** Ends a roll call that waits for nobody. The recovery then continues without the nodes that were given up. */
    static void write(Sql sql, RollCall call) {
        Incarnation server = call.incarnation();
        RollCall stored = call;
        // The registry takes changes while a full roll call waits for a node, which may be the only one that knows an
        // id.
        if (call.isOpenAndFull() && !call.waitsFor().isEmpty() && !sql.exists(IS_WAITING_FOR_ALL)) {
            SchemaIdGap.add(sql);
        }
        if (call.waitsFor().isEmpty()) {
            call.givenUp().forEach(node -> sql.update("SELECT rowlock.recover_without(?)", node));
            stored = RollCall.ended(server);
        }
        sql.update(
                WRITE,
                server.origin(),
                server.walTimeline(),
                server.startedAt().toString(),
                server.synchronous(),
                Sql.ints(stored.waitsFor()),
                Objects.toString(stored.waitsUntil(), ""),
                Sql.ints(stored.givenUp()),
                stored.finding().name());
    }
}
