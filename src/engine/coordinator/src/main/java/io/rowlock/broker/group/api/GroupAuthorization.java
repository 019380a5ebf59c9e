package io.rowlock.broker.group.api;

import static io.rowlock.broker.api.AuthorizationRules.both;
import static io.rowlock.broker.api.AuthorizationRules.checkCluster;
import static io.rowlock.broker.api.AuthorizationRules.checkGroup;
import static io.rowlock.broker.api.AuthorizationRules.checkTransactionalId;
import static io.rowlock.broker.api.AuthorizationRules.perItem;
import static io.rowlock.broker.api.AuthorizationRules.redacting;
import static io.rowlock.broker.api.AuthorizationRules.whole;
import static io.rowlock.protocol.acl.AclOperation.CLUSTER_ACTION;
import static io.rowlock.protocol.acl.AclOperation.DELETE;
import static io.rowlock.protocol.acl.AclOperation.DESCRIBE;
import static io.rowlock.protocol.acl.AclOperation.READ;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.AuthorizedOperations;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.DeleteGroupsRequest;
import io.rowlock.protocol.message.DeleteGroupsResponse;
import io.rowlock.protocol.message.DeleteGroupsResponse.DeletableGroupResult;
import io.rowlock.protocol.message.DescribeGroupsRequest;
import io.rowlock.protocol.message.DescribeGroupsResponse;
import io.rowlock.protocol.message.FindCoordinatorRequest;
import io.rowlock.protocol.message.FindCoordinatorResponse;
import io.rowlock.protocol.message.HeartbeatRequest;
import io.rowlock.protocol.message.HeartbeatResponse;
import io.rowlock.protocol.message.JoinGroupRequest;
import io.rowlock.protocol.message.JoinGroupResponse;
import io.rowlock.protocol.message.LeaveGroupRequest;
import io.rowlock.protocol.message.LeaveGroupResponse;
import io.rowlock.protocol.message.ListGroupsRequest;
import io.rowlock.protocol.message.ListGroupsResponse;
import io.rowlock.protocol.message.SyncGroupRequest;
import io.rowlock.protocol.message.SyncGroupResponse;

/** Authorizes the APIs of group membership and group administration. */
public final class GroupAuthorization {

    private static final int BATCHED_FIND_VERSION = 4;
    private static final byte GROUP_KEY = 0;
    private static final byte TRANSACTION_KEY = 1;

    private static final int NULLABLE_PROTOCOL_VERSION = 7;

    private GroupAuthorization() {}

    public static AuthorizationRule<FindCoordinatorRequest, FindCoordinatorResponse> findCoordinator() {
        AuthorizationRule<FindCoordinatorRequest, FindCoordinatorResponse> single = whole(
                (access, request) -> checkKey(access, request.keyType(), request.key()),
                (request, error) -> new FindCoordinatorResponse()
                        .setErrorCode(error.code())
                        .setErrorMessage(error.defaultMessage())
                        .setNodeId(-1)
                        .setPort(-1));
        return (context, request, reply, handler) -> (context.apiVersion() < BATCHED_FIND_VERSION
                        ? single
                        : batch(request.keyType()))
                .apply(context, request, reply, handler);
    }

    private static AuthorizationRule<FindCoordinatorRequest, FindCoordinatorResponse> batch(byte keyType) {
        return perItem(
                FindCoordinatorRequest::coordinatorKeys,
                FindCoordinatorRequest::setCoordinatorKeys,
                FindCoordinatorResponse::coordinators,
                FindCoordinatorResponse::setCoordinators,
                (access, key) -> checkKey(access, keyType, key),
                (key, error) -> new FindCoordinatorResponse.Coordinator()
                        .setKey(key)
                        .setErrorCode(error.code())
                        .setNodeId(-1)
                        .setPort(-1));
    }

    private static ErrorCode checkKey(Access access, byte keyType, String key) {
        return switch (keyType) {
            case GROUP_KEY -> checkGroup(access, DESCRIBE, key);
            case TRANSACTION_KEY -> checkTransactionalId(access, DESCRIBE, key);
            default -> checkCluster(access, CLUSTER_ACTION);
        };
    }

    public static AuthorizationRule<JoinGroupRequest, JoinGroupResponse> joinGroup() {
        return (context, join, reply, handler) -> {
            AuthorizationRule<JoinGroupRequest, JoinGroupResponse> rule = whole(
                    (access, request) -> checkGroup(access, READ, request.groupId()),
                    (request, error) -> new JoinGroupResponse()
                            .setErrorCode(error.code())
                            .setProtocolName(context.apiVersion() >= NULLABLE_PROTOCOL_VERSION ? null : ""));
            rule.apply(context, join, reply, handler);
        };
    }

    public static AuthorizationRule<SyncGroupRequest, SyncGroupResponse> syncGroup() {
        return whole(
                (access, request) -> checkGroup(access, READ, request.groupId()),
                (request, error) -> new SyncGroupResponse().setErrorCode(error.code()));
    }

    public static AuthorizationRule<HeartbeatRequest, HeartbeatResponse> heartbeat() {
        return whole(
                (access, request) -> checkGroup(access, READ, request.groupId()),
                (request, error) -> new HeartbeatResponse().setErrorCode(error.code()));
    }

    public static AuthorizationRule<LeaveGroupRequest, LeaveGroupResponse> leaveGroup() {
        return whole(
                (access, request) -> checkGroup(access, READ, request.groupId()),
                (request, error) -> new LeaveGroupResponse().setErrorCode(error.code()));
    }

    public static AuthorizationRule<DescribeGroupsRequest, DescribeGroupsResponse> describeGroups() {
        AuthorizationRule<DescribeGroupsRequest, DescribeGroupsResponse> groups = perItem(
                DescribeGroupsRequest::groups,
                DescribeGroupsRequest::setGroups,
                DescribeGroupsResponse::groups,
                DescribeGroupsResponse::setGroups,
                (access, groupId) -> checkGroup(access, DESCRIBE, groupId),
                (groupId, error) -> new DescribeGroupsResponse.DescribedGroup()
                        .setGroupId(groupId)
                        .setErrorCode(error.code()));
        return both(groups, redacting(GroupAuthorization::limitOperations));
    }

    private static void limitOperations(Access access, DescribeGroupsResponse response) {
        for (DescribeGroupsResponse.DescribedGroup group : response.groups()) {
            if (group.authorizedOperations() != AuthorizedOperations.OMITTED) {
                group.setAuthorizedOperations(access.authorizedOperations(ResourceType.GROUP, group.groupId()));
            }
        }
    }

    /** DESCRIBE on the cluster lists all groups. Other clients see the groups that they may describe. */
    public static AuthorizationRule<ListGroupsRequest, ListGroupsResponse> listGroups() {
        return redacting((access, response) -> {
            if (!access.permitsCluster(DESCRIBE)) {
                response.setGroups(response.groups().stream()
                        .filter(group -> access.permits(DESCRIBE, ResourceType.GROUP, group.groupId()))
                        .toList());
            }
        });
    }

    public static AuthorizationRule<DeleteGroupsRequest, DeleteGroupsResponse> deleteGroups() {
        return perItem(
                DeleteGroupsRequest::groupsNames,
                DeleteGroupsRequest::setGroupsNames,
                DeleteGroupsResponse::results,
                DeleteGroupsResponse::setResults,
                (access, groupId) -> checkGroup(access, DELETE, groupId),
                (groupId, error) ->
                        new DeletableGroupResult().setGroupId(groupId).setErrorCode(error.code()));
    }
}
