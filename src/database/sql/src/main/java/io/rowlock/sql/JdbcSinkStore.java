package io.rowlock.sql;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.outbox.source.InboxStatus;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.outbox.source.Sink.Position;
import io.rowlock.broker.outbox.source.SinkChanges;
import io.rowlock.broker.outbox.source.SinkRecord;
import io.rowlock.broker.outbox.source.SinkStore;
import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The sinks of a database in PostgreSQL. Each call blocks. */
final class JdbcSinkStore implements SinkStore {
    /** The schema's owner can write any row, so the query has the limits of the functions. */
    private static final String LOAD = """
            SELECT s.id, left(s.topic, 250), left(s.role_name, 1000), s.token, s.topic_id, left(s.problem, 2000),
                p.partitions, p.epochs, p.offsets, p.ends, upper(s.mode),
                EXISTS (SELECT FROM pg_attribute WHERE attrelid = s.target_table AND attname = 'key' AND atttypid = 'bytea'::regtype),
                left(s.target_topic, 510), EXISTS (SELECT FROM rowlock.sink_parked WHERE sink_id = s.id),
                EXISTS (SELECT FROM rowlock.sink_parked WHERE sink_id = s.id AND retry_at <= now()), s.as_owner AND s.role_name <> session_user,
                left(rowlock.table_problem(s.target_table, s.table_name, s.former_name), 1000), rowlock.table_observe(s)
            FROM (SELECT * FROM rowlock.sink WHERE active AND mode IN ('intake', 'latest', 'all', 'inbox') ORDER BY id LIMIT 100) AS s, LATERAL (
                SELECT array_agg(partition) AS partitions, array_agg(leader_epoch) AS epochs, array_agg(next_offset) AS offsets,
                    array_agg(end_offset) AS ends
                FROM (SELECT * FROM rowlock.sink_position WHERE sink_id = s.id LIMIT 100000) AS limited) AS p""";

    private static final String INBOX = """
            SELECT records, bytes, overdue_ms, waiting, left(coalesce(first_waiting, ''), 2000), held, left(coalesce(first_held, ''), 2000)
            FROM rowlock.inbox_status(?)""";

    /** It ends with the record that reaches 4 MiB. No record that a node has parked exceeds the other limit. */
    private static final String DUE_RETRIES = """
            SELECT DISTINCT ON (partition, record_offset) id, partition, record_offset, record_millis, key, value, coalesce(headers, '[]') FROM (
                SELECT *, sum(bytes) OVER (ORDER BY retry_at, id) - bytes AS bytes_before FROM (
                    SELECT *, coalesce(octet_length(key), 0)::bigint + coalesce(octet_length(value), 0) + coalesce(octet_length(headers), 0) AS bytes
                    FROM rowlock.sink_parked WHERE sink_id = ? AND retry_at <= now() ORDER BY retry_at, id LIMIT ?) AS due) AS counted
            WHERE bytes_before < 4 << 20 AND bytes < 56 << 20 ORDER BY partition, record_offset""";

    /** It skips a sink that an application has locked. The node reports again after its next load. */
    private static final String REPORT_ENDS = """
            UPDATE rowlock.sink_position AS p SET end_offset = e.end_offset
            FROM unnest(?::integer[], ?::bigint[]) AS e (partition, end_offset)
            WHERE p.partition = e.partition AND p.end_offset < e.end_offset
                AND p.sink_id = (SELECT id FROM rowlock.sink WHERE id = ? AND token = ? FOR NO KEY UPDATE SKIP LOCKED)
            RETURNING true""";

    private final Connections connections;
    private final @Nullable Principal principal;

    /** By role. */
    private final Map<String, Connections> tableOwners;

    /** @param principal null for the role that created each sink */
    JdbcSinkStore(Connections connections, @Nullable Principal principal, @Nullable SourceSettings tableOwner) {
        this.connections = connections;
        this.principal = principal;
        this.tableOwners = tableOwner == null
                ? Map.of()
                : Map.of(Objects.requireNonNull(tableOwner.username()), Connections.dedicated(tableOwner));
    }

    @Override
    public CompletionStage<List<Sink>> load() {
        return connections.call(connection -> connections.query(connection, LOAD, row -> toSink(connection, row)));
    }

    private Sink toSink(Connection connection, ResultSet row) throws SQLException {
        Map<Integer, Position> positions = new TreeMap<>();
        Array partitions = row.getArray(7);
        if (partitions != null) {
            Integer[] indexes = (Integer[]) partitions.getArray();
            Integer[] epochs = (Integer[]) row.getArray(8).getArray();
            Long[] offsets = (Long[]) row.getArray(9).getArray();
            Long[] ends = (Long[]) row.getArray(10).getArray();
            for (int i = 0; i < indexes.length; i++) {
                positions.put(indexes[i], new Position(offsets[i], epochs[i], ends[i]));
            }
        }
        Sink.Mode mode = Sink.Mode.valueOf(row.getString(11));
        return new Sink(
                row.getLong(1),
                row.getString(2),
                mode,
                new Sink.Target(
                        row.getString(13),
                        row.getBoolean(12),
                        row.getBoolean(16) ? row.getString(3) : null,
                        row.getString(17)),
                principal == null ? Principal.user(row.getString(3)) : principal,
                row.getLong(4),
                row.getObject(5, UUID.class),
                positions,
                row.getString(6),
                row.getBoolean(14),
                row.getBoolean(15),
                mode == Sink.Mode.INBOX
                        ? connections
                                .query(connection, INBOX, JdbcSinkStore::toInbox, row.getLong(1))
                                .get(0)
                        : InboxStatus.EMPTY);
    }

    private static InboxStatus toInbox(ResultSet row) throws SQLException {
        return new InboxStatus(
                row.getLong(1),
                row.getLong(2),
                Duration.ofMillis(row.getLong(3)),
                new InboxStatus.FailedKeys(row.getLong(4), row.getString(5)),
                new InboxStatus.FailedKeys(row.getLong(6), row.getString(7)));
    }

    @Override
    public CompletionStage<OptionalInt> write(Sink sink, long nextToken, SinkChanges changes) {
        String role = sink.target().writer();
        Connections login = role == null ? connections : tableOwners.get(role);
        if (login == null) {
            return CompletableFuture.failedFuture(new IllegalStateException("The table needs the login of role " + role
                    + ": attach the database again with --table-owner, or add table-owner to its settings"));
        }
        SinkWrite write = new SinkWrite(sink, nextToken, changes);
        SqlFunction<ResultSet, OptionalInt> mapper =
                row -> row.getObject(1) == null ? OptionalInt.empty() : OptionalInt.of(row.getInt(1));
        return login.call(connection ->
                login.query(connection, write.sql(), mapper, write.parameters()).get(0));
    }

    @Override
    public CompletionStage<Map<Long, SinkRecord>> dueRetries(Sink sink, int limit) {
        return connections.call(connection -> {
            Map<Long, SinkRecord> due = new LinkedHashMap<>();
            connections
                    .query(connection, DUE_RETRIES, JdbcSinkStore::toRetry, sink.id(), limit)
                    .forEach(each -> due.put(each.getKey(), each.getValue()));
            return due;
        });
    }

    private static Map.Entry<Long, SinkRecord> toRetry(ResultSet row) throws SQLException {
        return Map.entry(
                row.getLong(1),
                new SinkRecord(
                        row.getInt(2),
                        row.getLong(3),
                        row.getLong(4),
                        row.getBytes(5),
                        row.getBytes(6),
                        HeaderJson.parse(row.getString(7))));
    }

    @Override
    public CompletionStage<Void> report(Sink sink, @Nullable String problem) {
        String text = problem == null ? "" : HeaderJson.withoutNul(problem);
        return connections
                .call(connection -> connections.query(
                        connection, "SELECT rowlock.sink_report(?, nullif(?, ''))", row -> true, sink.id(), text))
                .thenAccept(rows -> {});
    }

    @Override
    public CompletionStage<Void> reportEnds(Sink sink, Map<Integer, Long> ends) {
        int[] partitions = ends.keySet().stream().mapToInt(Integer::intValue).toArray();
        long[] offsets = ends.values().stream().mapToLong(Long::longValue).toArray();
        return connections
                .call(connection -> connections.query(
                        connection, REPORT_ENDS, row -> true, partitions, offsets, sink.id(), sink.token()))
                .thenAccept(rows -> {});
    }

    @Override
    public void disconnect() {
        connections.disconnect();
        tableOwners.values().forEach(Connections::disconnect);
    }

    @Override
    public void reconnect() {
        connections.reconnect();
        tableOwners.values().forEach(Connections::reconnect);
    }

    /** Any thread. */
    void close() {
        connections.close();
        tableOwners.values().forEach(Connections::close);
    }
}
