package io.rowlock.sql;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.outbox.source.OutboxChanges;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.outbox.source.StoredBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Where the live rows of an outbox are, under one claim. An old snapshot keeps all relayed rows in the tables, and a search from the
 * beginning would visit each of them. Not thread-safe.
 */
final class LiveRows {
    private record Producer(long id, int epoch) {}

    /** The text of a {@code rowlock.outbox_cursor}. Empty to search the main queue and the scheduled records from their beginnings. */
    String cursor = "";

    /** The {@code ctid} of the lease's row, or any other one. */
    String leasePlace = "(0,1)";

    /** The first id of the main queue in the last read that had one. */
    long headId;

    final OtherTopicsSearch others = new OtherTopicsSearch();

    /** No row of a lane is below this id. Only the claim's holder adds rows to lanes. */
    private final Map<PartitionId, Long> firstIds = new HashMap<>();

    private final Map<PartitionId, Producer> batches = new HashMap<>();

    void onLoaded(OutboxSource.Unfinished work) {
        work.lanes().forEach(lane -> firstIds.put(lane, Long.MIN_VALUE));
        work.batches().forEach(this::add);
    }

    void onRead(List<OutboxRow> rows) {
        onLanesRead(rows);
        rows.stream().filter(row -> row.lane() == null).findFirst().ifPresent(row -> headId = row.id());
    }

    void onLanesRead(List<OutboxRow> rows) {
        PartitionId previous = null;
        for (OutboxRow row : rows) {
            PartitionId lane = row.lane();
            if (lane != null && !lane.equals(previous)) {
                firstIds.put(lane, row.id());
            }
            previous = lane;
        }
    }

    void onWritten(OutboxChanges changes) {
        ended(changes).forEach(batches::remove);
        changes.released().forEach(firstIds::remove);
        changes.held().forEach(held -> firstIds.merge(held.lane(), held.rowId(), Math::min));
        for (OutboxChanges.Moved moved : changes.moved()) {
            PartitionId lane = moved.to();
            if (lane != null) {
                firstIds.merge(lane, moved.newId(), Math::min);
            }
        }
        changes.batches().forEach(this::add);
    }

    private void add(StoredBatch batch) {
        batches.put(batch.partition(), new Producer(batch.producerId(), batch.producerEpoch()));
    }

    /** The lanes that may have rows. */
    List<PartitionId> lanes() {
        return List.copyOf(firstIds.keySet());
    }

    long[] firstIds(List<PartitionId> lanes) {
        return lanes.stream()
                .mapToLong(lane -> firstIds.getOrDefault(lane, Long.MIN_VALUE))
                .toArray();
    }

    /** The last parameters of {@code outbox_apply}, which tell it where the rows are. */
    List<Object> hintsFor(OutboxChanges changes) {
        List<Producer> producers = ended(changes)
                .map(lane -> Objects.requireNonNull(batches.get(lane), "the partition has no stored batch"))
                .toList();
        return List.of(
                producers.stream().mapToLong(Producer::id).toArray(),
                producers.stream().mapToInt(Producer::epoch).toArray(),
                leasePlace);
    }

    private static Stream<PartitionId> ended(OutboxChanges changes) {
        return Stream.concat(changes.finished().stream(), changes.cancelled().stream());
    }
}
