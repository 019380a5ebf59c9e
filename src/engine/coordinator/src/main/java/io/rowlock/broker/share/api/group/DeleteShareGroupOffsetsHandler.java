package io.rowlock.broker.share.api.group;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.group.ShareOffsets;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeleteShareGroupOffsetsRequest;
import io.rowlock.protocol.message.DeleteShareGroupOffsetsRequest.DeleteShareGroupOffsetsRequestTopic;
import io.rowlock.protocol.message.DeleteShareGroupOffsetsResponse;
import io.rowlock.protocol.message.DeleteShareGroupOffsetsResponse.DeleteShareGroupOffsetsResponseTopic;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** DeleteShareGroupOffsets, version 0: deletes the state of whole topics in a group without members. */
record DeleteShareGroupOffsetsHandler(ShareOffsets offsets, Supplier<MetadataImage> image)
        implements ApiHandler<DeleteShareGroupOffsetsRequest, DeleteShareGroupOffsetsResponse> {

    @Override
    public void handle(
            RequestContext context,
            DeleteShareGroupOffsetsRequest request,
            Consumer<DeleteShareGroupOffsetsResponse> reply) {
        MetadataImage now = image.get();
        String groupId = request.groupId();
        if (!ShareGroupApis.admitChange(groupId, request.topics(), error -> reply.accept(response(groupId, error)))) {
            return;
        }
        List<String> names = request.topics().stream()
                .map(DeleteShareGroupOffsetsRequestTopic::topicName)
                .distinct()
                .toList();
        Set<UUID> topicIds = names.stream()
                .map(now::topic)
                .filter(Objects::nonNull)
                .map(TopicInfo::id)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        offsets.delete(groupId, topicIds, context, deleted -> {
            if (deleted.error() != ErrorCode.NONE) {
                reply.accept(response(groupId, deleted.error()));
                return;
            }
            Set<UUID> hadState = deleted.partitions().stream()
                    .map(stored -> stored.key().topicId())
                    .collect(Collectors.toSet());
            reply.accept(new DeleteShareGroupOffsetsResponse()
                    .setResponses(names.stream()
                            .map(name -> result(name, now.topic(name), hadState))
                            .toList()));
        });
    }

    private static DeleteShareGroupOffsetsResponseTopic result(
            String name, @Nullable TopicInfo topic, Set<UUID> hadState) {
        var result = new DeleteShareGroupOffsetsResponseTopic().setTopicName(name);
        if (topic != null && hadState.contains(topic.id())) {
            return result.setTopicId(topic.id());
        }
        ErrorCode error = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        return result.setErrorCode(error.code())
                .setErrorMessage(topic == null ? error.defaultMessage() : "There is no offset information to delete.");
    }

    private static DeleteShareGroupOffsetsResponse response(String groupId, ErrorCode error) {
        return new DeleteShareGroupOffsetsResponse()
                .setErrorCode(error.code())
                .setErrorMessage(ShareGroupApis.message(error, groupId));
    }

    static void audit(
            DeleteShareGroupOffsetsRequest request,
            DeleteShareGroupOffsetsResponse response,
            ChangeAudit.Attempts attempts) {
        for (var topic : response.responses()) {
            attempts.add(
                    topic.errorCode(),
                    () -> "delete offsets of " + topic.topicName() + " in share group " + request.groupId());
        }
    }
}
