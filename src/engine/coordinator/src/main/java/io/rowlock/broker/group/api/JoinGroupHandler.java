package io.rowlock.broker.group.api;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.coordinator.store.group.Bytes;
import io.rowlock.broker.coordinator.store.group.JoinProtocol;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.classic.JoinCommand;
import io.rowlock.broker.group.classic.JoinResult;
import io.rowlock.broker.group.model.GroupEvent;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.JoinGroupRequest;
import io.rowlock.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.rowlock.protocol.message.JoinGroupResponse;
import io.rowlock.protocol.message.JoinGroupResponse.JoinGroupResponseMember;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Handles JoinGroup, versions 0 to 9. Responds when the members of the next generation are known. */
public final class JoinGroupHandler implements ApiHandler<JoinGroupRequest, JoinGroupResponse> {

    private static final short KNOWN_MEMBER_ID_VERSION = 4;
    private static final short NULLABLE_PROTOCOL_VERSION = 7;
    private static final short SKIP_ASSIGNMENT_VERSION = 9;

    private final GroupCoordinator coordinator;

    public JoinGroupHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public void handle(RequestContext context, JoinGroupRequest request, Consumer<JoinGroupResponse> reply) {
        Consumer<JoinResult> callback = decided -> reply.accept(response(decided, context.apiVersion()));
        Consumer<ErrorCode> onError = error -> callback.accept(JoinResult.failure(error, request.memberId()));
        ErrorCode error = GroupRequestStrings.check(request.groupId(), request.groupInstanceId());
        if (error != ErrorCode.NONE) {
            onError.accept(error);
            return;
        }
        ConnectedMembers.add(context, coordinator, request.groupId(), request.memberId());
        JoinCommand command = command(context, request);
        coordinator.onGroup(
                request.groupId(),
                request.memberId().isEmpty(),
                context,
                GroupEvent.growing((group, now) -> group.join(command, now, callback)),
                rejection -> onError.accept(
                        rejection == ErrorCode.GROUP_ID_NOT_FOUND ? ErrorCode.UNKNOWN_MEMBER_ID : rejection));
    }

    private static JoinCommand command(RequestContext context, JoinGroupRequest request) {
        short version = context.apiVersion();
        return new JoinCommand(
                request.memberId(),
                request.groupInstanceId(),
                GroupRequestStrings.clientId(context),
                GroupRequestStrings.clientHost(context),
                request.sessionTimeoutMs(),
                rebalanceTimeoutMs(request),
                request.protocolType(),
                protocols(request),
                GroupRequestStrings.reason(request.reason()),
                version >= KNOWN_MEMBER_ID_VERSION,
                version >= SKIP_ASSIGNMENT_VERSION);
    }

    /** Version 0 has no rebalance timeout, and uses the session timeout instead. */
    private static int rebalanceTimeoutMs(JoinGroupRequest request) {
        return request.rebalanceTimeoutMs() < 0 ? request.sessionTimeoutMs() : request.rebalanceTimeoutMs();
    }

    /** Returns the protocols. The first of several with the same name wins. */
    private static List<JoinProtocol> protocols(JoinGroupRequest request) {
        List<JoinProtocol> protocols = new ArrayList<>(request.protocols().size());
        Set<String> names = new HashSet<>();
        for (JoinGroupRequestProtocol protocol : request.protocols()) {
            if (names.add(protocol.name())) {
                protocols.add(new JoinProtocol(protocol.name(), Bytes.of(protocol.metadata())));
            }
        }
        return List.copyOf(protocols);
    }

    private static JoinGroupResponse response(JoinResult callback, short version) {
        List<JoinGroupResponseMember> members =
                new ArrayList<>(callback.members().size());
        for (JoinResult.JoinedMember member : callback.members()) {
            members.add(new JoinGroupResponseMember()
                    .setMemberId(member.memberId())
                    .setGroupInstanceId(member.instanceId())
                    .setMetadata(member.metadata().array()));
        }
        boolean unnamed = callback.protocol() == null && version < NULLABLE_PROTOCOL_VERSION;
        return new JoinGroupResponse()
                .setErrorCode(callback.error().code())
                .setGenerationId(callback.generation())
                .setProtocolType(callback.protocolType())
                .setProtocolName(unnamed ? "" : callback.protocol())
                .setLeader(callback.leader())
                .setSkipAssignment(callback.skipAssignment())
                .setMemberId(callback.memberId())
                .setMembers(members);
    }
}
