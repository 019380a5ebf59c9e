package io.rowlock.broker.group.api;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.AuthorizedOperations;
import io.rowlock.broker.api.FanOut;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.coordinator.store.group.Bytes;
import io.rowlock.broker.coordinator.store.group.ClassicGroupState;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.group.JoinProtocol;
import io.rowlock.broker.coordinator.store.group.MemberSnapshot;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeGroupsRequest;
import io.rowlock.protocol.message.DescribeGroupsResponse;
import io.rowlock.protocol.message.DescribeGroupsResponse.DescribedGroup;
import io.rowlock.protocol.message.DescribeGroupsResponse.DescribedGroupMember;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles DescribeGroups, versions 0 to 6. An unknown group, or one of another type, is an error from version 6, and Dead before (KIP-1043). A
 * group that is requested twice is described once.
 */
public final class DescribeGroupsHandler implements ApiHandler<DescribeGroupsRequest, DescribeGroupsResponse> {

    private static final short MESSAGE_VERSION = 6;

    /** The estimated size of a group or member in the response, without its strings, metadata and assignment. */
    private static final long OVERHEAD_BYTES = 256;

    private final GroupCoordinator coordinator;

    public DescribeGroupsHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public void handle(RequestContext context, DescribeGroupsRequest request, Consumer<DescribeGroupsResponse> reply) {
        ResponseSizeBudget budget = new ResponseSizeBudget();
        FanOut.<String, DescribedGroup>collect(
                new LinkedHashSet<>(request.groups()),
                (groupId, callback) -> coordinator.describe(
                        groupId,
                        context,
                        found -> callback.accept(
                                found.group() instanceof GroupSnapshot classic
                                        ? describeWithinBudget(
                                                classic,
                                                budget,
                                                context.apiVersion(),
                                                request.includeAuthorizedOperations())
                                        : errorResponse(
                                                groupId,
                                                found.rejection(groupId, GroupType.CLASSIC),
                                                context.apiVersion(),
                                                request.includeAuthorizedOperations()))),
                groups -> reply.accept(new DescribeGroupsResponse().setGroups(groups)));
    }

    private static DescribedGroup errorResponse(
            String groupId, GroupException rejection, short version, boolean withOperations) {
        ErrorCode error = rejection.error();
        DescribedGroup failed = new DescribedGroup().setGroupId(groupId);
        if (error != ErrorCode.GROUP_ID_NOT_FOUND) {
            return failed.setErrorCode(error.code());
        }
        failed.setGroupState(ClassicGroupState.DEAD.displayName());
        return version < MESSAGE_VERSION
                ? failed.setAuthorizedOperations(operations(withOperations))
                : failed.setErrorCode(error.code()).setErrorMessage(rejection.getMessage());
    }

    private static DescribedGroup describeWithinBudget(
            GroupSnapshot group, ResponseSizeBudget budget, short version, boolean withOperations) {
        DescribedGroup described = description(group, withOperations);
        if (budget.tryReserve(bytes(described))) {
            return described;
        }
        DescribedGroup failed = new DescribedGroup()
                .setGroupId(group.groupId())
                .setErrorCode(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS.code());
        return version < MESSAGE_VERSION
                ? failed
                : failed.setErrorMessage("The response is full. Describe fewer groups in one request.");
    }

    private static long bytes(DescribedGroup group) {
        long bytes = OVERHEAD_BYTES + group.groupId().length();
        for (DescribedGroupMember member : group.members()) {
            String instanceId = member.groupInstanceId();
            bytes += OVERHEAD_BYTES
                    + member.memberId().length()
                    + (instanceId == null ? 0 : instanceId.length())
                    + member.clientId().length()
                    + member.memberMetadata().length
                    + member.memberAssignment().length;
        }
        return bytes;
    }

    private static DescribedGroup description(GroupSnapshot group, boolean withOperations) {
        String protocol = group.phase() == ClassicGroupState.STABLE ? group.protocol() : null;
        List<DescribedGroupMember> members = new ArrayList<>(group.members().size());
        for (MemberSnapshot member : group.members()) {
            members.add(description(member, protocol));
        }
        return new DescribedGroup()
                .setGroupId(group.groupId())
                .setGroupState(group.phase().displayName())
                .setProtocolType(group.protocolType() == null ? "" : group.protocolType())
                .setProtocolData(protocol == null ? "" : protocol)
                .setMembers(members)
                .setAuthorizedOperations(operations(withOperations));
    }

    private static int operations(boolean requested) {
        return requested ? AuthorizedOperations.GROUP : AuthorizedOperations.OMITTED;
    }

    /** @param protocol the selected assignor, or null if the group is not stable */
    private static DescribedGroupMember description(MemberSnapshot member, @Nullable String protocol) {
        Bytes metadata = member.protocols().stream()
                .filter(own -> own.name().equals(protocol))
                .map(JoinProtocol::metadata)
                .findFirst()
                .orElse(Bytes.EMPTY);
        return new DescribedGroupMember()
                .setMemberId(member.memberId())
                .setGroupInstanceId(member.instanceId())
                .setClientId(member.clientId())
                .setClientHost(member.clientHost())
                .setMemberMetadata(metadata.array())
                .setMemberAssignment(member.assignment().array());
    }
}
