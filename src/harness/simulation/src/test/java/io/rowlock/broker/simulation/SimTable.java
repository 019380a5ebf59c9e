package io.rowlock.broker.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.outbox.source.SinkRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** A materialized table in a simulated database. It behaves as {@code table-writes.sql} does, but has no unique index that could hide a repeat. */
public final class SimTable {
    public final SimSinks.Entry entry;

    private final Sink.Mode mode;
    private final List<SinkRecord> rows = new ArrayList<>();

    public SimTable(SimWorld world, SimOutbox database, String topic, Sink.Mode mode) {
        this.mode = mode;
        this.entry = database.sinks.add(topic, mode, changes -> {
            world.events.count(
                    "partitions cleared in a table", changes.cleared().size());
            changes.cleared()
                    .forEach((partition, from) ->
                            rows.removeIf(row -> row.partition() == partition && row.offset() >= from));
            changes.rows().forEach(row -> store(row.record()));
        });
    }

    private void store(SinkRecord record) {
        if (mode == Sink.Mode.LATEST) {
            rows.removeIf(row -> Arrays.equals(row.key(), record.key()));
        }
        rows.add(record);
    }

    /** The values of all rows, in the order of their writes. */
    public List<Long> values() {
        return rows.stream().map(SimTable::value).toList();
    }

    static long value(SinkRecord row) {
        return Long.parseLong(new String(Objects.requireNonNull(row.value()), UTF_8));
    }

    /**
     * Checks invariant 16: from the log start offset on, the table equals the partition.
     *
     * @param log the values by offset
     * @param keyOf returns the key of the record with this value, or null
     */
    public void check(int partition, long start, SortedMap<Long, Long> log, LongFunction<byte @Nullable []> keyOf) {
        List<Long> expected = new ArrayList<>();
        for (long value : log.tailMap(start).values()) {
            byte[] key = keyOf.apply(value);
            if (mode == Sink.Mode.LATEST) {
                expected.removeIf(earlier -> Arrays.equals(keyOf.apply(earlier), key));
            }
            if (mode == Sink.Mode.ALL || key != null) {
                expected.add(value);
            }
        }
        List<Long> stored = rows.stream()
                .filter(row -> row.partition() == partition && row.offset() >= start)
                .map(SimTable::value)
                .toList();
        if (!stored.equals(expected)) {
            throw new ClientHistory.Violation(
                    16,
                    "the table " + mode + " has " + stored + " for partition " + partition + ", but the log has "
                            + expected);
        }
    }
}
