package io.rowlock.broker.group.api.streams;

import static io.rowlock.broker.api.AuthorizationRules.map;
import static io.rowlock.broker.api.AuthorizationRules.whole;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.group.api.EpochGroupRules;
import io.rowlock.broker.group.streams.StreamsHeartbeat;
import io.rowlock.broker.group.streams.StreamsTopology;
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
        var topology = request.topology();
        return EpochGroupRules.checkHeartbeat(
                access, request.groupId(), topology == null ? null : StreamsTopology.topicsOf(topology));
    }

    public static AuthorizationRule<StreamsGroupDescribeRequest, StreamsGroupDescribeResponse> describe() {
        return EpochGroupRules.describe(
                StreamsGroupDescribeRequest::groupIds,
                StreamsGroupDescribeRequest::setGroupIds,
                StreamsGroupDescribeResponse::groups,
                StreamsGroupDescribeResponse::setGroups,
                new EpochGroupRules.Description<>(
                        DescribedGroup::groupId,
                        StreamsGroupAuthorization::topics,
                        DescribedGroup::authorizedOperations,
                        DescribedGroup::setAuthorizedOperations,
                        (groupId, code, message) -> new DescribedGroup()
                                .setGroupId(groupId)
                                .setErrorCode(code)
                                .setErrorMessage(message)));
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
