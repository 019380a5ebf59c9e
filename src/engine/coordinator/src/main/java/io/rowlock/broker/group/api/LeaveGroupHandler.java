package io.rowlock.broker.group.api;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.classic.LeaveResult;
import io.rowlock.broker.group.classic.LeavingMember;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.LeaveGroupRequest;
import io.rowlock.protocol.message.LeaveGroupResponse;
import io.rowlock.protocol.message.LeaveGroupResponse.MemberResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Handles LeaveGroup, versions 0 to 5. From version 3 a request can name several members (KIP-345). */
public final class LeaveGroupHandler implements ApiHandler<LeaveGroupRequest, LeaveGroupResponse> {

    private static final short BATCH_VERSION = 3;

    private final GroupCoordinator coordinator;

    public LeaveGroupHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public void handle(RequestContext context, LeaveGroupRequest request, Consumer<LeaveGroupResponse> reply) {
        Consumer<LeaveResult> callback = decided -> reply.accept(response(decided, context.apiVersion()));
        ErrorCode error = GroupRequestStrings.check(request.groupId());
        if (error != ErrorCode.NONE) {
            callback.accept(LeaveResult.failure(error));
            return;
        }
        List<LeavingMember> members = members(context.apiVersion(), request);
        coordinator.onGroup(
                request.groupId(),
                false,
                context,
                (group, now) -> group.leave(members, now, callback),
                rejection -> callback.accept(
                        rejection == ErrorCode.GROUP_ID_NOT_FOUND
                                ? unknownMembers(members)
                                : LeaveResult.failure(rejection)));
    }

    private static List<LeavingMember> members(short version, LeaveGroupRequest request) {
        return version < BATCH_VERSION
                ? List.of(new LeavingMember(request.memberId(), null, null))
                : request.members().stream()
                        .map(member -> new LeavingMember(
                                member.memberId(),
                                member.groupInstanceId(),
                                GroupRequestStrings.reason(member.reason())))
                        .toList();
    }

    private static LeaveResult unknownMembers(List<LeavingMember> members) {
        return new LeaveResult(
                ErrorCode.NONE,
                members.stream()
                        .map(member -> new LeaveResult.MemberResult(
                                member.memberId(), member.instanceId(), ErrorCode.UNKNOWN_MEMBER_ID))
                        .toList());
    }

    private static LeaveGroupResponse response(LeaveResult callback, short version) {
        if (version < BATCH_VERSION) {
            ErrorCode error = callback.error() == ErrorCode.NONE
                    ? callback.members().get(0).error()
                    : callback.error();
            return new LeaveGroupResponse().setErrorCode(error.code());
        }
        List<MemberResponse> members = new ArrayList<>(callback.members().size());
        for (LeaveResult.MemberResult left : callback.members()) {
            members.add(new MemberResponse()
                    .setMemberId(left.memberId())
                    .setGroupInstanceId(left.instanceId())
                    .setErrorCode(left.error().code()));
        }
        return new LeaveGroupResponse().setErrorCode(callback.error().code()).setMembers(members);
    }
}
