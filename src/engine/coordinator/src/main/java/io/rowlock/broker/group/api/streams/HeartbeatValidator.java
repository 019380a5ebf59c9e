package io.rowlock.broker.group.api.streams;

import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.group.api.GroupRequestStrings;
import io.rowlock.broker.group.epoch.EpochMember;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.broker.group.streams.StreamsHeartbeat;
import io.rowlock.broker.group.streams.StreamsTopology;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest.Topology;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Validates a StreamsGroupHeartbeat request, as far as that is possible without the group. */
final class HeartbeatValidator {

    private HeartbeatValidator() {}

    /** @throws GroupException INVALID_REQUEST, INVALID_GROUP_ID or STREAMS_INVALID_TOPOLOGY */
    static StreamsHeartbeat validate(RequestContext context, StreamsGroupHeartbeatRequest request) {
        checkIds(request);
        checkEpoch(request);
        ErrorCode error = GroupRequestStrings.check(request.groupId(), request.instanceId());
        if (error != ErrorCode.NONE) {
            throw new GroupException(error, "GroupId or InstanceId is too long.");
        }
        Topology topology = request.topology();
        if (topology != null) {
            StreamsTopology.topicsOf(topology).forEach(HeartbeatValidator::checkTopic);
        }
        return new StreamsHeartbeat(
                request,
                context.apiVersion(),
                topology == null ? null : StreamsTopology.of(topology),
                GroupRequestStrings.clientId(context),
                GroupRequestStrings.clientHost(context));
    }

    private static void checkIds(StreamsGroupHeartbeatRequest request) {
        String instanceId = request.instanceId();
        String rackId = request.rackId();
        require(!request.memberId().isBlank(), "MemberId must not be empty.");
        require(!request.groupId().isBlank(), "GroupId must not be empty.");
        require(instanceId == null || !instanceId.isBlank(), "InstanceId must not be empty. Send null instead.");
        require(rackId == null || !rackId.isBlank(), "RackId must not be empty. Send null instead.");
    }

    private static void checkEpoch(StreamsGroupHeartbeatRequest request) {
        int epoch = request.memberEpoch();
        require(epoch >= EpochMember.STATIC_LEAVE_EPOCH, "MemberEpoch must be at least -2.");
        require(
                epoch != EpochMember.STATIC_LEAVE_EPOCH || request.instanceId() != null,
                "MemberEpoch -2 needs an InstanceId.");
        require(
                (request.activeTasks() == null) == (request.standbyTasks() == null)
                        && (request.activeTasks() == null) == (request.warmupTasks() == null),
                "Send all of ActiveTasks, StandbyTasks and WarmupTasks, or none.");
        require(
                (epoch == EpochMember.JOIN_EPOCH) == (request.topology() != null),
                "A member must send its Topology when it joins, and only then.");
        if (epoch == EpochMember.JOIN_EPOCH) {
            require(request.rebalanceTimeoutMs() >= 0, "A member that joins must send RebalanceTimeoutMs.");
            require(
                    isEmpty(request.activeTasks()) && isEmpty(request.standbyTasks()) && isEmpty(request.warmupTasks()),
                    "A member that joins must send empty lists of tasks.");
        }
    }

    private static boolean isEmpty(@Nullable List<?> tasks) {
        return tasks != null && tasks.isEmpty();
    }

    private static void checkTopic(String name) {
        String problem = TopicNames.isInternal(name)
                ? "A topology must not use Kafka's internal topic " + name + "."
                : TopicNames.problem(name);
        if (problem != null) {
            throw new GroupException(ErrorCode.STREAMS_INVALID_TOPOLOGY, problem);
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new GroupException(ErrorCode.INVALID_REQUEST, message);
        }
    }
}
