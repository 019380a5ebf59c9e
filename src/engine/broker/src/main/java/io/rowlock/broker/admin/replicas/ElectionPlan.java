package io.rowlock.broker.admin.replicas;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.store.ElectionOutcome;
import io.rowlock.broker.cluster.store.ElectionType;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ElectLeadersRequest.TopicPartitions;
import io.rowlock.protocol.message.ElectLeadersResponse;
import io.rowlock.protocol.message.ElectLeadersResponse.PartitionResult;
import io.rowlock.protocol.message.ElectLeadersResponse.ReplicaElectionResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Splits an ElectLeaders request into the partitions that need an election and those with an immediate error. Uses
 * Kafka's messages. One instance per request; not thread-safe.
 */
final class ElectionPlan {

    /**
     * One partition of the response.
     *
     * @param id null where there is no such partition
     * @param error the error that is known without an election, or null
     */
    private record Entry(
            int index,
            @Nullable PartitionId id,
            @Nullable ErrorCode error,
            @Nullable String message) {}

    private record Topic(String name, List<Entry> entries) {}

    private final boolean named;
    private final List<Topic> topics = new ArrayList<>();
    private final Set<PartitionId> partitionsToElect = new HashSet<>();
    private final ErrorMessageBudget messages = new ErrorMessageBudget();

    private ElectionPlan(boolean named) {
        this.named = named;
    }

    /** @param requested null for all partitions */
    static ElectionPlan of(ElectionType type, MetadataImage now, @Nullable List<TopicPartitions> requested) {
        ElectionPlan plan = new ElectionPlan(requested != null);
        if (requested == null) {
            now.topics().forEach(topic -> plan.addPartitionsNeedingElection(type, topic));
        } else {
            requested.forEach(topic -> plan.add(type, now, topic));
        }
        return plan;
    }

    /**
     * Like Kafka's response to a request for all partitions: lists every topic, but only partitions that need an
     * election.
     */
    private void addPartitionsNeedingElection(ElectionType type, TopicInfo topic) {
        List<Entry> entries = new ArrayList<>();
        for (PartitionInfo partition : topic.partitions()) {
            if (isNeeded(type, partition)) {
                entries.add(toElect(topic, partition));
            }
        }
        topics.add(new Topic(topic.name(), entries));
    }

    private void add(ElectionType type, MetadataImage now, TopicPartitions requested) {
        String name = requested.topic();
        TopicInfo topic = now.topic(name);
        List<Entry> entries = new ArrayList<>(requested.partitions().size());
        for (int index : requested.partitions()) {
            if (topic == null) {
                entries.add(unknown(index, "No such topic as " + name));
            } else if (index < 0 || index >= topic.partitions().size()) {
                entries.add(unknown(index, "No such partition as " + name + "-" + index));
            } else if (isNeeded(type, topic.partitions().get(index))) {
                entries.add(toElect(topic, topic.partitions().get(index)));
            } else {
                ErrorCode notNeeded = ErrorCode.ELECTION_NOT_NEEDED;
                entries.add(new Entry(index, null, notNeeded, messages.admit(notNeeded.defaultMessage())));
            }
        }
        topics.add(new Topic(name, entries));
    }

    private static boolean isNeeded(ElectionType type, PartitionInfo partition) {
        return type == ElectionType.PREFERRED
                ? partition.leader() != partition.replicas().get(0)
                : partition.leader() == PartitionInfo.NO_LEADER;
    }

    private Entry unknown(int index, String message) {
        return new Entry(index, null, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, messages.admit(message));
    }

    private Entry toElect(TopicInfo topic, PartitionInfo partition) {
        PartitionId id = new PartitionId(topic.id(), partition.index());
        partitionsToElect.add(id);
        return new Entry(partition.index(), id, null, null);
    }

    /** The partitions to elect leaders for. */
    Set<PartitionId> partitionsToElect() {
        return partitionsToElect;
    }

    /** @param outcomes one for each of {@link #partitionsToElect} */
    ElectLeadersResponse response(Map<PartitionId, ElectionOutcome> outcomes) {
        List<ReplicaElectionResult> results = new ArrayList<>(topics.size());
        for (Topic topic : topics) {
            List<PartitionResult> partitions = new ArrayList<>(topic.entries().size());
            for (Entry entry : topic.entries()) {
                add(partitions, entry, outcomes);
            }
            results.add(new ReplicaElectionResult().setTopic(topic.name()).setPartitionResult(partitions));
        }
        return new ElectLeadersResponse().setReplicaElectionResults(results);
    }

    private void add(List<PartitionResult> partitions, Entry entry, Map<PartitionId, ElectionOutcome> outcomes) {
        ErrorCode error = entry.error();
        String message = entry.message();
        PartitionId id = entry.id();
        if (error == null && id != null) {
            error = ElectLeadersHandler.error(outcomes.getOrDefault(id, ElectionOutcome.UNKNOWN_PARTITION));
            message = error == ErrorCode.NONE ? null : messages.admit(error.defaultMessage());
        }
        // A concurrent election may have made this one unnecessary. A request for all partitions omits such a
        // partition.
        if (error != null && (named || error != ErrorCode.ELECTION_NOT_NEEDED)) {
            partitions.add(new PartitionResult()
                    .setPartitionId(entry.index())
                    .setErrorCode(error.code())
                    .setErrorMessage(message));
        }
    }
}
