package io.rowlock.store.group;

import io.rowlock.broker.coordinator.store.group.EpochGroupSnapshot;
import io.rowlock.broker.coordinator.store.group.EpochGroupWrite;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.slot.SlotRows;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The SQL that writes and loads consumer, share and streams groups. Rows travel as {@linkplain EpochGroupJson JSON}. */
public final class EpochGroupRows {

    private static final String GROUP_COLUMNS = """
            group_type, protocol_type, phase, generation, assignment_epoch, protocol, subscribed_topics, topics_hash,
            metadata_version, details""";

    private static final String MEMBER_COLUMNS = """
            member_id, instance_id, client_id, client_host, session_timeout_ms, rebalance_timeout_ms, protocol_names,
            protocol_metadata, assignment, assigned_partitions, member_epoch, rack_id, subscribed_topics, subscribed_regex,
            matched_topics, server_assignor, target_partitions, reconciliation, details""";

    private static final String WRITE = SlotRows.OWNED
            + """
            , given AS MATERIALIZED (
                SELECT c.*
                FROM json_to_recordset(?::json) AS c (
                    group_id text, slot smallint, group_type text, phase text, generation integer, assignment_epoch integer,
                    protocol text, subscribed_topics text[], topics_hash bigint, metadata_version bigint, details bytea,
                    members json, removed integer[], complete boolean)
                JOIN owned USING (slot)
            ), written_group AS (
                INSERT INTO rowlock.consumer_group AS g (
                    group_id, slot, group_type, protocol_type, phase, generation, assignment_epoch, protocol,
                    subscribed_topics, topics_hash, metadata_version, details)
                SELECT
                    group_id, slot, group_type, group_type, phase, generation, assignment_epoch, protocol,
                    subscribed_topics, topics_hash, metadata_version, details
                FROM given
                ORDER BY group_id
                ON CONFLICT (group_id) DO UPDATE
                SET phase_since = CASE WHEN g.phase = excluded.phase THEN g.phase_since ELSE clock_timestamp() END,
                    leader = NULL,
                    %4$s,
                    %1$s
            ), members AS MATERIALIZED (
                SELECT g.group_id AS of_group, m.*
                FROM given AS g, json_populate_recordset(NULL::rowlock.group_member, g.members) AS m
            ), unlisted AS (
                SELECT group_id, unnest(removed) AS place FROM given
                UNION ALL (
                    SELECT m.group_id, m.place
                    FROM given AS g
                    CROSS JOIN LATERAL (SELECT group_id, place FROM rowlock.group_member WHERE group_id = g.group_id OFFSET 0) AS m
                    WHERE g.complete
                    EXCEPT
                    SELECT of_group, place FROM members)
            ), gone AS (
                DELETE FROM rowlock.group_member AS m
                USING unlisted AS u
                WHERE m.group_id = ANY (ARRAY(SELECT group_id FROM unlisted)) AND (m.group_id, m.place) = (u.group_id, u.place)
            ), written_member AS (
                INSERT INTO rowlock.group_member AS m (group_id, place, %2$s)
                SELECT of_group, place, %2$s
                FROM members
                ON CONFLICT (group_id, place) DO UPDATE
                SET %3$s
            )
            SELECT slot FROM owned
            """.formatted(
                            setIfChanged("g", GROUP_COLUMNS),
                            MEMBER_COLUMNS,
                            setIfChanged("m", MEMBER_COLUMNS),
                            GroupRows.SET_REUSED.formatted("g"));

    private static final String LOAD = """
            SELECT
                row_to_json(g),
                (SELECT coalesce(json_agg(m ORDER BY m.place), '[]') FROM rowlock.group_member AS m WHERE m.group_id = g.group_id)
            FROM rowlock.consumer_group AS g
            WHERE g.slot = ? AND g.group_type <> 'classic'
            ORDER BY g.group_id
            """;

    private EpochGroupRows() {}

    /** Returns the end of an upsert that sets the columns, and skips a row that already has these values. */
    private static String setIfChanged(String table, String columns) {
        String proposed = columns.replaceAll("\\w+", "excluded.$0");
        return "(%s) = (%s) WHERE (%s) IS DISTINCT FROM (%2$s)"
                .formatted(columns, proposed, columns.replaceAll("\\w+", table + ".$0"));
    }

    /** Returns the slots that are lost. */
    public static Set<Integer> write(Sql sql, Map<Integer, Long> held, List<EpochGroupWrite> writes) {
        JsonArray rows = new JsonArray(writes.stream()
                .map(each -> EpochGroupJson.encode(each, held.keySet()))
                .toList());
        return SlotRows.writeAndGetLost(sql, WRITE, held, rows.encode());
    }

    static List<EpochGroupSnapshot> load(Sql sql, int slot) {
        return sql.list(
                LOAD,
                row -> EpochGroupJson.decode(new JsonObject(row.getString(1)), new JsonArray(row.getString(2))),
                slot);
    }
}
