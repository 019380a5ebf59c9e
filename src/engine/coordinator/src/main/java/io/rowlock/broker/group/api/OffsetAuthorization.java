package io.rowlock.broker.group.api;

import static io.rowlock.broker.api.AuthorizationRules.both;
import static io.rowlock.broker.api.AuthorizationRules.checkGroup;
import static io.rowlock.broker.api.AuthorizationRules.checkTopic;
import static io.rowlock.broker.api.AuthorizationRules.map;
import static io.rowlock.broker.api.AuthorizationRules.perItem;
import static io.rowlock.broker.api.AuthorizationRules.redacting;
import static io.rowlock.broker.api.AuthorizationRules.topicName;
import static io.rowlock.broker.api.AuthorizationRules.whole;
import static io.rowlock.broker.api.AuthorizationRules.withTopicIds;
import static io.rowlock.protocol.acl.AclOperation.DELETE;
import static io.rowlock.protocol.acl.AclOperation.DESCRIBE;
import static io.rowlock.protocol.acl.AclOperation.READ;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.OffsetCommitRequest;
import io.rowlock.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.rowlock.protocol.message.OffsetCommitResponse;
import io.rowlock.protocol.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.rowlock.protocol.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import io.rowlock.protocol.message.OffsetDeleteRequest;
import io.rowlock.protocol.message.OffsetDeleteResponse;
import io.rowlock.protocol.message.OffsetDeleteResponse.OffsetDeleteResponsePartition;
import io.rowlock.protocol.message.OffsetDeleteResponse.OffsetDeleteResponseTopic;
import io.rowlock.protocol.message.OffsetFetchRequest;
import io.rowlock.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.rowlock.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopic;
import io.rowlock.protocol.message.OffsetFetchResponse;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartition;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponseTopic;
import io.rowlock.protocol.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Authorizes the APIs of committed offsets, which need rights on both the group and the topics. */
public final class OffsetAuthorization {

    private static final int FETCH_GROUP_ERROR_VERSION = 2;
    private static final int BATCHED_FETCH_VERSION = 8;

    private static final int TOPIC_ID_VERSION = 10;

    private OffsetAuthorization() {}

    public static AuthorizationRule<OffsetCommitRequest, OffsetCommitResponse> offsetCommit(
            Supplier<MetadataImage> image) {
        AuthorizationRule<OffsetCommitRequest, OffsetCommitResponse> group = whole(
                (access, request) -> checkGroup(access, READ, request.groupId()),
                (request, error) ->
                        new OffsetCommitResponse().setTopics(map(request.topics(), topic -> failed(topic, error))));
        AuthorizationRule<OffsetCommitRequest, OffsetCommitResponse> topics = withTopicIds(
                TOPIC_ID_VERSION,
                byId -> perItem(
                        OffsetCommitRequest::topics,
                        OffsetCommitRequest::setTopics,
                        OffsetCommitResponse::topics,
                        OffsetCommitResponse::setTopics,
                        (access, topic) -> byId
                                ? checkTopic(access, READ, image.get(), topic.topicId())
                                : checkTopic(access, READ, topic.name()),
                        OffsetAuthorization::failed));
        return both(group, topics);
    }

    private static OffsetCommitResponseTopic failed(OffsetCommitRequestTopic topic, ErrorCode error) {
        return new OffsetCommitResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(map(
                        topic.partitions(),
                        partition -> new OffsetCommitResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.code())));
    }

    public static AuthorizationRule<OffsetDeleteRequest, OffsetDeleteResponse> offsetDelete() {
        AuthorizationRule<OffsetDeleteRequest, OffsetDeleteResponse> group = whole(
                (access, request) -> checkGroup(access, DELETE, request.groupId()),
                (request, error) -> new OffsetDeleteResponse().setErrorCode(error.code()));
        AuthorizationRule<OffsetDeleteRequest, OffsetDeleteResponse> topics = perItem(
                OffsetDeleteRequest::topics,
                OffsetDeleteRequest::setTopics,
                OffsetDeleteResponse::topics,
                OffsetDeleteResponse::setTopics,
                (access, topic) -> checkTopic(access, READ, topic.name()),
                (topic, error) -> new OffsetDeleteResponseTopic()
                        .setName(topic.name())
                        .setPartitions(map(
                                topic.partitions(),
                                partition -> new OffsetDeleteResponsePartition()
                                        .setPartitionIndex(partition.partitionIndex())
                                        .setErrorCode(error.code()))));
        AuthorizationRule<OffsetDeleteRequest, OffsetDeleteResponse> noTopicsAfterGroupError = redacting(
                (access, response) -> response.setTopics(response.errorCode() == 0 ? response.topics() : List.of()));
        return both(group, both(noTopicsAfterGroupError, topics));
    }

    /** Checks topics in the response. A topic that the client may not describe fails if it was requested, and is omitted otherwise. */
    public static AuthorizationRule<OffsetFetchRequest, OffsetFetchResponse> offsetFetch(
            Supplier<MetadataImage> image) {
        return (context, request, reply, handler) -> (context.apiVersion() < BATCHED_FETCH_VERSION
                        ? oneGroup(context.apiVersion(), request.topics() == null)
                        : manyGroups(image, request, context.apiVersion() >= TOPIC_ID_VERSION))
                .apply(context, request, reply, handler);
    }

    private static AuthorizationRule<OffsetFetchRequest, OffsetFetchResponse> oneGroup(int version, boolean allTopics) {
        AuthorizationRule<OffsetFetchRequest, OffsetFetchResponse> group = whole(
                (access, request) -> checkGroup(access, DESCRIBE, request.groupId()),
                (request, error) -> version >= FETCH_GROUP_ERROR_VERSION
                        ? new OffsetFetchResponse().setErrorCode(error.code())
                        : new OffsetFetchResponse()
                                .setTopics(map(
                                        Objects.requireNonNullElse(
                                                request.topics(), List.<OffsetFetchRequestTopic>of()),
                                        topic -> failed(topic.name(), topic.partitionIndexes(), error))));
        return both(
                group,
                redacting((access, response) -> response.setTopics(response.topics().stream()
                        .filter(topic -> !allTopics || access.permits(DESCRIBE, ResourceType.TOPIC, topic.name()))
                        .map(topic -> redact(access, topic))
                        .toList())));
    }

    private static OffsetFetchResponseTopic redact(Access access, OffsetFetchResponseTopic topic) {
        ErrorCode error = checkTopic(access, DESCRIBE, topic.name());
        return error == ErrorCode.NONE
                ? topic
                : failed(topic.name(), map(topic.partitions(), OffsetFetchResponsePartition::partitionIndex), error);
    }

    private static OffsetFetchResponseTopic failed(String topic, List<Integer> partitions, ErrorCode error) {
        return new OffsetFetchResponseTopic()
                .setName(topic)
                .setPartitions(map(
                        partitions,
                        index -> new OffsetFetchResponsePartition()
                                .setPartitionIndex(index)
                                .setCommittedOffset(-1)
                                .setErrorCode(error.code())));
    }

    private static AuthorizationRule<OffsetFetchRequest, OffsetFetchResponse> manyGroups(
            Supplier<MetadataImage> image, OffsetFetchRequest request, boolean byId) {
        Set<String> withAllTopics = request.groups().stream()
                .filter(group -> group.topics() == null)
                .map(OffsetFetchRequestGroup::groupId)
                .collect(Collectors.toSet());
        AuthorizationRule<OffsetFetchRequest, OffsetFetchResponse> groups = perItem(
                OffsetFetchRequest::groups,
                OffsetFetchRequest::setGroups,
                OffsetFetchResponse::groups,
                OffsetFetchResponse::setGroups,
                (access, group) -> checkGroup(access, DESCRIBE, group.groupId()),
                (group, error) -> new OffsetFetchResponseGroup()
                        .setGroupId(group.groupId())
                        .setErrorCode(error.code()));
        return both(groups, redacting((access, response) -> {
            MetadataImage now = image.get();
            for (OffsetFetchResponseGroup group : response.groups()) {
                boolean allTopics = withAllTopics.contains(group.groupId());
                group.setTopics(group.topics().stream()
                        .filter(topic ->
                                !allTopics || isVisible(access, byId ? topicName(now, topic.topicId()) : topic.name()))
                        .map(topic -> redact(
                                topic,
                                byId
                                        ? checkTopic(access, DESCRIBE, now, topic.topicId())
                                        : checkTopic(access, DESCRIBE, topic.name())))
                        .toList());
            }
        }));
    }

    private static boolean isVisible(Access access, @Nullable String name) {
        return name != null && access.permits(DESCRIBE, ResourceType.TOPIC, name);
    }

    private static OffsetFetchResponseTopics redact(OffsetFetchResponseTopics topic, ErrorCode error) {
        return error == ErrorCode.NONE
                ? topic
                : topic.setPartitions(map(
                        topic.partitions(),
                        partition -> new OffsetFetchResponsePartitions()
                                .setPartitionIndex(partition.partitionIndex())
                                .setCommittedOffset(-1)
                                .setErrorCode(error.code())));
    }
}
