package io.rowlock.broker.topic;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.store.NewPartitions;
import io.rowlock.broker.topic.TopicDecision.Reject;
import io.rowlock.ports.RandomSource;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.CreatePartitionsRequest.CreatePartitionsAssignment;
import io.rowlock.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates and plans the topics of a CreatePartitions request against one metadata image, without I/O. Uses Kafka's
 * errors and messages.
 */
final class PartitionsPlanner {

    private final MetadataImage image;
    private final RandomSource random;
    private final Placement placement;

    PartitionsPlanner(MetadataImage image, RandomSource random) {
        this.image = image;
        this.random = random;
        this.placement = new Placement(image);
    }

    /** The number of partitions that the request would add, at least 0. */
    long additional(CreatePartitionsTopic requested) {
        TopicInfo topic = image.topic(requested.name());
        return topic == null
                ? 0
                : Math.max(0L, (long) requested.count() - topic.partitions().size());
    }

    /** @param earlier the partitions of an earlier attempt with an unknown outcome, or null */
    PartitionsDecision plan(CreatePartitionsTopic requested, @Nullable NewPartitions earlier) {
        TopicInfo topic = image.topic(requested.name());
        if (topic == null) {
            return new Reject(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null);
        }
        if (LinkedTopic.isLinked(topic.configs())) {
            return new Reject(
                    ErrorCode.POLICY_VIOLATION,
                    "A link copies the topic " + topic.name() + ". Add the partitions in its source.");
        }
        int count = topic.partitions().size();
        if (earlier != null && earlier.topicId().equals(topic.id()) && earlier.countAfter() == requested.count()) {
            return new PartitionsDecision.Add(earlier);
        }
        if (requested.count() <= count) {
            return new Reject(
                    ErrorCode.INVALID_PARTITIONS,
                    requested.count() == count
                            ? "Topic already has " + count + " partition(s)."
                            : "The topic " + requested.name() + " currently has " + count + " partition(s); "
                                    + requested.count() + " would not be an increase.");
        }
        List<CreatePartitionsAssignment> assignments = requested.assignments();
        return assignments == null
                ? placed(topic, requested.count() - count)
                : assigned(
                        topic,
                        requested.count() - count,
                        assignments.stream()
                                .map(CreatePartitionsAssignment::brokerIds)
                                .toList());
    }

    private static int replicationFactor(TopicInfo topic) {
        return topic.partitions().get(0).targetReplicas().size();
    }

    private PartitionsDecision placed(TopicInfo topic, int additional) {
        int replicationFactor = replicationFactor(topic);
        Reject rejection = placement.checkReplicationFactor(replicationFactor);
        List<List<Integer>> existing =
                topic.partitions().stream().map(PartitionInfo::targetReplicas).toList();
        return rejection != null
                ? rejection
                : add(topic, placement.spread(existing, additional, replicationFactor, random));
    }

    private PartitionsDecision assigned(TopicInfo topic, int additional, List<List<Integer>> replicas) {
        if (replicas.size() != additional) {
            return new Reject(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "Attempted to add " + additional + " additional partition(s), but only " + replicas.size()
                            + " assignment(s) were specified.");
        }
        Reject rejection = placement.checkAdded(topic.partitions().size(), replicas, replicationFactor(topic));
        return rejection != null ? rejection : add(topic, replicas);
    }

    private static PartitionsDecision add(TopicInfo topic, List<List<Integer>> replicas) {
        return new PartitionsDecision.Add(
                new NewPartitions(topic.id(), topic.partitions().size(), replicas));
    }
}
