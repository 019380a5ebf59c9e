package io.rowlock.sql;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.outbox.source.OutboxChanges;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.outbox.source.ParkedRow;
import io.rowlock.broker.outbox.source.ParkedStore;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * The parked rows of an outbox in PostgreSQL. It uses only tables, so the order also holds in a database with the functions of 1.2.0.
 *
 * <p>An ordered parked row has a <em>mark</em> in place of its size: a negative number with the low 31 bits of its id. That release's
 * {@code retry_parked} gives a row a new id but keeps its size, so the mark also tells where the row belongs.
 */
final class JdbcParkedStore implements ParkedStore {
    private static final String MARK = "(-1 - (id & 2147483647))::integer";

    /** The relay measures each row again. */
    private static final String SIZE =
            "least(coalesce(octet_length(key), 0)::bigint + coalesce(octet_length(value), 0), 2147483647)";

    private static final String COLUMNS =
            "id, left(topic, 250), partition, encode(sha256(key), 'hex'), left(reason, 50),"
                    + " CASE WHEN length(message) > 500 THEN left(message, 400) || '...' || right(message, 97) ELSE message END, size < 0";

    private static final String MAY_HOLD =
            "(key IS NOT NULL OR partition IS NOT NULL OR reason IN ('DENIED', 'UNKNOWN_TOPIC', 'TOPIC_EXPIRES'))";

    private static final String LIST = """
            (SELECT %1$s FROM rowlock.outbox_parked WHERE id IN (SELECT id FROM rowlock.outbox_parked ORDER BY NOT %2$s, id LIMIT %3$s) ORDER BY id)
            UNION ALL (
                SELECT min(id), left(topic, 250), NULL, NULL, ?::text, 'The outbox has more than %3$s parked rows', true
                FROM (SELECT id, topic FROM rowlock.outbox_parked WHERE %2$s ORDER BY id OFFSET %3$s) AS rest GROUP BY 2 ORDER BY 1 LIMIT %3$s)""".formatted(COLUMNS, MAY_HOLD, Integer.toString(LISTED_MAX));

    private static final String PAGE =
            "SELECT " + COLUMNS + " FROM (SELECT *, sum(" + SIZE + ") OVER (ORDER BY id) - " + SIZE + """
             AS bytes_before FROM (
                SELECT * FROM rowlock.outbox_parked WHERE id > ? AND (size >= 0 OR reason <> 'OUTCOME_UNKNOWN' AND right(message, ?) <> ?::text)
                ORDER BY id LIMIT ?) AS p) AS counted
            WHERE bytes_before < ?::bigint ORDER BY id""";

    private static final String CONTENTS = OutboxRows.selectLeading(
            "SELECT *, ''::text AS lane, id AS n FROM rowlock.outbox_parked WHERE id = ANY (?::bigint[])");

    private static final String MISPLACED = """
            SELECT id, lane, former_id FROM rowlock.outbox, LATERAL (SELECT id - ((id + 1 + size) & 2147483647) AS former_id) AS marked
            WHERE size < 0 AND former_id <> id AND (lane = '' OR right(lane, 3) = ':-1')
                AND (SELECT true FROM rowlock.outbox AS o WHERE o.lane = '' AND o.id = former_id) IS NULL
            ORDER BY former_id LIMIT\s""" + LISTED_MAX;

    private static final String FIRST_ROWS = """
            SELECT l.lane, o.id, o.size FROM unnest(?::text[], ?::bigint[]) WITH ORDINALITY AS l (lane, first_id, n), LATERAL (
                SELECT id, size FROM rowlock.outbox WHERE lane = l.lane COLLATE "C" AND id >= l.first_id ORDER BY id LIMIT ?) AS o
            ORDER BY l.n, o.id""";

    private static final String MARK_ROWS = "UPDATE rowlock.outbox SET size = " + MARK + """
             WHERE ctid = ANY (ARRAY(
                SELECT (SELECT ctid FROM rowlock.outbox WHERE lane IN ('', p.lane COLLATE "C") AND id = p.id LIMIT 1)
                FROM unnest(?::bigint[], ?::text[]) AS p (id, lane)))
            RETURNING true""";

    /** These parts touch other rows than the write does, and only if it has accepted the token. */
    private static final String WITH_RETURNS = """
            WITH applied (place) AS MATERIALIZED ($WRITE), moves AS MATERIALIZED (
                SELECT (SELECT ctid FROM rowlock.outbox WHERE lane = m.lane COLLATE "C" AND id = m.id) AS place, new_lane, new_id
                FROM unnest(?::bigint[], ?::text[], ?::text[], ?::bigint[]) AS m (id, lane, new_lane, new_id) WHERE EXISTS (TABLE applied)
            ), moved AS (
                UPDATE rowlock.outbox AS o SET lane = new_lane, id = new_id, size = greatest(size, $SIZE),
                    xact = CASE WHEN new_lane = '' THEN pg_current_xact_id() END
                FROM moves WHERE o.ctid = ANY (ARRAY(SELECT place FROM moves)) AND o.ctid = moves.place
            ), retried AS (
                DELETE FROM rowlock.outbox_parked AS p WHERE id = ANY (?::bigint[]) AND EXISTS (TABLE applied)
                    AND (SELECT true FROM rowlock.outbox WHERE lane = '' AND id = p.id) IS NULL
                RETURNING *
            ), queued AS (
                INSERT INTO rowlock.outbox (id, created_at, size, partition, role_name, topic, key, value, header_keys, header_values)
                SELECT id, created_at, $SIZE, partition, role_name, topic, key, value, header_keys, header_values FROM retried
            ), checked AS (
                UPDATE rowlock.outbox_parked SET size = $MARK, message = message || CASE WHEN id = ANY (?::bigint[]) THEN ?::text ELSE '' END
                WHERE id = ANY (?::bigint[] || ?::bigint[]) AND EXISTS (TABLE applied)
            )
            TABLE applied""".replace("$SIZE", SIZE).replace("$MARK", MARK);

    private final Connections connections;
    private final SqlFunction<ResultSet, OutboxRow> decoder;
    private boolean marksRows;

    JdbcParkedStore(Connections connections, SqlFunction<ResultSet, OutboxRow> decoder) {
        this.connections = connections;
        this.decoder = decoder;
    }

    void onClaim() {
        marksRows = false;
    }

    @Override
    public void keepOrder() {
        marksRows = true;
    }

    @Override
    public CompletionStage<List<ParkedRow>> list() {
        return connections.call(
                connection -> connections.query(connection, LIST, JdbcParkedStore::decode, ParkedRow.UNLISTED));
    }

    private static ParkedRow decode(ResultSet row) throws SQLException {
        return new ParkedRow(
                row.getLong(1),
                row.getString(2),
                row.getObject(3, Integer.class),
                row.getString(4),
                row.getString(5),
                row.getString(6),
                row.getBoolean(7));
    }

    @Override
    public CompletionStage<List<Loaded>> loadAfter(long id, int rowsMax, int bytesMax) {
        return connections.call(connection -> {
            String note = ParkedRow.OVERTAKEN;
            Map<Long, ParkedRow> page = connections
                    .query(connection, PAGE, JdbcParkedStore::decode, id, note.length(), note, rowsMax, bytesMax)
                    .stream()
                    .collect(Collectors.toMap(ParkedRow::id, row -> row));
            if (page.isEmpty()) {
                return List.of();
            }
            long memory = OutboxSource.READ_MEMORY_MAX;
            return connections
                    .query(connection, CONTENTS, decoder, memory, ids(List.copyOf(page.keySet())), memory)
                    .stream()
                    .map(row -> new Loaded(Objects.requireNonNull(page.get(row.id())), row))
                    .toList();
        });
    }

    @Override
    public CompletionStage<List<OutboxChanges.Moved>> misplaced() {
        return connections.call(connection -> connections.query(connection, MISPLACED, row -> {
            String lane = row.getString(2);
            return new OutboxChanges.Moved(
                    row.getLong(1), lane.isEmpty() ? null : OutboxRows.partitionOf(lane), null, row.getLong(3));
        }));
    }

    @Override
    public CompletionStage<Map<PartitionId, List<Waiting>>> firstRows(Map<PartitionId, Long> lanes, int rowsMax) {
        return connections.call(connection -> connections
                .query(
                        connection,
                        FIRST_ROWS,
                        row -> Map.entry(
                                OutboxRows.partitionOf(row.getString(1)), new Waiting(row.getLong(2), row.getInt(3))),
                        lanes.keySet().stream().map(OutboxRows::laneOf).toArray(String[]::new),
                        ids(List.copyOf(lanes.values())),
                        rowsMax)
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList()))));
    }

    /** Marks the rows that the next write parks. If that write fails, the mark names the id that a row has anyway. */
    void mark(Connection connection, List<OutboxChanges.Parked> rows) throws SQLException {
        if (marksRows && !rows.isEmpty()) {
            connections.query(
                    connection,
                    MARK_ROWS,
                    row -> true,
                    rows.stream().mapToLong(OutboxChanges.Parked::rowId).toArray(),
                    rows.stream().map(row -> OutboxRows.laneOf(row.lane())).toArray(String[]::new));
        }
    }

    /** Extends a write by the changes that its function lacks, and adds their parameters. */
    static String extend(String write, List<Object> parameters, OutboxChanges changes) {
        List<OutboxChanges.Moved> moved = changes.moved();
        if (moved.isEmpty()
                && changes.retried().isEmpty()
                && changes.adopted().isEmpty()
                && changes.overtaken().isEmpty()) {
            return write;
        }
        parameters.addAll(List.of(
                moved.stream().mapToLong(OutboxChanges.Moved::rowId).toArray(),
                moved.stream().map(row -> OutboxRows.laneOf(row.from())).toArray(String[]::new),
                moved.stream().map(row -> OutboxRows.laneOf(row.to())).toArray(String[]::new),
                moved.stream().mapToLong(OutboxChanges.Moved::newId).toArray(),
                ids(changes.retried()),
                ids(changes.overtaken()),
                ParkedRow.OVERTAKEN,
                ids(changes.overtaken()),
                ids(changes.adopted())));
        return WITH_RETURNS.replace("$WRITE", write);
    }

    private static long[] ids(List<Long> ids) {
        return ids.stream().mapToLong(Long::longValue).toArray();
    }
}
