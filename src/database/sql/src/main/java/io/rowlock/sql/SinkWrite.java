package io.rowlock.sql;

import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.outbox.source.Sink.Position;
import io.rowlock.broker.outbox.source.SinkChanges;
import io.rowlock.broker.outbox.source.SinkChanges.Command;
import io.rowlock.broker.outbox.source.SinkChanges.Parked;
import io.rowlock.broker.outbox.source.SinkChanges.Reason;
import io.rowlock.broker.outbox.source.SinkChanges.Row;
import io.rowlock.broker.outbox.source.SinkRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The statement of one write to a sink. */
final class SinkWrite {
    private final List<Object> parameters = new ArrayList<>();
    private final Sink sink;
    private final SinkChanges changes;
    private final String sql;

    SinkWrite(Sink sink, long nextToken, SinkChanges changes) {
        this.sink = sink;
        this.changes = changes;
        this.sql = statement(nextToken);
    }

    String sql() {
        return sql;
    }

    Object[] parameters() {
        return parameters.toArray();
    }

    private String statement(long nextToken) {
        String begin = call("sink_begin", positions(nextToken), retried(), byPartition(changes.compacted()));
        String parked = call(
                "sink_records",
                parkedRecords(),
                bind(
                        changes.parked(),
                        each -> each.record() == null
                                ? null
                                : HeaderJson.array(each.record().headers()),
                        String[]::new),
                bind(
                        changes.parked(),
                        // Only a row with a timestamp can be retried.
                        each -> each.record() == null || each.reason() == Reason.TOO_LARGE
                                ? null
                                : each.record().timestamp(),
                        Long[]::new),
                "NULL, NULL",
                parkedReasons());
        if (sink.mode() == Sink.Mode.INBOX) {
            return "SELECT " + call("sink_store_inbox", begin, parked, call("sink_records", rows(), "NULL, NULL"));
        }
        if (sink.mode() != Sink.Mode.INTAKE) {
            return "SELECT "
                    + call(
                            "sink_store_rows",
                            begin,
                            parked,
                            retried(),
                            call("sink_records", rows(), "NULL, NULL"),
                            byPartition(changes.cleared()),
                            bind(changes.behind().isEmpty()));
        }
        return "SELECT "
                + call(
                        "sink_store_commands",
                        begin,
                        parked,
                        retried(),
                        call(
                                "sink_records",
                                commandRecords(),
                                bind(changes.commands(), each -> each.record().timestamp(), Long[]::new),
                                "NULL, NULL, NULL, NULL"),
                        commands(),
                        bind(changes.commands(), Command::targetPartition, Integer[]::new))
                + times();
    }

    private String times() {
        SinkChanges.Times times = changes.times();
        return times == null
                ? ""
                : " FROM pg_catalog.set_config('rowlock.intake_times', "
                        + bind("{" + times.nowMillis() + "," + times.settledMillis() + "}") + ", true)";
    }

    private String positions(long nextToken) {
        Collection<Position> positions = changes.positions().values();
        return join(
                bind(sink.id()),
                bind(sink.token()),
                bind(nextToken),
                bind(changes.topicId()),
                bind(changes.positions().keySet().toArray(Integer[]::new)),
                bind(positions, Position::leaderEpoch, Integer[]::new),
                bind(positions, Position::nextOffset, Long[]::new),
                bind(positions, Position::endOffset, Long[]::new));
    }

    private String retried() {
        return bind(changes.retried().toArray(Long[]::new));
    }

    private String byPartition(Map<Integer, Long> values) {
        return join(
                bind(values.keySet().toArray(Integer[]::new)),
                bind(values.values().toArray(Long[]::new)));
    }

    private String parkedRecords() {
        List<Parked> parked = changes.parked();
        return join(
                bind(parked, Parked::partition, Integer[]::new),
                bind(parked, Parked::offset, Long[]::new),
                bind(
                        parked,
                        each -> each.record() == null ? null : each.record().key(),
                        byte[][]::new),
                bind(
                        parked,
                        each -> each.record() == null ? null : each.record().value(),
                        byte[][]::new));
    }

    private String parkedReasons() {
        return join(
                bind(changes.parked(), each -> each.reason().name(), String[]::new),
                bind(changes.parked(), each -> HeaderJson.withoutNul(each.message()), String[]::new));
    }

    private String commandRecords() {
        return records(changes.commands().stream().map(Command::record).toList(), HeaderJson::array);
    }

    private String commands() {
        return join(
                bind(changes.commands(), Command::id, String[]::new),
                bind(changes.commands(), Command::dueMillis, Long[]::new));
    }

    private String rows() {
        List<Row> rows = changes.rows();
        return join(
                records(
                        rows.stream().map(Row::record).toList(),
                        sink.mode() == Sink.Mode.INBOX ? HeaderJson::array : HeaderJson::object),
                bind(rows, row -> row.record().timestamp(), Long[]::new),
                bind(rows, Row::keyJson, String[]::new),
                bind(rows, Row::valueJson, String[]::new));
    }

    private String records(List<SinkRecord> records, Function<List<OutboxRow.Header>, String> headerJson) {
        return join(
                bind(records, SinkRecord::partition, Integer[]::new),
                bind(records, SinkRecord::offset, Long[]::new),
                bind(records, SinkRecord::key, byte[][]::new),
                bind(records, SinkRecord::value, byte[][]::new),
                bind(
                        records,
                        each -> each.headers().isEmpty() ? null : headerJson.apply(each.headers()),
                        String[]::new));
    }

    private <T> String bind(Collection<T> items, Function<T, @Nullable Object> element, IntFunction<Object[]> array) {
        return bind(items.stream().map(element).toArray(array));
    }

    /** Adds a parameter, and returns its placeholder. The calls must have the order of the statement's text. */
    private String bind(Object value) {
        parameters.add(value);
        return "?";
    }

    private static String call(String function, String... arguments) {
        return "rowlock." + function + "(" + join(arguments) + ")";
    }

    private static String join(String... arguments) {
        return String.join(", ", arguments);
    }
}
