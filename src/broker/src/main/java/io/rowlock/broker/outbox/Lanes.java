package io.rowlock.broker.outbox;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.outbox.source.OutboxChanges;
import io.rowlock.ports.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The lanes of the partitions that are blocked or were written recently. Confined to the relay's thread. */
final class Lanes {
    private final Clock clock;

    /** A lane that is read moves to the end, so that all get their turn. */
    private final Map<PartitionId, Lane> byId = new LinkedHashMap<>();

    Lanes(Clock clock) {
        this.clock = clock;
    }

    /** Returns the partition's lane, and creates it if necessary. */
    Lane get(PartitionId id) {
        return byId.computeIfAbsent(id, any -> new Lane(id, clock.monotonicNanos()));
    }

    boolean isBlocked(PartitionId id) {
        Lane lane = byId.get(id);
        return lane != null && lane.isBlocked();
    }

    /**
     * Settles every lane, and forgets the idle ones. The rows of a deleted topic return to the main queue, where they precede later
     * rows for a new topic of that name.
     *
     * @return the number of confirmed rows
     */
    int settle(OutboxChanges changes, MetadataImage image) {
        long now = clock.monotonicNanos();
        int confirmed = 0;
        for (Lane lane : List.copyOf(byId.values())) {
            boolean exists = image.partition(lane.id) != null;
            confirmed += lane.settle(changes, exists);
            if (!exists) {
                changes.released().add(lane.id);
            }
            if (!exists || lane.isIdle(now)) {
                byId.remove(lane.id);
            }
        }
        return confirmed;
    }

    /** The blocked lanes whose next request is due. */
    List<Lane> toRetry() {
        long now = clock.monotonicNanos();
        return byId.values().stream()
                .filter(lane -> lane.isBlocked() && lane.needsRequest(now))
                .toList();
    }

    /** Selects up to {@code limit} lanes that have held rows and can take a batch. */
    List<PartitionId> takeReadable(int limit) {
        long now = clock.monotonicNanos();
        List<PartitionId> readable = byId.values().stream()
                .filter(lane -> lane.hasHeldRows() && lane.openPosition(now) != null)
                .limit(limit)
                .map(lane -> lane.id)
                .toList();
        readable.forEach(id -> byId.put(id, byId.remove(id)));
        return readable;
    }

    /** The heap that all unconfirmed batches need. */
    long pendingBytes() {
        return byId.values().stream().mapToLong(Lane::memoryBytes).sum();
    }

    boolean isAnyUnreachableFor(Duration time) {
        long now = clock.monotonicNanos();
        return byId.values().stream().anyMatch(lane -> lane.unreachableFor(now).compareTo(time) > 0);
    }
}
