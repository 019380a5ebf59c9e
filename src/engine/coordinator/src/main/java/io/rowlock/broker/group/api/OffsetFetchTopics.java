package io.rowlock.broker.group.api;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The topics that an OffsetFetch request selects for one group. Builds the store query and the response. */
final class OffsetFetchTopics {

    private final MetadataImage image;
    private final boolean byId;
    private final @Nullable Collection<OffsetFetchRequestTopics> requested;

    /**
     * @param byId whether topics are named by their ids
     * @param requested null for all offsets of the group
     */
    OffsetFetchTopics(MetadataImage image, boolean byId, @Nullable List<OffsetFetchRequestTopics> requested) {
        this.image = image;
        this.byId = byId;
        this.requested = requested == null ? null : deduplicate(byId, requested);
    }

    /** Removes duplicate topics and partitions. */
    private static Collection<OffsetFetchRequestTopics> deduplicate(
            boolean byId, List<OffsetFetchRequestTopics> requested) {
        Map<Object, OffsetFetchRequestTopics> topics = new LinkedHashMap<>();
        Map<Object, Set<Integer>> indexes = new HashMap<>();
        for (OffsetFetchRequestTopics each : requested) {
            Object key = byId ? each.topicId() : each.name();
            topics.putIfAbsent(key, each);
            indexes.computeIfAbsent(key, topic -> new LinkedHashSet<>()).addAll(each.partitionIndexes());
        }
        return topics.entrySet().stream()
                .map(each -> new OffsetFetchRequestTopics()
                        .setName(each.getValue().name())
                        .setTopicId(each.getValue().topicId())
                        .setPartitionIndexes(List.copyOf(indexes.getOrDefault(each.getKey(), Set.of()))))
                .toList();
    }

    private @Nullable TopicInfo topic(OffsetFetchRequestTopics topic) {
        return byId ? image.topic(topic.topicId()) : image.topic(topic.name());
    }

    /**
     * Builds the query. It selects all offsets of the group if a topic name is unknown here. The topic may be new, and
     * another coordinator may have committed offsets for it; see {@link #knowsAllTopics}.
     */
    CommittedOffsetQuery query(String groupId) {
        if (requested == null || (!byId && requested.stream().anyMatch(each -> topic(each) == null))) {
            return new CommittedOffsetQuery(groupId, null);
        }
        Set<UUID> ids = new HashSet<>();
        int partitions = 0;
        for (OffsetFetchRequestTopics each : requested) {
            TopicInfo topic = topic(each);
            if (topic != null && ids.add(topic.id())) {
                partitions += topic.partitions().size();
            }
        }
        return new CommittedOffsetQuery(groupId, ids, partitions);
    }

    /**
     * Whether this node knows the topics of these offsets. If not, its metadata is stale and the client must retry. A
     * consumer that saw no committed offset would reset its position.
     */
    boolean knowsAllTopics(List<CommittedOffset> offsets) {
        return byId || offsets.stream().allMatch(offset -> image.topic(offset.topicId()) != null);
    }

    /** @param offsets for which {@link #knowsAllTopics} is true */
    List<OffsetFetchResponseTopics> response(List<CommittedOffset> offsets) {
        Map<UUID, Map<Integer, CommittedOffset>> found = new LinkedHashMap<>();
        for (CommittedOffset offset : offsets) {
            found.computeIfAbsent(offset.topicId(), id -> new HashMap<>())
                    .merge(offset.partition(), offset, (one, other) -> one.pending() ? one : other);
        }
        List<OffsetFetchResponseTopics> topics = new ArrayList<>();
        if (requested == null) {
            found.forEach((id, partitions) -> addAll(topics, id, partitions));
        } else {
            requested.forEach(each -> topics.add(response(each, found)));
        }
        return topics;
    }

    private void addAll(List<OffsetFetchResponseTopics> topics, UUID id, Map<Integer, CommittedOffset> partitions) {
        TopicInfo topic = image.topic(id);
        topics.add(new OffsetFetchResponseTopics()
                .setName(topic == null ? "" : topic.name())
                .setTopicId(id)
                .setPartitions(partitions.values().stream()
                        .map(OffsetFetchTopics::committed)
                        .toList()));
    }

    private OffsetFetchResponseTopics response(
            OffsetFetchRequestTopics each, Map<UUID, Map<Integer, CommittedOffset>> found) {
        TopicInfo topic = topic(each);
        Map<Integer, CommittedOffset> committed = topic == null ? Map.of() : found.getOrDefault(topic.id(), Map.of());
        ErrorCode error = topic == null && byId ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.NONE;
        List<OffsetFetchResponsePartitions> partitions =
                new ArrayList<>(each.partitionIndexes().size());
        for (int index : each.partitionIndexes()) {
            CommittedOffset offset = committed.get(index);
            partitions.add(offset == null ? none(index, error) : committed(offset));
        }
        return new OffsetFetchResponseTopics()
                .setName(each.name())
                .setTopicId(each.topicId())
                .setPartitions(partitions);
    }

    private static OffsetFetchResponsePartitions committed(CommittedOffset offset) {
        if (offset.pending()) {
            return none(offset.partition(), ErrorCode.UNSTABLE_OFFSET_COMMIT);
        }
        return new OffsetFetchResponsePartitions()
                .setPartitionIndex(offset.partition())
                .setCommittedOffset(offset.offset())
                .setCommittedLeaderEpoch(offset.leaderEpoch())
                .setMetadata(offset.metadata());
    }

    private static OffsetFetchResponsePartitions none(int index, ErrorCode error) {
        return new OffsetFetchResponsePartitions()
                .setPartitionIndex(index)
                .setCommittedOffset(-1)
                .setCommittedLeaderEpoch(-1)
                .setMetadata("")
                .setErrorCode(error.code());
    }
}
