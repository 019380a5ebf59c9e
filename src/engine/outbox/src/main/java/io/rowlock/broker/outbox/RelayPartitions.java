package io.rowlock.broker.outbox;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.placement.TopicService;
import io.rowlock.broker.outbox.source.OutboxChanges;
import io.rowlock.ports.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that are blocked or were written recently. Confined to the relay's thread.
 *
 * <p>Held rows stay in their lane when partitions are added to their topic.
 */
final class RelayPartitions {
    private final Clock clock;

    /** A partition that is read moves to the end, so that all get their turn. */
    private final Map<PartitionId, RelayPartition> byId = new LinkedHashMap<>();

    private final TopicService topics;

    /** By name, the former ids of the deleted topics whose rows wait for a restore. */
    private final Map<String, UUID> awaitingRestore = new TreeMap<>();

    RelayPartitions(Clock clock, TopicService topics) {
        this.topics = topics;
        this.clock = clock;
    }

    /** Returns the state of the partition, and creates it if necessary. */
    RelayPartition get(PartitionId id) {
        return byId.computeIfAbsent(id, any -> new RelayPartition(id, clock.monotonicNanos()));
    }

    /** Returns the lane in which a missing topic's rows wait without delaying other topics, or null if it awaits no restore. */
    @Nullable
    PartitionId laneUntilRestore(String topic, MetadataImage image) {
        UUID formerId = awaitingRestore.computeIfAbsent(topic, name -> topics.awaitRestore(name, image));
        return formerId == null ? null : new PartitionId(formerId, 0);
    }

    boolean isBlocked(PartitionId id) {
        RelayPartition relayPartition = byId.get(id);
        return relayPartition != null && relayPartition.isBlocked();
    }

    /**
     * Settles every partition, and forgets the idle ones. The rows of a deleted topic return to the main queue, where they precede later
     * rows for a new topic of that name.
     *
     * @return the number of confirmed rows
     */
    int settle(OutboxChanges changes, MetadataImage image) {
        long now = clock.monotonicNanos();
        int confirmed = 0;
        for (RelayPartition relayPartition : List.copyOf(byId.values())) {
            boolean exists = image.partition(relayPartition.id) != null;
            confirmed += relayPartition.settle(changes, exists);
            if (!exists) {
                changes.released().add(relayPartition.id);
            }
            if (!exists || relayPartition.isIdle(now)) {
                byId.remove(relayPartition.id);
            }
        }
        new TreeMap<>(awaitingRestore).forEach((name, formerId) -> {
            if (!formerId.equals(topics.awaitRestore(name, image))) {
                changes.released().add(new PartitionId(formerId, 0));
                awaitingRestore.remove(name);
            }
        });
        return confirmed;
    }

    /** The blocked partitions whose next request is due, except those whose lanes are being read. */
    List<RelayPartition> toRetry(List<PartitionId> reading) {
        long now = clock.monotonicNanos();
        return byId.values().stream()
                .filter(relayPartition -> relayPartition.isBlocked() && relayPartition.needsRequest(now))
                .filter(relayPartition -> !reading.contains(relayPartition.id))
                .toList();
    }

    /** Selects up to {@code limit} partitions that have held rows and can take a batch. */
    List<PartitionId> takeReadable(int limit, Predicate<PartitionId> wanted) {
        long now = clock.monotonicNanos();
        List<PartitionId> readable = byId.values().stream()
                .filter(relayPartition -> relayPartition.hasHeldRows() && relayPartition.openPosition(now) != null)
                .map(relayPartition -> relayPartition.id)
                .filter(wanted)
                .limit(limit)
                .toList();
        readable.forEach(id -> byId.put(id, byId.remove(id)));
        return readable;
    }

    /** The heap that all unconfirmed batches need. */
    long pendingBytes() {
        return byId.values().stream().mapToLong(RelayPartition::memoryBytes).sum();
    }

    boolean isAnyUnreachableFor(Duration time) {
        return byId.values().stream()
                .anyMatch(relayPartition -> relayPartition.unreachableFor().compareTo(time) > 0);
    }
}
