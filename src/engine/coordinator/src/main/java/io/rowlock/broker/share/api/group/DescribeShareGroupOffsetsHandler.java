package io.rowlock.broker.share.api.group;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.FanOut;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.coordinator.store.share.ShareState;
import io.rowlock.broker.coordinator.store.share.ShareStateStore.Stored;
import io.rowlock.broker.group.ShareOffsets;
import io.rowlock.broker.group.api.GroupRequestStrings;
import io.rowlock.broker.group.api.ResponseSizeBudget;
import io.rowlock.broker.share.api.group.EndOffsets.EndOffset;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsRequest;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestTopic;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsResponse;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * DescribeShareGroupOffsets, versions 0 and 1. Version 1 adds the lag (KIP-1226). An unknown group has no offsets. A group or partition
 * that is requested twice is described once.
 */
final class DescribeShareGroupOffsetsHandler
        implements ApiHandler<DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponse> {

    private static final int LAG_VERSION = 1;

    /** The estimated memory of a partition in the response. */
    private static final long PARTITION_BYTES = 64;

    private final ShareOffsets offsets;
    private final EndOffsets endOffsets;
    private final Supplier<MetadataImage> image;

    DescribeShareGroupOffsetsHandler(ShareOffsets offsets, EndOffsets endOffsets, Supplier<MetadataImage> image) {
        this.offsets = offsets;
        this.endOffsets = endOffsets;
        this.image = image;
    }

    @Override
    public void handle(
            RequestContext context,
            DescribeShareGroupOffsetsRequest request,
            Consumer<DescribeShareGroupOffsetsResponse> reply) {
        Map<String, DescribeShareGroupOffsetsRequestGroup> distinct = new LinkedHashMap<>();
        request.groups().forEach(group -> distinct.putIfAbsent(group.groupId(), group));
        ResponseSizeBudget budget = new ResponseSizeBudget();
        FanOut.<DescribeShareGroupOffsetsRequestGroup, DescribeShareGroupOffsetsResponseGroup>collect(
                distinct.values(),
                (group, callback) -> read(context, group, budget, callback),
                groups -> reply.accept(new DescribeShareGroupOffsetsResponse().setGroups(groups)));
    }

    private void read(
            RequestContext context,
            DescribeShareGroupOffsetsRequestGroup group,
            ResponseSizeBudget budget,
            Consumer<DescribeShareGroupOffsetsResponseGroup> callback) {
        ErrorCode rejection = GroupRequestStrings.check(group.groupId());
        if (rejection != ErrorCode.NONE) {
            callback.accept(failure(group.groupId(), rejection));
            return;
        }
        boolean withLag = context.apiVersion() >= LAG_VERSION;
        offsets.read(group.groupId(), context, result -> {
            List<Stored> stored = result.partitions();
            if (result.error() != ErrorCode.NONE) {
                callback.accept(failure(group.groupId(), result.error()));
            } else if (budget.tryReserve(PARTITION_BYTES * stored.size())) {
                describe(group, stored, withLag, callback);
            } else {
                callback.accept(failure(group.groupId(), ErrorCode.COORDINATOR_LOAD_IN_PROGRESS));
            }
        });
    }

    private void describe(
            DescribeShareGroupOffsetsRequestGroup group,
            List<Stored> stored,
            boolean withLag,
            Consumer<DescribeShareGroupOffsetsResponseGroup> callback) {
        MetadataImage now = image.get();
        Map<String, Set<Integer>> requested = requested(group.topics());
        Map<String, Set<Integer>> wanted = requested == null ? new TreeMap<>() : requested;
        Map<PartitionId, Stored> found = new HashMap<>();
        List<PartitionId> started = new ArrayList<>();
        for (Stored partition : stored) {
            PartitionId id =
                    new PartitionId(partition.key().topicId(), partition.key().partition());
            TopicInfo topic = now.topic(id.topicId());
            if (topic == null || topic.partition(id.index()) == null) {
                continue;
            }
            if (requested == null) {
                wanted.computeIfAbsent(topic.name(), any -> new TreeSet<>()).add(id.index());
            }
            if (partition.state().startOffset() != ShareState.NO_OFFSET
                    && wanted.getOrDefault(topic.name(), Set.of()).contains(id.index())) {
                found.put(id, partition);
                started.add(id);
            }
        }
        endOffsets.fetch(now, withLag ? started : List.of(), ends -> {
            List<DescribeShareGroupOffsetsResponseTopic> topics = new ArrayList<>();
            wanted.forEach((name, indexes) -> topics.add(topic(now, name, indexes, found, withLag ? ends : null)));
            callback.accept(new DescribeShareGroupOffsetsResponseGroup()
                    .setGroupId(group.groupId())
                    .setTopics(topics));
        });
    }

    /** Null stands for all partitions that have state. */
    private static @Nullable Map<String, Set<Integer>> requested(
            @Nullable List<DescribeShareGroupOffsetsRequestTopic> topics) {
        if (topics == null) {
            return null;
        }
        Map<String, Set<Integer>> requested = new LinkedHashMap<>();
        topics.forEach(topic -> requested
                .computeIfAbsent(topic.topicName(), any -> new LinkedHashSet<>())
                .addAll(topic.partitions()));
        return requested;
    }

    /** @param ends null if the response has no lag */
    private static DescribeShareGroupOffsetsResponseTopic topic(
            MetadataImage image,
            String name,
            Set<Integer> indexes,
            Map<PartitionId, Stored> found,
            @Nullable Map<PartitionId, EndOffset> ends) {
        var result = new DescribeShareGroupOffsetsResponseTopic().setTopicName(name);
        TopicInfo topic = image.topic(name);
        if (topic != null) {
            result.setTopicId(topic.id());
        }
        List<DescribeShareGroupOffsetsResponsePartition> partitions = new ArrayList<>();
        for (int index : indexes) {
            var partition = new DescribeShareGroupOffsetsResponsePartition()
                    .setPartitionIndex(index)
                    .setStartOffset(ShareState.NO_OFFSET);
            PartitionId id = new PartitionId(result.topicId(), index);
            Stored stored = found.get(id);
            if (stored != null) {
                partition
                        .setStartOffset(stored.state().startOffset())
                        .setLeaderEpoch(Math.max(0, stored.leaderEpoch()));
                if (ends != null) {
                    setLag(partition, stored.state(), Objects.requireNonNullElse(ends.get(id), EndOffset.UNAVAILABLE));
                }
            }
            partitions.add(partition);
        }
        return result.setPartitions(partitions);
    }

    private static void setLag(DescribeShareGroupOffsetsResponsePartition partition, ShareState state, EndOffset end) {
        if (end.error() == ErrorCode.NONE) {
            partition.setLag(state.lag(end.offset()));
        } else {
            partition
                    .setErrorCode(end.error().code())
                    .setErrorMessage(end.error().defaultMessage());
        }
    }

    private static DescribeShareGroupOffsetsResponseGroup failure(String groupId, ErrorCode error) {
        return new DescribeShareGroupOffsetsResponseGroup()
                .setGroupId(groupId)
                .setErrorCode(error.code())
                .setErrorMessage(ShareGroupApis.message(error, groupId));
    }
}
