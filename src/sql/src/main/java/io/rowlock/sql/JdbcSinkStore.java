package io.rowlock.sql;

import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.outbox.source.Sink.Position;
import io.rowlock.broker.outbox.source.SinkChanges;
import io.rowlock.broker.outbox.source.SinkChanges.Command;
import io.rowlock.broker.outbox.source.SinkChanges.Parked;
import io.rowlock.broker.outbox.source.SinkChanges.Row;
import io.rowlock.broker.outbox.source.SinkRecord;
import io.rowlock.broker.outbox.source.SinkStore;
import io.rowlock.broker.security.Principal;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The sinks of a database in PostgreSQL. Each call blocks, and uses the functions of {@code sink-1.sql} and {@code table-1.sql}. */
final class JdbcSinkStore implements SinkStore {
    /** The schema's owner can write any row, so the query has the limits of the functions. */
    private static final String LOAD = """
            SELECT s.id, left(s.topic, 250), left(s.role_name, 1000), s.token, s.topic_id, left(s.problem, 2000),
                p.partitions, p.epochs, p.offsets, p.ends, upper(s.mode),
                EXISTS (SELECT FROM pg_attribute WHERE attrelid = s.target_table AND attname = 'key' AND atttypid = 'bytea'::regtype),
                s.id IN (SELECT sink_id FROM rowlock.sink_parked LIMIT 10000)
            FROM (SELECT * FROM rowlock.sink WHERE active AND mode IN ('intake', 'latest', 'all') ORDER BY id LIMIT 100) AS s, LATERAL (
                SELECT array_agg(partition) AS partitions, array_agg(leader_epoch) AS epochs, array_agg(next_offset) AS offsets,
                    array_agg(end_offset) AS ends
                FROM (SELECT * FROM rowlock.sink_position WHERE sink_id = s.id LIMIT 100000) AS limited) AS p""";

    private static final String ADVANCE = "rowlock.sink_advance(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    private static final String WRITE_INTAKE = "SELECT rowlock.sink_write_intake(" + ADVANCE + ", ?, ?, ?, ?, ?, ?, ?)";
    private static final String WRITE_TABLE =
            "SELECT rowlock.sink_write_table(" + ADVANCE + ", ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";

    private final Connections connections;
    private final @Nullable Principal principal;

    /** @param principal null for the role that created each sink */
    JdbcSinkStore(Connections connections, @Nullable Principal principal) {
        this.connections = connections;
        this.principal = principal;
    }

    @Override
    public CompletionStage<List<Sink>> load() {
        return connections.call(connection -> connections.query(connection, LOAD, this::toSink));
    }

    private Sink toSink(ResultSet row) throws SQLException {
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
        return new Sink(
                row.getLong(1),
                row.getString(2),
                Sink.Mode.valueOf(row.getString(11)),
                row.getBoolean(12),
                principal == null ? Principal.user(row.getString(3)) : principal,
                row.getLong(4),
                row.getObject(5, UUID.class),
                positions,
                row.getString(6),
                row.getBoolean(13));
    }

    @Override
    public CompletionStage<OptionalInt> write(Sink sink, long nextToken, SinkChanges changes) {
        List<Object> parameters = advanceParameters(sink, nextToken, changes);
        boolean isIntake = sink.mode() == Sink.Mode.INTAKE;
        if (isIntake) {
            addCommands(changes.commands(), parameters);
        } else {
            addRows(changes, parameters);
        }
        return connections.call(connection -> connections
                .query(
                        connection,
                        isIntake ? WRITE_INTAKE : WRITE_TABLE,
                        row -> row.getObject(1) == null ? OptionalInt.empty() : OptionalInt.of(row.getInt(1)),
                        parameters.toArray())
                .get(0));
    }

    private static List<Object> advanceParameters(Sink sink, long nextToken, SinkChanges changes) {
        Collection<Position> positions = changes.positions().values();
        List<Parked> parked = changes.parked();
        return new ArrayList<>(List.of(
                sink.id(),
                sink.token(),
                nextToken,
                changes.topicId(),
                changes.positions().keySet().stream()
                        .mapToInt(Integer::intValue)
                        .toArray(),
                positions.stream().mapToInt(Position::leaderEpoch).toArray(),
                positions.stream().mapToLong(Position::nextOffset).toArray(),
                positions.stream().mapToLong(Position::endOffset).toArray(),
                parked.stream().mapToInt(Parked::partition).toArray(),
                parked.stream().mapToLong(Parked::offset).toArray(),
                parked.stream().map(Parked::key).toArray(byte[][]::new),
                parked.stream().map(Parked::value).toArray(byte[][]::new),
                parked.stream().map(each -> each.reason().name()).toArray(String[]::new),
                parked.stream()
                        .map(each -> HeaderJson.withoutNul(each.message()))
                        .toArray(String[]::new)));
    }

    private static void addCommands(List<Command> commands, List<Object> parameters) {
        addRecords(commands.stream().map(Command::record).toList(), HeaderJson::array, parameters);
        parameters.add(commands.stream().map(Command::id).toArray(String[]::new));
        parameters.add(commands.stream().map(Command::dueMillis).toArray(Long[]::new));
    }

    private static void addRows(SinkChanges changes, List<Object> parameters) {
        List<Row> rows = changes.rows();
        addRecords(rows.stream().map(Row::record).toList(), HeaderJson::object, parameters);
        parameters.add(rows.stream().mapToLong(row -> row.record().timestamp()).toArray());
        parameters.add(rows.stream().map(Row::keyJson).toArray(String[]::new));
        parameters.add(rows.stream().map(Row::valueJson).toArray(String[]::new));
        parameters.add(
                changes.cleared().keySet().stream().mapToInt(Integer::intValue).toArray());
        parameters.add(
                changes.cleared().values().stream().mapToLong(Long::longValue).toArray());
    }

    private static void addRecords(
            List<SinkRecord> records, Function<List<OutboxRow.Header>, String> headerJson, List<Object> parameters) {
        parameters.add(records.stream().mapToInt(SinkRecord::partition).toArray());
        parameters.add(records.stream().mapToLong(SinkRecord::offset).toArray());
        parameters.add(records.stream().map(SinkRecord::key).toArray(byte[][]::new));
        parameters.add(records.stream().map(SinkRecord::value).toArray(byte[][]::new));
        parameters.add(records.stream()
                .map(each -> each.headers().isEmpty() ? null : headerJson.apply(each.headers()))
                .toArray(String[]::new));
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
    public void disconnect() {
        connections.disconnect();
    }

    @Override
    public void reconnect() {
        connections.reconnect();
    }
}
