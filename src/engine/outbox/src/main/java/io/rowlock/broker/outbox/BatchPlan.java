package io.rowlock.broker.outbox;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.outbox.source.LogPosition;
import io.rowlock.broker.outbox.source.OutboxChanges;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.ParkReason;
import io.rowlock.broker.outbox.source.StoredBatch;
import io.rowlock.broker.partition.InternalBatch;
import io.rowlock.broker.security.Principal;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.record.BatchValidation;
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
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides the fate of the rows of one read, under one metadata image. A row joins its partition's batch, is held in the partition's
 * lane, is parked, or stays where it is. Once a row is not sent, no later row that may share its partition is sent. Not thread-safe.
 */
final class BatchPlan {
    /** @param bytes the encoded batch */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record NewBatch(RelayPartition relayPartition, StoredBatch batch, byte[] bytes) {}

    private final RelayEnvironment environment;
    private final RelayPartitions relayPartitions;
    private final ParkingCheck.Checked checked;
    private final MetadataImage image;
    private final TopicRights rights;

    private final Map<RelayPartition, List<OutboxRow>> routed = new LinkedHashMap<>();
    private final Map<String, Integer> keylessPartitions = new HashMap<>();
    /** Topics with an undecided row, whose partition is unknown. */
    private final Set<String> stalledTopics = new HashSet<>();
    /** Lanes that were read to their end, and whose rows were all routed. */
    private final Set<PartitionId> drained = new LinkedHashSet<>();

    final OutboxChanges changes = new OutboxChanges();
    final Set<Long> undecided = new HashSet<>();
    final Set<String> topicsToCreate = new TreeSet<>();

    /** @param image read after {@code checked} */
    BatchPlan(
            RelayEnvironment environment,
            RelayPartitions relayPartitions,
            ParkingCheck.Checked checked,
            MetadataImage image) {
        this.environment = environment;
        this.relayPartitions = relayPartitions;
        this.checked = checked;
        this.image = image;
        this.rights = new TopicRights(environment.authorizer());
    }

    /**
     * Assigns the rows to partitions.
     *
     * @param readToEnd the lanes that have no other rows
     * @return the lanes of these partitions
     */
    Set<RelayPartition> route(List<OutboxRow> rows, Collection<PartitionId> readToEnd) {
        drained.addAll(readToEnd);
        for (OutboxRow row : rows) {
            PartitionId held = row.lane();
            TopicInfo topic = held == null ? image.topic(row.topic()) : image.topic(held.topicId());
            String name = topic == null ? row.topic() : topic.name();
            PartitionId target = target(row, name, topic);
            if (undecided.contains(row.id())) {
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

    /** Returns null if the row is rejected, or waits for its topic's restore. */
    private @Nullable PartitionId target(OutboxRow row, String name, @Nullable TopicInfo topic) {
        Principal principal = row.principal();
        Integer explicit = row.partition();
        OutboxRow.Defect defect = row.defect();
        if (defect != null) {
            reject(row, defect.reason(), defect.message());
        } else if (checked.rowIds().contains(row.id())
                ? !rights.authorizeWrite(principal, name)
                : !rights.mayWrite(principal, name)) {
            reject(row, ParkReason.DENIED, principal + " has no WRITE permission on topic " + name);
        } else if (TopicNames.isInternal(name)) {
            reject(row, ParkReason.INVALID, "Cannot append to internal topic " + name);
        } else if (topic == null) {
            PartitionId lane = relayPartitions.laneUntilRestore(name, image);
            if (lane == null) {
                reject(
                        row,
                        ParkReason.UNKNOWN_TOPIC,
                        "Topic " + name + " does not exist, and " + requestCreation(principal, name));
            } else {
                changes.held().add(new OutboxChanges.Held(row.id(), lane));
            }
        } else if (row.lane() != null) {
            return row.lane();
        } else if (explicit == null) {
            return new PartitionId(topic.id(), partitionFor(row.key(), topic));
        } else if (topic.partition(explicit) != null) {
            return new PartitionId(topic.id(), explicit);
        } else {
            reject(row, ParkReason.UNKNOWN_PARTITION, "Topic " + name + " has no partition " + explicit);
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
            BatchValidation.Invalid invalid = encoder.encode(List.of(row)).invalid();
            if (invalid == null) {
                (waiting.isEmpty() ? valid : waiting).add(row);
                continue;
            }
            ParkReason reason =
                    invalid.error() == ErrorCode.MESSAGE_TOO_LARGE ? ParkReason.TOO_LARGE : ParkReason.INVALID;
            if (!reject(row, reason, "Topic " + row.topic() + " rejects the record: " + invalid.message())) {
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
