package io.rowlock.broker.share.api.group;

import static io.rowlock.broker.api.AuthorizationRules.both;
import static io.rowlock.broker.api.AuthorizationRules.checkGroup;
import static io.rowlock.broker.api.AuthorizationRules.checkTopic;
import static io.rowlock.broker.api.AuthorizationRules.map;
import static io.rowlock.broker.api.AuthorizationRules.perItem;
import static io.rowlock.broker.api.AuthorizationRules.redacting;
import static io.rowlock.broker.api.AuthorizationRules.whole;
import static io.rowlock.protocol.acl.AclOperation.DELETE;
import static io.rowlock.protocol.acl.AclOperation.DESCRIBE;
import static io.rowlock.protocol.acl.AclOperation.READ;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.group.api.EpochGroupRules;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.AlterShareGroupOffsetsRequest;
import io.rowlock.protocol.message.AlterShareGroupOffsetsResponse;
import io.rowlock.protocol.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponsePartition;
import io.rowlock.protocol.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponseTopic;
import io.rowlock.protocol.message.DeleteShareGroupOffsetsRequest;
import io.rowlock.protocol.message.DeleteShareGroupOffsetsResponse;
import io.rowlock.protocol.message.DeleteShareGroupOffsetsResponse.DeleteShareGroupOffsetsResponseTopic;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsRequest;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestTopic;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsResponse;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.rowlock.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic;
import io.rowlock.protocol.message.ShareGroupDescribeRequest;
import io.rowlock.protocol.message.ShareGroupDescribeResponse;
import io.rowlock.protocol.message.ShareGroupDescribeResponse.DescribedGroup;
import io.rowlock.protocol.message.ShareGroupHeartbeatRequest;
import io.rowlock.protocol.message.ShareGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Authorizes the APIs that a share group's coordinator serves. */
public final class ShareGroupAuthorization {

    private ShareGroupAuthorization() {}

    public static AuthorizationRule<ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse> heartbeat() {
        return whole(
                (access, request) ->
                        EpochGroupRules.checkHeartbeat(access, request.groupId(), request.subscribedTopicNames()),
                (request, error) -> new ShareGroupHeartbeatResponse()
                        .setErrorCode(error.code())
                        .setErrorMessage(error.defaultMessage()));
    }

    public static AuthorizationRule<ShareGroupDescribeRequest, ShareGroupDescribeResponse> describe() {
        return EpochGroupRules.describe(
                ShareGroupDescribeRequest::groupIds,
                ShareGroupDescribeRequest::setGroupIds,
                ShareGroupDescribeResponse::groups,
                ShareGroupDescribeResponse::setGroups,
                new EpochGroupRules.Description<>(
                        DescribedGroup::groupId,
                        ShareGroupAuthorization::topics,
                        DescribedGroup::authorizedOperations,
                        DescribedGroup::setAuthorizedOperations,
                        (groupId, code, message) -> new DescribedGroup()
                                .setGroupId(groupId)
                                .setErrorCode(code)
                                .setErrorMessage(message)));
    }

    private static Stream<String> topics(DescribedGroup group) {
        return group.members().stream()
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .map(ShareGroupDescribeResponse.TopicPartitions::topicName);
    }

    /** A named topic that the client may not describe gets an error. A request for all topics omits it. */
    public static AuthorizationRule<DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponse>
            describeOffsets() {
        AuthorizationRule<DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponse> groups = perItem(
                DescribeShareGroupOffsetsRequest::groups,
                DescribeShareGroupOffsetsRequest::setGroups,
                DescribeShareGroupOffsetsResponse::groups,
                DescribeShareGroupOffsetsResponse::setGroups,
                (access, group) -> checkGroup(access, DESCRIBE, group.groupId()),
                (group, error) -> new DescribeShareGroupOffsetsResponseGroup()
                        .setGroupId(group.groupId())
                        .setErrorCode(error.code()));
        return both(groups, (context, request, reply, handler) -> {
            Map<String, List<DescribeShareGroupOffsetsResponseTopic>> denied = new HashMap<>();
            for (var group : request.groups()) {
                List<DescribeShareGroupOffsetsResponseTopic> failures = new ArrayList<>();
                for (var topic :
                        group.topics() == null ? List.<DescribeShareGroupOffsetsRequestTopic>of() : group.topics()) {
                    if (checkTopic(context.access(), DESCRIBE, topic.topicName()) != ErrorCode.NONE) {
                        failures.add(denied(topic));
                    }
                }
                denied.putIfAbsent(group.groupId(), failures);
            }
            AuthorizationRule<DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponse> topics =
                    redacting((access, response) -> response.groups().stream()
                            .filter(group -> group.errorCode() == ErrorCode.NONE.code())
                            .forEach(group -> redact(access, group, denied.getOrDefault(group.groupId(), List.of()))));
            topics.apply(context, request, reply, handler);
        });
    }

    private static void redact(
            Access access,
            DescribeShareGroupOffsetsResponseGroup group,
            List<DescribeShareGroupOffsetsResponseTopic> denied) {
        var visible = group.topics().stream()
                .filter(topic -> access.permits(DESCRIBE, ResourceType.TOPIC, topic.topicName()));
        group.setTopics(Stream.concat(visible, denied.stream()).toList());
    }

    private static DescribeShareGroupOffsetsResponseTopic denied(DescribeShareGroupOffsetsRequestTopic topic) {
        ErrorCode error = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        return new DescribeShareGroupOffsetsResponseTopic()
                .setTopicName(topic.topicName())
                .setPartitions(map(
                        topic.partitions(),
                        index -> new DescribeShareGroupOffsetsResponsePartition()
                                .setPartitionIndex(index)
                                .setStartOffset(-1)
                                .setErrorCode(error.code())
                                .setErrorMessage(error.defaultMessage())));
    }

    public static AuthorizationRule<AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse> alterOffsets() {
        return both(
                whole(
                        (access, request) -> checkGroup(access, READ, request.groupId()),
                        (request, error) -> new AlterShareGroupOffsetsResponse()
                                .setErrorCode(error.code())
                                .setErrorMessage(error.defaultMessage())),
                perItem(
                        AlterShareGroupOffsetsRequest::topics,
                        AlterShareGroupOffsetsRequest::setTopics,
                        AlterShareGroupOffsetsResponse::responses,
                        AlterShareGroupOffsetsResponse::setResponses,
                        (access, topic) -> checkTopic(access, READ, topic.topicName()),
                        (topic, error) -> new AlterShareGroupOffsetsResponseTopic()
                                .setTopicName(topic.topicName())
                                .setPartitions(map(
                                        topic.partitions(),
                                        partition -> new AlterShareGroupOffsetsResponsePartition()
                                                .setPartitionIndex(partition.partitionIndex())
                                                .setErrorCode(error.code())
                                                .setErrorMessage(error.defaultMessage())))));
    }

    public static AuthorizationRule<DeleteShareGroupOffsetsRequest, DeleteShareGroupOffsetsResponse> deleteOffsets() {
        return both(
                whole(
                        (access, request) -> checkGroup(access, DELETE, request.groupId()),
                        (request, error) -> new DeleteShareGroupOffsetsResponse()
                                .setErrorCode(error.code())
                                .setErrorMessage(error.defaultMessage())),
                perItem(
                        DeleteShareGroupOffsetsRequest::topics,
                        DeleteShareGroupOffsetsRequest::setTopics,
                        DeleteShareGroupOffsetsResponse::responses,
                        DeleteShareGroupOffsetsResponse::setResponses,
                        (access, topic) -> checkTopic(access, READ, topic.topicName()),
                        (topic, error) -> new DeleteShareGroupOffsetsResponseTopic()
                                .setTopicName(topic.topicName())
                                .setErrorCode(error.code())
                                .setErrorMessage(error.defaultMessage())));
    }
}
