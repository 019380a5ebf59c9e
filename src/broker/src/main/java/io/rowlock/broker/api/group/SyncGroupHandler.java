package io.rowlock.broker.api.group;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.classic.MemberClaim;
import io.rowlock.broker.group.classic.SyncCommand;
import io.rowlock.broker.group.classic.SyncResult;
import io.rowlock.broker.group.store.Bytes;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.SyncGroupRequest;
import io.rowlock.protocol.message.SyncGroupRequest.SyncGroupRequestAssignment;
import io.rowlock.protocol.message.SyncGroupResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** SyncGroup, versions 0 to 5. Answered when the leader has assigned. */
public final class SyncGroupHandler implements ApiHandler<SyncGroupRequest, SyncGroupResponse> {

    /** Since then members must say which protocol they use (KIP-559). */
    private static final short PROTOCOL_VERSION = 5;

    private final GroupCoordinator coordinator;

    public SyncGroupHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public void handle(RequestContext context, SyncGroupRequest request, Consumer<SyncGroupResponse> reply) {
        Consumer<SyncResult> answer = decided -> reply.accept(response(decided));
        Consumer<ErrorCode> refused = error -> answer.accept(SyncResult.failure(error));
        ErrorCode error = check(context.apiVersion(), request);
        if (error != ErrorCode.NONE) {
            refused.accept(error);
            return;
        }
        SyncCommand command = command(request);
        coordinator.onGroup(
                request.groupId(),
                false,
                context,
                (group, now) -> group.sync(command, now, answer),
                refusal -> refused.accept(clientError(refusal)));
    }

    private static ErrorCode clientError(ErrorCode refusal) {
        return switch (refusal) {
            case GROUP_ID_NOT_FOUND -> ErrorCode.UNKNOWN_MEMBER_ID;
            // Java clients do not expect this one here and end; as with Apache Kafka they join again instead.
            case COORDINATOR_LOAD_IN_PROGRESS -> ErrorCode.REBALANCE_IN_PROGRESS;
            default -> refusal;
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

    private static SyncGroupResponse response(SyncResult answer) {
        return new SyncGroupResponse()
                .setErrorCode(answer.error().code())
                .setProtocolType(answer.protocolType())
                .setProtocolName(answer.protocol())
                .setAssignment(answer.assignment().array());
    }
}
