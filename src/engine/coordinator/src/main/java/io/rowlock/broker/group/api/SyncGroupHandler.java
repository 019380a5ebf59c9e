package io.rowlock.broker.group.api;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.coordinator.store.group.Bytes;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.classic.SyncCommand;
import io.rowlock.broker.group.classic.SyncResult;
import io.rowlock.broker.group.model.GroupEvent;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.SyncGroupRequest;
import io.rowlock.protocol.message.SyncGroupRequest.SyncGroupRequestAssignment;
import io.rowlock.protocol.message.SyncGroupResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Handles SyncGroup, versions 0 to 5. Responds when the leader's assignment is persisted. */
public final class SyncGroupHandler implements ApiHandler<SyncGroupRequest, SyncGroupResponse> {

    /** From this version a member must send its protocol type and name (KIP-559). */
    private static final short PROTOCOL_VERSION = 5;

    private final GroupCoordinator coordinator;

    public SyncGroupHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public void handle(RequestContext context, SyncGroupRequest request, Consumer<SyncGroupResponse> reply) {
        Consumer<SyncResult> callback = decided -> reply.accept(response(decided));
        Consumer<ErrorCode> onError = error -> callback.accept(SyncResult.failure(error));
        ErrorCode error = check(context.apiVersion(), request);
        if (error != ErrorCode.NONE) {
            onError.accept(error);
            return;
        }
        ConnectedMembers.add(context, coordinator, request.groupId(), request.memberId());
        SyncCommand command = command(request);
        coordinator.onGroup(
                request.groupId(),
                false,
                context,
                GroupEvent.growingIf(
                        !request.assignments().isEmpty(), (group, now) -> group.sync(command, now, callback)),
                rejection -> onError.accept(clientError(rejection)));
    }

    private static ErrorCode clientError(ErrorCode rejection) {
        return switch (rejection) {
            case GROUP_ID_NOT_FOUND -> ErrorCode.UNKNOWN_MEMBER_ID;
            // Java clients treat this error as fatal here. As with Apache Kafka, they rejoin instead.
            case COORDINATOR_LOAD_IN_PROGRESS -> ErrorCode.REBALANCE_IN_PROGRESS;
            default -> rejection;
        };
    }

    private static ErrorCode check(short version, SyncGroupRequest request) {
        if (version >= PROTOCOL_VERSION && (request.protocolType() == null || request.protocolName() == null)) {
            return ErrorCode.INCONSISTENT_GROUP_PROTOCOL;
        }
        return GroupRequestStrings.check(request.groupId());
    }

    private static SyncCommand command(SyncGroupRequest request) {
        Map<String, Bytes> assignments = new HashMap<>();
        for (SyncGroupRequestAssignment assignment : request.assignments()) {
            assignments.put(assignment.memberId(), Bytes.of(assignment.assignment()));
        }
        return new SyncCommand(
                new MemberClaim(request.memberId(), request.groupInstanceId(), request.generationId()),
                request.protocolType(),
                request.protocolName(),
                assignments);
    }

    private static SyncGroupResponse response(SyncResult callback) {
        return new SyncGroupResponse()
                .setErrorCode(callback.error().code())
                .setProtocolType(callback.protocolType())
                .setProtocolName(callback.protocol())
                .setAssignment(callback.assignment().array());
    }
}
