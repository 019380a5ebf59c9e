package io.rowlock.broker.outbox.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one write to a sink. The sink's session fills the collections.
 *
 * @param topicId if it differs from the stored one, the write deletes all earlier positions
 * @param positions the new ones, by partition index
 * @param commands for an intake, in the order of each partition
 * @param cleared by partition index, the offset from which a table's rows are deleted first
 * @param rows for a table or an inbox, in the order of each partition
 * @param compacted the partitions from which compaction has removed unread records, each with the milliseconds for which it keeps a tombstone
 * @param retried the ids of the parked records that this write stores, or parks again
 * @param behind the partitions that have not been read to their end
 * @param times null unless the sink is an intake with several partitions
 */
public record SinkChanges(
        UUID topicId,
        Map<Integer, Sink.Position> positions,
        List<Command> commands,
        Map<Integer, Long> cleared,
        List<Row> rows,
        List<Parked> parked,
        Map<Integer, Long> compacted,
        List<Long> retried,
        Set<Integer> behind,
        @Nullable Times times) {

    /**
     * Tells which stored commands of an intake may be later than those of this write. Both are by the node's wall clock.
     *
     * @param settledMillis all records from before this time are stored
     */
    public record Times(long nowMillis, long settledMillis) {}

    /**
     * What a record of an intake requests.
     *
     * @param record without the headers that made the request
     * @param id null if the record cannot be cancelled
     * @param dueMillis null to cancel the record with this id
     * @param targetPartition null to partition by key
     */
    public record Command(
            SinkRecord record,
            @Nullable String id,
            @Nullable Long dueMillis,
            @Nullable Integer targetPartition) {}

    /** A record for a table or an inbox. The JSON of its key or value is null unless a table decodes it with a schema. */
    public record Row(
            SinkRecord record,
            @Nullable String keyJson,
            @Nullable String valueJson) {}

    /** A record that the sink cannot store, or the first of a range that it cannot read. */
    public record Parked(
            int partition, long offset, @Nullable SinkRecord record, Reason reason, String message) {
        public static Parked of(SinkRecord record, Reason reason, String message) {
            return new Parked(record.partition(), record.offset(), record, reason, message);
        }

        public static Parked at(int partition, long offset, Reason reason, String message) {
            return new Parked(partition, offset, null, reason, message);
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
        this(
                topicId,
                new TreeMap<>(),
                new ArrayList<>(),
                new TreeMap<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new TreeMap<>(),
                new ArrayList<>(),
                new TreeSet<>(),
                null);
    }

    public SinkChanges with(Times newTimes) {
        return new SinkChanges(
                topicId, positions, commands, cleared, rows, parked, compacted, retried, behind, newTimes);
    }
}
