package io.rowlock.broker.outbox;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.ParkedRow;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides which rows wait for a parked one. Each topic and each key has a <em>waiting lane</em> for them. A row waits if an earlier row
 * of its topic or key holds it back, or is still in that lane. Confined to the relay's thread.
 */
final class RowOrder {
    /** In place of a partition's index, this marks a waiting lane. */
    private static final int WAITING = -1;

    /** By the lane that they hold back. */
    private final Map<PartitionId, List<ParkedRow>> parked = new HashMap<>();

    /** The lanes that have rows, each with an id that is not above its first row. Those that were served longest ago come first. */
    private final Map<PartitionId, Long> firstIds = new LinkedHashMap<>();

    private boolean enabled;

    static boolean isWaitingLane(PartitionId lane) {
        return lane.index() == WAITING;
    }

    private static PartitionId lane(String name) {
        return new PartitionId(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)), WAITING);
    }

    private static @Nullable PartitionId keyLane(String topic, @Nullable String keyHash, @Nullable Integer partition) {
        return keyHash == null && partition == null
                ? null
                : lane(topic + "/" + (keyHash == null ? partition : keyHash));
    }

    /** Null for a row that has neither a key nor a partition, and so no order of its own. */
    static @Nullable PartitionId keyLane(OutboxRow row) {
        return keyLane(row.topic(), ParkedRow.hash(row.key()), row.partition());
    }

    /** Replaces the known parked rows. Before the first call, a parked row holds nothing back. */
    void setParked(List<ParkedRow> rows) {
        enabled = true;
        parked.clear();
        rows.forEach(this::onParked);
    }

    boolean isEnabled() {
        return enabled;
    }

    void onParked(ParkedRow row) {
        if (enabled && (row.holdsTopic() || row.holdsKey())) {
            PartitionId lane =
                    row.holdsTopic() ? lane(row.topic()) : keyLane(row.topic(), row.keyHash(), row.partition());
            parked.computeIfAbsent(lane, any -> new ArrayList<>()).add(row);
        }
    }

    /** Returns the lane in which the row must wait, and counts it as being there. Null if it may be sent. */
    @Nullable
    PartitionId hold(OutboxRow row) {
        if (parked.isEmpty() && firstIds.isEmpty()) {
            return null;
        }
        PartitionId lane = lane(row.topic());
        if (!mustWait(lane, row.id(), null)) {
            lane = keyLane(row);
            if (lane == null || !mustWait(lane, row.id(), row.partition())) {
                return null;
            }
        }
        firstIds.merge(lane, row.id(), Math::min);
        return lane;
    }

    /** Rows that name different partitions have no common order. */
    private boolean mustWait(PartitionId lane, long id, @Nullable Integer partition) {
        return firstIds.getOrDefault(lane, Long.MAX_VALUE) < id
                || parked.getOrDefault(lane, List.of()).stream()
                        .anyMatch(row -> row.id() < id
                                && (partition == null || row.partition() == null || partition.equals(row.partition())));
    }

    /** Sets where a lane begins, and moves it behind the other lanes. */
    void setFirstId(PartitionId lane, long id) {
        firstIds.remove(lane);
        firstIds.put(lane, id);
    }

    void onEmptied(PartitionId lane) {
        firstIds.remove(lane);
    }

    /** Up to {@code limit} lanes whose first row no longer waits for a parked one. */
    Map<PartitionId, Long> freeLanes(int limit) {
        Map<PartitionId, Long> free = new LinkedHashMap<>();
        firstIds.forEach((lane, id) -> {
            if (free.size() < limit && !mustWait(lane, id, null)) {
                free.put(lane, id);
            }
        });
        return free;
    }
}
