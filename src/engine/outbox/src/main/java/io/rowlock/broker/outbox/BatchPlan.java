package io.rowlock.broker.outbox;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.outbox.source.LogPosition;
import io.rowlock.broker.outbox.source.OutboxChanges;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.outbox.source.ParkReason;
import io.rowlock.broker.outbox.source.ParkedRow;
import io.rowlock.broker.outbox.source.StoredBatch;
import io.rowlock.broker.partition.InternalBatch;
import io.rowlock.protocol.record.Murmur2;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides the fate of the rows of one read, under one metadata image. A row joins its partition's batch, is held in the partition's
 * lane, is parked, waits for a parked row, or stays where it is. Once a row is held or stays, no later row that may share its partition is
 * sent. Not thread-safe.
 */
final class BatchPlan {
    /** @param bytes the encoded batch */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record NewBatch(RelayPartition relayPartition, StoredBatch batch, byte[] bytes) {}

    private final RelayEnvironment environment;
    private final RelayPartitions relayPartitions;
    private final RowOrder order;
    private final ParkingCheck.Checked checked;
    private final TopicRights rights;

    private final Map<RelayPartition, List<OutboxRow>> routed = new LinkedHashMap<>();
    private final Map<String, Integer> keylessPartitions = new HashMap<>();
    /** Topics with an undecided row, whose partition is unknown. */
    private final Set<String> stalledTopics = new HashSet<>();
    /** Lanes that were read to their end, and whose rows were all routed. */
    private final Set<PartitionId> drained = new LinkedHashSet<>();

    final MetadataImage image;

    /** See {@link ExpiringPublications}. The caller adds them before it routes the rows. */
    final Set<String> expiringPublications = new HashSet<>();

    final OutboxChanges changes = new OutboxChanges();
    final Set<Long> undecided = new HashSet<>();
    final Set<String> topicsToCreate = new TreeSet<>();

    /** @param image read after {@code checked} */
    BatchPlan(
            RelayEnvironment environment,
            RelayPartitions relayPartitions,
            RowOrder order,
            ParkingCheck.Checked checked,
            MetadataImage image) {
        this.environment = environment;
        this.relayPartitions = relayPartitions;
        this.order = order;
        this.checked = checked;
        this.image = image;
        this.rights = new TopicRights(environment.authorizer());
    }

    /**
     * Assigns the rows to partitions.
     *
     * @param readToEnd the lanes that have no other rows
     * @param isMainCut whether the main queue may have further rows
     * @param endId the main queue was not searched from this id on
     * @return the lanes of these partitions
     */
    Set<RelayPartition> route(List<OutboxRow> rows, Collection<PartitionId> readToEnd, boolean isMainCut, long endId) {
        drained.addAll(readToEnd);
        for (OutboxRow row : withoutOvertakers(rows, isMainCut, endId)) {
            if (waitsForParked(row)) {
                continue;
            }
            PartitionId held = row.lane();
            TopicInfo topic = held == null ? image.topic(row.topic()) : image.topic(held.topicId());
            String name = topic == null ? row.topic() : topic.name();
            PartitionId target = target(row, name, topic);
            // A defective row is read without its key, so the next round must find out which rows wait for it.
            if (undecided.contains(row.id()) || (row.defect() != null && order.isEnabled())) {
                stalledTopics.add(name);
            }
            if (stalledTopics.contains(name)) {
                drained.remove(held);
            } else if (target != null) {
                routed.computeIfAbsent(relayPartitions.get(target), any -> new ArrayList<>())
                        .add(row);
            }
        }
        drained.forEach(id -> relayPartitions.get(id).setHasHeldRows(false));
        return routed.keySet();
    }

    /**
     * A row is parked, and a later row of its key is still unread in the partition's lane. After a retry, the first row is in the main
     * queue, which is sent after the lane. So a lane's read ends before a row whose key may have an earlier one in the main queue.
     */
    private List<OutboxRow> withoutOvertakers(List<OutboxRow> rows, boolean isMainCut, long endId) {
        long lastHeld = rows.stream()
                .filter(row -> row.lane() != null)
                .mapToLong(OutboxRow::id)
                .max()
                .orElse(Long.MIN_VALUE);
        List<OutboxRow> earlier = rows.stream()
                .filter(row -> row.lane() == null && row.id() < lastHeld)
                .toList();
        if (earlier.isEmpty() && lastHeld < endId) {
            return rows;
        }
        long lastSeen = Math.min(isMainCut ? rows.get(rows.size() - 1).id() : Long.MAX_VALUE, endId - 1);
        Map<PartitionId, Long> firstOfKey = new HashMap<>();
        earlier.forEach(row ->
                Optional.ofNullable(RowOrder.keyLane(row)).ifPresent(key -> firstOfKey.putIfAbsent(key, row.id())));
        Set<PartitionId> cut = new HashSet<>();
        List<OutboxRow> kept = new ArrayList<>();
        for (OutboxRow row : rows) {
            if (row.lane() != null && row.id() > firstOfKey.getOrDefault(RowOrder.keyLane(row), lastSeen)) {
                cut.add(row.lane());
            }
            if (!cut.contains(row.lane())) {
                kept.add(row);
            }
        }
        drained.removeAll(cut);
        return kept;
    }

    /** Moves the row to a waiting lane and returns true, if it must not overtake a parked row. */
    private boolean waitsForParked(OutboxRow row) {
        PartitionId lane = order.hold(row);
        if (lane != null && row.lane() == null) {
            changes.held().add(new OutboxChanges.Held(row.id(), lane));
        } else if (lane != null) {
            changes.moved().add(new OutboxChanges.Moved(row.id(), row.lane(), lane, row.id()));
        }
        return lane != null;
    }

    /** Returns null if the row is rejected, or waits for its topic's restore. */
    private @Nullable PartitionId target(OutboxRow row, String name, @Nullable TopicInfo topic) {
        Principal principal = row.principal();
        OutboxRow.Defect defect = RowRules.check(
                row,
                name,
                topic,
                () -> checked.rowIds().contains(row.id())
                        ? rights.authorizeWrite(principal, name)
                        : rights.mayWrite(principal, name));
        if (defect == null && expiringPublications.contains(name)) {
            if (MissingTopics.mayAdopt(Objects.requireNonNull(topic), principal, rights)) {
                topicsToCreate.add(name);
            }
            reject(row, ParkReason.TOPIC_EXPIRES, OutboxSource.expiryProblem(name));
            return null;
        }
        if (defect == null) {
            Integer explicit = row.partition();
            TopicInfo found = Objects.requireNonNull(topic);
            return row.lane() != null
                    ? row.lane()
                    : new PartitionId(found.id(), explicit == null ? partitionFor(row.key(), found) : explicit);
        }
        if (defect.reason() != ParkReason.UNKNOWN_TOPIC) {
            reject(row, defect.reason(), defect.message());
            return null;
        }
        PartitionId lane = relayPartitions.laneUntilRestore(name, image);
        if (lane == null) {
            reject(row, defect.reason(), defect.message() + ", and " + requestCreation(principal, name));
        } else {
            changes.held().add(new OutboxChanges.Held(row.id(), lane));
        }
        return null;
    }

    /** Returns the explanation for the case that the topic is still missing after a check. */
    private String requestCreation(Principal principal, String topic) {
        if (!environment.autoCreation().enabled()) {
            return "auto.create.topics.enable is false";
        }
        if (!rights.mayCreate(principal, topic)) {
            return principal + " has no CREATE permission for it";
        }
        topicsToCreate.add(topic);
        return "it was not auto-created: " + checked.creationErrors().getOrDefault(topic, "it was deleted meanwhile");
    }

    private int partitionFor(byte @Nullable [] key, TopicInfo topic) {
        return key == null
                ? keylessPartitions.computeIfAbsent(topic.name(), any -> availablePartition(topic))
                : (Murmur2.hash(key) & Integer.MAX_VALUE) % topic.partitions().size();
    }

    /** A random partition, and one that is not blocked if there is one. */
    private int availablePartition(TopicInfo topic) {
        int count = topic.partitions().size();
        int first = environment.random().nextInt(count);
        for (int i = 0; i < count; i++) {
            PartitionInfo partition = topic.partitions().get((first + i) % count);
            if (partition.leader() != PartitionInfo.NO_LEADER
                    && !relayPartitions.isBlocked(new PartitionId(topic.id(), partition.index()))) {
                return partition.index();
            }
        }
        return first;
    }

    /** Parks the row and returns true, or leaves it undecided. */
    private boolean reject(OutboxRow row, ParkReason reason, String message) {
        if (!checked.rowIds().contains(row.id())) {
            undecided.add(row.id());
            return false;
        }
        changes.parked().add(new OutboxChanges.Parked(row.id(), row.lane(), reason, message));
        order.onParked(ParkedRow.of(row, reason, message));
        return true;
    }

    /** Forms a batch for each partition that can take one, and holds the other rows. */
    List<NewBatch> formBatches(long producerId, short producerEpoch) {
        long now = environment.clock().monotonicNanos();
        Map<UUID, BatchEncoder> encoders = new HashMap<>();
        List<NewBatch> batches = new ArrayList<>();
        routed.forEach((relayPartition, rows) -> {
            LogPosition position = relayPartition.openPosition(now);
            // Rows of the main queue must not overtake unread rows of the lane.
            List<OutboxRow> candidates = relayPartition.hasHeldRows()
                    ? rows.stream().filter(row -> row.lane() != null).toList()
                    : rows;
            if (position == null || candidates.isEmpty()) {
                hold(relayPartition, rows);
                return;
            }
            hold(relayPartition, rows.subList(candidates.size(), rows.size()));
            BatchEncoder encoder = encoders.computeIfAbsent(
                    relayPartition.id.topicId(),
                    id -> new BatchEncoder(
                            environment.settings().apply(Objects.requireNonNull(image.topic(id))),
                            producerId,
                            producerEpoch,
                            environment.clock().wallMillis()));
            NewBatch batch = formBatch(relayPartition, candidates, encoder, position);
            if (batch != null) {
                changes.batches().add(batch.batch());
                batches.add(batch);
            }
        });
        return batches;
    }

    private @Nullable NewBatch formBatch(
            RelayPartition relayPartition, List<OutboxRow> candidates, BatchEncoder encoder, LogPosition position) {
        List<OutboxRow> rows = candidates;
        int count = encoder.fitting(rows);
        InternalBatch encoded = encoder.encode(rows.subList(0, count));
        if (encoded.invalid() != null) {
            rows = validRows(relayPartition, candidates, encoder);
            // Valid rows can still form an invalid batch, if compression enlarges it.
            for (count = encoder.fitting(rows); count > 0; count /= 2) {
                encoded = encoder.encode(rows.subList(0, count));
                if (encoded.invalid() == null) {
                    break;
                }
            }
        }
        hold(relayPartition, rows.subList(count, rows.size()));
        if (count == 0) {
            return null;
        }
        List<OutboxRow> included = List.copyOf(rows.subList(0, count));
        return new NewBatch(
                relayPartition,
                new StoredBatch(relayPartition.id, encoder.producerId(), encoder.producerEpoch(), position, included),
                encoded.bytes());
    }

    /** Validates each row alone. Returns the valid rows before the first undecided one, and holds the rows from there on. */
    private List<OutboxRow> validRows(RelayPartition relayPartition, List<OutboxRow> rows, BatchEncoder encoder) {
        List<OutboxRow> valid = new ArrayList<>();
        List<OutboxRow> waiting = new ArrayList<>();
        for (OutboxRow row : rows) {
            if (waitsForParked(row)) {
                continue;
            }
            OutboxRow.Defect defect = encoder.check(row);
            if (defect == null) {
                (waiting.isEmpty() ? valid : waiting).add(row);
            } else if (!reject(row, defect.reason(), defect.message())) {
                waiting.add(row);
            }
        }
        hold(relayPartition, waiting);
        return valid;
    }

    private void hold(RelayPartition relayPartition, List<OutboxRow> rows) {
        for (OutboxRow row : rows) {
            relayPartition.setHasHeldRows(true);
            if (row.lane() == null) {
                changes.held().add(new OutboxChanges.Held(row.id(), relayPartition.id));
            }
        }
    }
}
