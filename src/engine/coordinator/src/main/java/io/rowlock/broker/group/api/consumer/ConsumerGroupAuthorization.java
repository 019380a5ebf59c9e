package io.rowlock.broker.group.api.consumer;

import static io.rowlock.broker.api.AuthorizationRules.whole;

import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.group.api.EpochGroupRules;
import io.rowlock.protocol.message.ConsumerGroupDescribeRequest;
import io.rowlock.protocol.message.ConsumerGroupDescribeResponse;
import io.rowlock.protocol.message.ConsumerGroupDescribeResponse.DescribedGroup;
import io.rowlock.protocol.message.ConsumerGroupHeartbeatRequest;
import io.rowlock.protocol.message.ConsumerGroupHeartbeatResponse;
import java.util.stream.Stream;

/** Authorizes the APIs of consumer groups (KIP-848). A pattern matches only the topics that the member may describe. */
public final class ConsumerGroupAuthorization {

    private ConsumerGroupAuthorization() {}

    public static AuthorizationRule<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> heartbeat() {
        return whole(
                (access, request) ->
                        EpochGroupRules.checkHeartbeat(access, request.groupId(), request.subscribedTopicNames()),
                (request, error) -> new ConsumerGroupHeartbeatResponse()
                        .setErrorCode(error.code())
                        .setErrorMessage(error.defaultMessage()));
    }

    public static AuthorizationRule<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse> describe() {
        return EpochGroupRules.describe(
                ConsumerGroupDescribeRequest::groupIds,
                ConsumerGroupDescribeRequest::setGroupIds,
                ConsumerGroupDescribeResponse::groups,
                ConsumerGroupDescribeResponse::setGroups,
                new EpochGroupRules.Description<>(
                        DescribedGroup::groupId,
                        ConsumerGroupAuthorization::topics,
                        DescribedGroup::authorizedOperations,
                        DescribedGroup::setAuthorizedOperations,
                        (groupId, code, message) -> new DescribedGroup()
                                .setGroupId(groupId)
                                .setErrorCode(code)
                                .setErrorMessage(message)));
    }

    private static Stream<String> topics(DescribedGroup group) {
        return group.members().stream()
                .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                .flatMap(assignment -> assignment.topicPartitions().stream())
                .map(ConsumerGroupDescribeResponse.TopicPartitions::topicName);
    }
}
