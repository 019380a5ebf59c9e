package io.rowlock.broker.outbox.source;

import io.rowlock.broker.cluster.image.PartitionId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one write, which the source applies in this order. The relay fills the lists.
 *
 * @param parked rows that leave the outbox
 * @param finished partitions whose stored batch is deleted, with its remaining rows
 * @param cancelled partitions whose stored batch is deleted, while its rows stay
 * @param released lanes whose rows return to the main queue
 * @param held rows that move to a lane, if they are in the main queue
 * @param batches new batches, for partitions that have none
 * @param moved rows that enter or leave a waiting lane, and that no other list has
 * @param retried parked rows that return to the main queue under their ids
 * @param adopted unordered parked rows that no later row has overtaken, and that become ordered
 * @param overtaken the other unordered rows, which get the note {@link ParkedRow#OVERTAKEN} and become ordered
 */
public record OutboxChanges(
        List<Parked> parked,
        List<PartitionId> finished,
        List<PartitionId> cancelled,
        List<PartitionId> released,
        List<Held> held,
        List<StoredBatch> batches,
        List<Moved> moved,
        List<Long> retried,
        List<Long> adopted,
        List<Long> overtaken) {
    /** @param lane the lane that has the row unless the main queue has it */
    public record Parked(long rowId, @Nullable PartitionId lane, ParkReason reason, String message) {}

    /** A row and its new lane. */
    public record Held(long rowId, PartitionId lane) {}

    /** A row, its lane and its new one. Null is the main queue. */
    public record Moved(
            long rowId,
            @Nullable PartitionId from,
            @Nullable PartitionId to,
            long newId) {}

    public OutboxChanges() {
        this(
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>());
    }

    public boolean isEmpty() {
        return Stream.of(parked, finished, cancelled, released, held, batches, moved, retried, adopted, overtaken)
                .allMatch(List::isEmpty);
    }
}
