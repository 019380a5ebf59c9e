package io.rowlock.broker.outbox.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one write to a sink. The sink's session fills the collections.
 *
 * @param topicId if it differs from the stored one, the write deletes all earlier positions
 * @param positions the new ones, by partition index
 * @param commands for an intake, in the order of each partition
 * @param cleared by partition index, the offset from which a table's rows are deleted first
 * @param rows for a table, in the order of each partition
 */
public record SinkChanges(
        UUID topicId,
        Map<Integer, Sink.Position> positions,
        List<Command> commands,
        Map<Integer, Long> cleared,
        List<Row> rows,
        List<Parked> parked) {

    /**
     * What a record of an intake requests.
     *
     * @param record without the headers that made the request
     * @param id null if the record cannot be cancelled
     * @param dueMillis null to cancel the record with this id
     */
    public record Command(
            SinkRecord record,
            @Nullable String id,
            @Nullable Long dueMillis) {}

    /** A record for a table. The JSON of its key or value is null unless that has a schema. */
    public record Row(
            SinkRecord record,
            @Nullable String keyJson,
            @Nullable String valueJson) {}

    /** A record that the sink cannot store, or the first of a range that it cannot read. */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    public record Parked(
            int partition, long offset, byte @Nullable [] key, byte @Nullable [] value, Reason reason, String message) {
        public static Parked of(SinkRecord record, Reason reason, String message) {
            return new Parked(record.partition(), record.offset(), record.key(), record.value(), reason, message);
        }

        public static Parked at(int partition, long offset, Reason reason, String message) {
            return new Parked(partition, offset, null, null, reason, message);
        }
    }

    /** Values of {@code v_sink_parked.reason}. The database adds its own. */
    public enum Reason {
        INVALID,
        UNDECODABLE,
        TOO_LARGE,
        UNREADABLE,
        RECORDS_DELETED,
        TRUNCATED
    }

    public SinkChanges(UUID topicId) {
        this(topicId, new TreeMap<>(), new ArrayList<>(), new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
    }
}
