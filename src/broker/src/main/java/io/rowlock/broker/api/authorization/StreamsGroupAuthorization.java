package io.rowlock.broker.api.authorization;

import static io.rowlock.broker.api.authorization.Rules.both;
import static io.rowlock.broker.api.authorization.Rules.checkGroup;
import static io.rowlock.broker.api.authorization.Rules.map;
import static io.rowlock.broker.api.authorization.Rules.perItem;
import static io.rowlock.broker.api.authorization.Rules.redacting;
import static io.rowlock.broker.api.authorization.Rules.whole;
import static io.rowlock.broker.security.acl.AclOperation.DESCRIBE;
import static io.rowlock.broker.security.acl.AclOperation.READ;

import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.metadata.AuthorizedOperations;
import io.rowlock.broker.group.streams.StreamsHeartbeat;
import io.rowlock.broker.group.streams.StreamsTopology;
import io.rowlock.broker.security.acl.Access;
import io.rowlock.broker.security.acl.ResourceType;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.StreamsGroupDescribeRequest;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.rowlock.protocol.message.StreamsGroupDescribeResponse.TopicInfo;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest;
import io.rowlock.protocol.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Authorizes the APIs of streams groups. Both need the right to describe every topic of the topology. */
public final class StreamsGroupAuthorization {

    private StreamsGroupAuthorization() {}

    public static AuthorizationRule<StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse> heartbeat() {
        return whole(
                StreamsGroupAuthorization::checkHeartbeat,
                (request, error) -> StreamsHeartbeat.Result.failure(error).response());
    }

    private static ErrorCode checkHeartbeat(Access access, StreamsGroupHeartbeatRequest request) {
        ErrorCode error = checkGroup(access, READ, request.groupId());
        var topology = request.topology();
        if (error != ErrorCode.NONE || topology == null) {
            return error;
        }
        return StreamsTopology.topicsOf(topology).stream()
                        .allMatch(topic -> access.authorize(DESCRIBE, ResourceType.TOPIC, topic))
                ? ErrorCode.NONE
                : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    }

    public static AuthorizationRule<StreamsGroupDescribeRequest, StreamsGroupDescribeResponse> describe() {
        AuthorizationRule<StreamsGroupDescribeRequest, StreamsGroupDescribeResponse> groups = perItem(
                StreamsGroupDescribeRequest::groupIds,
                StreamsGroupDescribeRequest::setGroupIds,
                StreamsGroupDescribeResponse::groups,
                StreamsGroupDescribeResponse::setGroups,
                (access, groupId) -> checkGroup(access, DESCRIBE, groupId),
                (groupId, error) -> new DescribedGroup().setGroupId(groupId).setErrorCode(error.code()));
        return both(
                groups,
                redacting((access, response) ->
                        response.setGroups(map(response.groups(), group -> redact(access, group)))));
    }

    private static DescribedGroup redact(Access access, DescribedGroup group) {
        if (!topics(group).allMatch(topic -> access.permits(DESCRIBE, ResourceType.TOPIC, topic))) {
            return new DescribedGroup()
                    .setGroupId(group.groupId())
                    .setErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                    .setErrorMessage("The group's topology has topics that the client may not describe.");
        }
        return group.authorizedOperations() == AuthorizedOperations.OMITTED
                ? group
                : group.setAuthorizedOperations(access.authorizedOperations(ResourceType.GROUP, group.groupId()));
    }

    private static Stream<String> topics(DescribedGroup group) {
        var topology = group.topology();
        if (topology == null) {
            return Stream.empty();
        }
        return Objects.requireNonNull(topology.subtopologies()).stream()
                .flatMap(subtopology -> Stream.of(
                        subtopology.sourceTopics(),
                        subtopology.repartitionSinkTopics(),
                        map(subtopology.repartitionSourceTopics(), TopicInfo::name),
                        map(subtopology.stateChangelogTopics(), TopicInfo::name)))
                .flatMap(List::stream);
    }
}
