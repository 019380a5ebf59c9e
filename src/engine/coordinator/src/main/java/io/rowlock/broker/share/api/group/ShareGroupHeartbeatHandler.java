package io.rowlock.broker.share.api.group;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.coordinator.store.group.AssignedPartition;
import io.rowlock.broker.coordinator.store.group.MemberSubscription;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.api.ConnectedMembers;
import io.rowlock.broker.group.api.GroupRequestStrings;
import io.rowlock.broker.group.epoch.EpochMember;
import io.rowlock.broker.group.model.GroupEvent;
import io.rowlock.broker.group.share.ShareGroup;
import io.rowlock.broker.group.share.ShareHeartbeat;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ShareGroupHeartbeatRequest;
import io.rowlock.protocol.message.ShareGroupHeartbeatResponse;
import io.rowlock.protocol.message.ShareGroupHeartbeatResponse.Assignment;
import io.rowlock.protocol.message.ShareGroupHeartbeatResponse.TopicPartitions;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** ShareGroupHeartbeat, version 1: a member joins, renews its session and receives its assignment, or leaves. */
final class ShareGroupHeartbeatHandler implements ApiHandler<ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse> {

    /** Kafka's limit, which fits a UUID. */
    private static final int MAX_MEMBER_ID_LENGTH = 36;

    private final GroupCoordinator coordinator;

    ShareGroupHeartbeatHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public void handle(
            RequestContext context, ShareGroupHeartbeatRequest request, Consumer<ShareGroupHeartbeatResponse> reply) {
        String groupId = request.groupId();
        ErrorCode rejection = GroupRequestStrings.check(groupId);
        String problem = problem(request);
        if (problem != null) {
            reply.accept(failure(ErrorCode.INVALID_REQUEST, problem));
            return;
        }
        if (rejection != ErrorCode.NONE) {
            reply.accept(failure(rejection, ShareGroupApis.message(rejection, groupId)));
            return;
        }
        ConnectedMembers.add(context, coordinator, request.groupId(), request.memberId());
        List<String> topics = request.subscribedTopicNames();
        ShareHeartbeat heartbeat = new ShareHeartbeat(
                request.memberId(),
                request.memberEpoch(),
                request.rackId(),
                topics == null ? null : MemberSubscription.of(topics),
                GroupRequestStrings.clientId(context),
                GroupRequestStrings.clientHost(context));
        coordinator.onGroup(
                groupId,
                ShareGroup.resolver(groupId, request.memberEpoch() == EpochMember.JOIN_EPOCH)
                        .rejoinIfLost(request.memberEpoch()),
                context,
                GroupEvent.growingIf(
                        request.memberEpoch() >= EpochMember.JOIN_EPOCH
                                && (request.subscribedTopicNames() != null || request.rackId() != null),
                        (group, now) -> group.heartbeat(
                                heartbeat, now, result -> reply.accept(response(heartbeat.memberId(), result)))),
                error -> reply.accept(failure(error.error(), error.getMessage())));
    }

    private static @Nullable String problem(ShareGroupHeartbeatRequest request) {
        String rackId = request.rackId();
        List<String> topics = request.subscribedTopicNames();
        if (request.memberId().isBlank() || request.memberId().length() > MAX_MEMBER_ID_LENGTH) {
            return "MemberId must have 1 to " + MAX_MEMBER_ID_LENGTH + " characters.";
        } else if (request.groupId().isBlank()) {
            return "GroupId must not be empty.";
        } else if (rackId != null && rackId.isBlank()) {
            return "RackId must not be empty. Send null instead.";
        } else if (request.memberEpoch() < EpochMember.LEAVE_EPOCH) {
            return "MemberEpoch " + request.memberEpoch() + " is invalid.";
        } else if (request.memberEpoch() == EpochMember.JOIN_EPOCH && (topics == null || topics.isEmpty())) {
            return "A member that joins must send SubscribedTopicNames.";
        }
        return null;
    }

    private static ShareGroupHeartbeatResponse response(String memberId, ShareHeartbeat.Result result) {
        if (result.error() != ErrorCode.NONE) {
            return failure(result.error(), result.error().defaultMessage());
        }
        Collection<AssignedPartition> assigned = result.assignment();
        return new ShareGroupHeartbeatResponse()
                .setMemberId(memberId)
                .setMemberEpoch(result.memberEpoch())
                .setHeartbeatIntervalMs(result.intervalMs())
                .setAssignment(assigned == null ? null : assignment(assigned));
    }

    private static Assignment assignment(Collection<AssignedPartition> assigned) {
        return new Assignment()
                .setTopicPartitions(AssignedPartition.byTopic(assigned).stream()
                        .map(ofTopic -> new TopicPartitions()
                                .setTopicId(ofTopic.get(0).topicId())
                                .setPartitions(AssignedPartition.indexes(ofTopic)))
                        .toList());
    }

    private static ShareGroupHeartbeatResponse failure(ErrorCode error, @Nullable String message) {
        return new ShareGroupHeartbeatResponse().setErrorCode(error.code()).setErrorMessage(message);
    }
}
