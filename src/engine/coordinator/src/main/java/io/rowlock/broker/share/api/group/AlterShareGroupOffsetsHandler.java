package io.rowlock.broker.share.api.group;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.coordinator.store.share.SharePartitionKey;
import io.rowlock.broker.coordinator.store.share.ShareState;
import io.rowlock.broker.group.ShareOffsets;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AlterShareGroupOffsetsRequest;
import io.rowlock.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition;
import io.rowlock.protocol.message.AlterShareGroupOffsetsResponse;
import io.rowlock.protocol.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponsePartition;
import io.rowlock.protocol.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponseTopic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** AlterShareGroupOffsets, version 0: sets the start offsets of a group without members. Creates the group if it does not exist. */
record AlterShareGroupOffsetsHandler(ShareOffsets offsets, Supplier<MetadataImage> image)
        implements ApiHandler<AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse> {

    @Override
    public void handle(
            RequestContext context,
            AlterShareGroupOffsetsRequest request,
            Consumer<AlterShareGroupOffsetsResponse> reply) {
        MetadataImage now = image.get();
        String groupId = request.groupId();
        if (!ShareGroupApis.admitChange(groupId, request.topics(), error -> reply.accept(response(groupId, error)))) {
            return;
        }
        Map<SharePartitionKey, Long> startOffsets = new LinkedHashMap<>();
        List<AlterShareGroupOffsetsResponseTopic> results = new ArrayList<>();
        for (var requested : request.topics()) {
            TopicInfo topic = now.topic(requested.topicName());
            List<AlterShareGroupOffsetsResponsePartition> partitions = new ArrayList<>();
            for (var partition : requested.partitions()) {
                ErrorCode error = check(topic, partition);
                if (topic != null && error == ErrorCode.NONE) {
                    startOffsets.put(
                            new SharePartitionKey(groupId, topic.id(), partition.partitionIndex()),
                            partition.startOffset());
                }
                partitions.add(new AlterShareGroupOffsetsResponsePartition()
                        .setPartitionIndex(partition.partitionIndex())
                        .setErrorCode(error.code())
                        .setErrorMessage(error == ErrorCode.NONE ? null : error.defaultMessage()));
            }
            var result = new AlterShareGroupOffsetsResponseTopic()
                    .setTopicName(requested.topicName())
                    .setPartitions(partitions);
            results.add(topic == null ? result : result.setTopicId(topic.id()));
        }
        offsets.reset(
                groupId,
                startOffsets,
                context,
                error -> reply.accept(
                        error == ErrorCode.NONE
                                ? new AlterShareGroupOffsetsResponse().setResponses(results)
                                : response(groupId, error)));
    }

    private static ErrorCode check(@Nullable TopicInfo topic, AlterShareGroupOffsetsRequestPartition partition) {
        if (topic == null || topic.partition(partition.partitionIndex()) == null) {
            return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        }
        return partition.startOffset() < ShareState.NO_OFFSET ? ErrorCode.OFFSET_OUT_OF_RANGE : ErrorCode.NONE;
    }

    private static AlterShareGroupOffsetsResponse response(String groupId, ErrorCode error) {
        return new AlterShareGroupOffsetsResponse()
                .setErrorCode(error.code())
                .setErrorMessage(ShareGroupApis.message(error, groupId));
    }

    static void audit(
            AlterShareGroupOffsetsRequest request,
            AlterShareGroupOffsetsResponse response,
            ChangeAudit.Attempts attempts) {
        for (var topic : response.responses()) {
            TreeSet<Integer> changed = topic.partitions().stream()
                    .filter(partition -> partition.errorCode() == ErrorCode.NONE.code())
                    .map(AlterShareGroupOffsetsResponsePartition::partitionIndex)
                    .collect(Collectors.toCollection(TreeSet::new));
            if (!changed.isEmpty()) {
                attempts.add(
                        response.errorCode(),
                        () -> "reset offsets of " + topic.topicName() + " " + changed + " in share group "
                                + request.groupId());
            }
        }
    }
}
