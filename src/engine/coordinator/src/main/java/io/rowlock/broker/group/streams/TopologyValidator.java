package io.rowlock.broker.group.streams;

import io.rowlock.broker.group.model.GroupException;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest.CopartitionGroup;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest.TopicInfo;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Rejects a topology that is too large, or that no set of topics can satisfy.
 *
 * <p>Two subtopologies must not have the same id or read the same topic, because each partition needs one task.
 */
final class TopologyValidator {

    /** Every write of a group contains its topology. */
    static final int BYTES_MAX = 1 << 20;
    /** Every member's row contains the ids of its subtopologies. */
    static final int ID_LENGTH_MAX = 255;

    private TopologyValidator() {}

    static void check(StreamsTopology topology) {
        int bytes = topology.stored().length();
        if (bytes > BYTES_MAX) {
            throw invalid(
                    "The topology has " + bytes + " bytes, and the limit is " + BYTES_MAX + ". Split the application.");
        }
        Set<String> ids = new HashSet<>();
        Set<String> read = new HashSet<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            String id = subtopology.subtopologyId();
            if (id.length() > ID_LENGTH_MAX) {
                throw invalid("A subtopology id may have up to " + ID_LENGTH_MAX + " characters, but one has "
                        + id.length() + ".");
            }
            if (!ids.add(id)) {
                throw invalid("Two subtopologies have the id " + id + ".");
            }
            checkInputs(subtopology, read);
            checkPartitions(subtopology);
            subtopology.copartitionGroups().forEach(group -> checkIndexes(subtopology, group));
        }
        read.removeAll(PartitionCounts.ofInputs(topology, topic -> 1).keySet());
        if (!read.isEmpty()) {
            throw invalid("No source topic leads to these repartition topics, so their partition count is unknown: "
                    + StreamsStatus.summarize(new TreeSet<>(read)) + ".");
        }
    }

    private static void checkInputs(Subtopology subtopology, Set<String> read) {
        if (!subtopology.sourceTopicRegex().isEmpty()) {
            throw new GroupException(
                    ErrorCode.INVALID_REQUEST,
                    "Streams groups do not support patterns for source topics. Name the topics, or use group.protocol=classic.");
        }
        List<String> inputs = StreamsTopology.inputs(subtopology);
        if (inputs.isEmpty()) {
            throw invalid("Subtopology " + subtopology.subtopologyId() + " reads no topic.");
        }
        for (String topic : inputs) {
            if (!read.add(topic)) {
                throw invalid("Two subtopologies read topic " + topic + ".");
            }
        }
    }

    private static void checkPartitions(Subtopology subtopology) {
        for (TopicInfo topic : subtopology.stateChangelogTopics()) {
            if (topic.partitions() != 0) {
                throw invalid("Changelog topic " + topic.name() + " must have no partition count, but has "
                        + topic.partitions() + ".");
            }
        }
        for (TopicInfo topic : subtopology.repartitionSourceTopics()) {
            if (topic.partitions() < 0) {
                throw invalid("Repartition topic " + topic.name() + " has the negative partition count "
                        + topic.partitions() + ".");
            }
        }
    }

    private static void checkIndexes(Subtopology subtopology, CopartitionGroup group) {
        if (!group.sourceTopicRegex().isEmpty()
                || !areIndexesOf(group.sourceTopics(), subtopology.sourceTopics())
                || !areIndexesOf(group.repartitionSourceTopics(), subtopology.repartitionSourceTopics())) {
            throw invalid("A copartition group of subtopology " + subtopology.subtopologyId()
                    + " refers to a topic that it does not read.");
        }
    }

    private static boolean areIndexesOf(List<Short> indexes, List<?> list) {
        return indexes.stream().allMatch(index -> index >= 0 && index < list.size());
    }

    private static GroupException invalid(String message) {
        return new GroupException(ErrorCode.STREAMS_INVALID_TOPOLOGY, message);
    }
}
