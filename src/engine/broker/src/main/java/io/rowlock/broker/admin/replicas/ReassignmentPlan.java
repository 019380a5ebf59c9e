package io.rowlock.broker.admin.replicas;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.store.Reassignment;
import io.rowlock.broker.cluster.store.ReassignmentOutcome;
import io.rowlock.broker.topic.Placement;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.rowlock.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.rowlock.protocol.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.rowlock.protocol.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Splits an AlterPartitionReassignments request into the changes for the store and the partitions with an immediate
 * error. Uses Kafka's messages. One instance per request; not thread-safe.
 */
final class ReassignmentPlan {

    private record PartitionError(ErrorCode error, @Nullable String message) {}

    /**
     * One partition of the response.
     *
     * @param rejection the error that is known without the store; null if the store decides
     * @param predicted the outcome according to this node's metadata. It is reported if another entry replaces this one
     */
    private record Entry(
            ReassignablePartition requested,
            @Nullable PartitionId id,
            int replicasBefore,
            @Nullable PartitionError rejection,
            @Nullable ReassignmentOutcome predicted) {}

    private record Topic(String name, List<Entry> entries) {}

    private final boolean factorMayChange;
    private final List<Topic> topics = new ArrayList<>();
    /** As in Kafka, each entry for a partition is checked against the state before the request, and the last valid one applies. */
    private final Map<PartitionId, Entry> applied = new LinkedHashMap<>();

    private final ErrorMessageBudget messages = new ErrorMessageBudget();

    /** Runs all checks that do not need the store. */
    ReassignmentPlan(MetadataImage now, List<ReassignableTopic> requested, boolean factorMayChange) {
        this.factorMayChange = factorMayChange;
        for (ReassignableTopic topic : requested) {
            List<Entry> entries = new ArrayList<>(topic.partitions().size());
            topic.partitions().forEach(partition -> entries.add(entry(now, topic.name(), partition)));
            topics.add(new Topic(topic.name(), entries));
        }
    }

    private Entry entry(MetadataImage now, String name, ReassignablePartition requested) {
        TopicInfo topic = now.topic(name);
        int index = requested.partitionIndex();
        if (topic == null) {
            return unknown(requested, "Unable to find a topic named " + name + ".");
        }
        if (index < 0 || index >= topic.partitions().size()) {
            return unknown(requested, "Unable to find partition " + name + ":" + index + ".");
        }
        List<Integer> replicas = requested.replicas();
        String problem = replicas == null
                ? null
                : Placement.problem(now, replicas, topic.partitions().get(index).replicas());
        if (problem != null) {
            return new Entry(
                    requested, null, 0, new PartitionError(ErrorCode.INVALID_REPLICA_ASSIGNMENT, problem), null);
        }
        PartitionId id = new PartitionId(topic.id(), index);
        PartitionInfo partition = topic.partitions().get(index);
        Entry entry = new Entry(requested, id, partition.targetReplicas().size(), null, predict(replicas, partition));
        applied.merge(
                id, entry, (earlier, later) -> later.predicted() == ReassignmentOutcome.ACCEPTED ? later : earlier);
        return entry;
    }

    private ReassignmentOutcome predict(@Nullable List<Integer> replicas, PartitionInfo partition) {
        if (replicas == null) {
            return partition.isReassigning() ? ReassignmentOutcome.ACCEPTED : ReassignmentOutcome.NOT_IN_PROGRESS;
        }
        return factorMayChange || replicas.size() == partition.targetReplicas().size()
                ? ReassignmentOutcome.ACCEPTED
                : ReassignmentOutcome.REPLICATION_FACTOR_CHANGED;
    }

    private static Entry unknown(ReassignablePartition requested, String message) {
        return new Entry(requested, null, 0, new PartitionError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, message), null);
    }

    /** The reassignments to pass to the store. */
    Map<PartitionId, Reassignment> reassignments() {
        Map<PartitionId, Reassignment> wanted = new LinkedHashMap<>();
        applied.forEach(
                (id, entry) -> wanted.put(id, new Reassignment(entry.requested().replicas(), factorMayChange)));
        return wanted;
    }

    /** @param outcomes one for each of {@link #reassignments} */
    List<ReassignableTopicResponse> results(Map<PartitionId, ReassignmentOutcome> outcomes) {
        return topicResults(entry -> {
            PartitionError known = entry.rejection();
            if (known != null) {
                return known;
            }
            return rejection(
                    entry, entry.equals(applied.get(entry.id())) ? outcomes.get(entry.id()) : entry.predicted());
        });
    }

    /** The response if the outcome of the store call is unknown. */
    List<ReassignableTopicResponse> failed(ErrorCode error, String message) {
        return topicResults(entry -> {
            PartitionError known = entry.rejection();
            return known != null ? known : new PartitionError(error, message);
        });
    }

    private interface Verdict {
        PartitionError of(Entry entry);
    }

    private List<ReassignableTopicResponse> topicResults(Verdict verdict) {
        return topics.stream()
                .map(topic -> new ReassignableTopicResponse()
                        .setName(topic.name())
                        .setPartitions(topic.entries().stream()
                                .map(entry -> partitionResult(entry, verdict.of(entry)))
                                .toList()))
                .toList();
    }

    private ReassignablePartitionResponse partitionResult(Entry entry, PartitionError verdict) {
        return new ReassignablePartitionResponse()
                .setPartitionIndex(entry.requested().partitionIndex())
                .setErrorCode(verdict.error().code())
                .setErrorMessage(messages.admit(verdict.message()));
    }

    private static PartitionError rejection(Entry entry, @Nullable ReassignmentOutcome outcome) {
        if (outcome == null) {
            throw new IllegalStateException("the store returned no outcome for " + entry.id());
        }
        List<Integer> replicas = entry.requested().replicas();
        return switch (outcome) {
            case ACCEPTED -> new PartitionError(ErrorCode.NONE, null);
            case NOT_IN_PROGRESS -> new PartitionError(ErrorCode.NO_REASSIGNMENT_IN_PROGRESS, null);
            case REPLICATION_FACTOR_CHANGED ->
                new PartitionError(
                        ErrorCode.INVALID_REPLICATION_FACTOR,
                        "The replication factor is changed from " + entry.replicasBefore() + " to "
                                + (replicas == null ? 0 : replicas.size()));
            case CANNOT_CANCEL ->
                new PartitionError(
                        ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                        "The reassignment cannot be cancelled, because no original replica that could lead is in"
                                + " the ISR. Start one of them, or reassign the partition to other brokers.");
            case UNKNOWN_PARTITION ->
                new PartitionError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "The partition has been deleted.");
        };
    }
}
