package io.rowlock.broker.group.api;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.HeartbeatRequest;
import io.rowlock.protocol.message.HeartbeatResponse;
import java.util.function.Consumer;

/** Handles Heartbeat, versions 0 to 4. */
public final class HeartbeatHandler implements ApiHandler<HeartbeatRequest, HeartbeatResponse> {

    private final GroupCoordinator coordinator;

    public HeartbeatHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public void handle(RequestContext context, HeartbeatRequest request, Consumer<HeartbeatResponse> reply) {
        Consumer<ErrorCode> callback = error -> reply.accept(new HeartbeatResponse().setErrorCode(error.code()));
        ErrorCode error = GroupRequestStrings.check(request.groupId());
        if (error != ErrorCode.NONE) {
            callback.accept(error);
            return;
        }
        ConnectedMembers.add(context, coordinator, request.groupId(), request.memberId());
        MemberClaim claim = new MemberClaim(request.memberId(), request.groupInstanceId(), request.generationId());
        coordinator.onGroupImmediately(
                request.groupId(),
                context,
                (group, now) -> group.heartbeat(claim, now, callback),
                rejection -> callback.accept(clientError(rejection)));
    }

    private static ErrorCode clientError(ErrorCode rejection) {
        return switch (rejection) {
            case GROUP_ID_NOT_FOUND -> ErrorCode.UNKNOWN_MEMBER_ID;
            // The session restarts when the group is loaded, so the member need not do anything.
            case COORDINATOR_LOAD_IN_PROGRESS -> ErrorCode.NONE;
            default -> rejection;
        };
    }
}
