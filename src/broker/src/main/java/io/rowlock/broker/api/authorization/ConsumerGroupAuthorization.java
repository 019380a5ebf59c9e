package io.rowlock.broker.api.authorization;

import static io.rowlock.broker.api.authorization.Rules.both;
import static io.rowlock.broker.api.authorization.Rules.checkGroup;
import static io.rowlock.broker.api.authorization.Rules.map;
import static io.rowlock.broker.api.authorization.Rules.perItem;
import static io.rowlock.broker.api.authorization.Rules.redacting;
import static io.rowlock.broker.api.authorization.Rules.whole;

import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.metadata.AuthorizedOperations;
import io.rowlock.broker.security.acl.Access;
import io.rowlock.broker.security.acl.AclOperation;
import io.rowlock.broker.security.acl.ResourceType;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ConsumerGroupDescribeRequest;
import io.rowlock.protocol.message.ConsumerGroupDescribeResponse;
import io.rowlock.protocol.message.ConsumerGroupDescribeResponse.DescribedGroup;
import io.rowlock.protocol.message.ConsumerGroupHeartbeatRequest;
import io.rowlock.protocol.message.ConsumerGroupHeartbeatResponse;
import java.util.List;
import java.util.stream.Stream;

/** Authorizes the APIs of consumer groups (KIP-848). A pattern matches only the topics that the member may describe. */
public final class ConsumerGroupAuthorization {

    private ConsumerGroupAuthorization() {}

    public static AuthorizationRule<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> heartbeat() {
        return whole(
                ConsumerGroupAuthorization::checkHeartbeat,
                (request, error) -> new ConsumerGroupHeartbeatResponse()
                        .setErrorCode(error.code())
                        .setErrorMessage(error.defaultMessage()));
    }

    private static ErrorCode checkHeartbeat(Access access, ConsumerGroupHeartbeatRequest request) {
        ErrorCode error = checkGroup(access, AclOperation.READ, request.groupId());
        List<String> topics = request.subscribedTopicNames();
        return error != ErrorCode.NONE
                        || topics == null
                        || topics.stream()
                                .allMatch(topic -> access.authorize(AclOperation.DESCRIBE, ResourceType.TOPIC, topic))
                ? error
                : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    }

    /** A client may describe a group only if it may describe all topics of the group's assignments. */
    public static AuthorizationRule<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse> describe() {
        AuthorizationRule<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse> groups = perItem(
                ConsumerGroupDescribeRequest::groupIds,
                ConsumerGroupDescribeRequest::setGroupIds,
                ConsumerGroupDescribeResponse::groups,
                ConsumerGroupDescribeResponse::setGroups,
                (access, groupId) -> checkGroup(access, AclOperation.DESCRIBE, groupId),
                (groupId, error) -> new DescribedGroup().setGroupId(groupId).setErrorCode(error.code()));
        return both(
                groups,
                redacting((access, response) ->
                        response.setGroups(map(response.groups(), group -> redact(access, group)))));
    }

    private static DescribedGroup redact(Access access, DescribedGroup group) {
        boolean permitted = group.members().stream()
                .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                .flatMap(assignment -> assignment.topicPartitions().stream())
                .allMatch(topic -> access.permits(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.topicName()));
        if (!permitted) {
            return new DescribedGroup()
                    .setGroupId(group.groupId())
                    .setErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                    .setErrorMessage("The group has topics that the client is not authorized to describe.");
        }
        return group.authorizedOperations() == AuthorizedOperations.OMITTED
                ? group
                : group.setAuthorizedOperations(access.authorizedOperations(ResourceType.GROUP, group.groupId()));
    }
}
