package io.rowlock.broker.group.api;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.GroupListResult;
import io.rowlock.protocol.message.ListGroupsRequest;
import io.rowlock.protocol.message.ListGroupsResponse;
import io.rowlock.protocol.message.ListGroupsResponse.ListedGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Handles ListGroups, versions 0 to 5. Lists the groups that this node coordinates, filtered by state (KIP-518) and
 * type (KIP-848).
 */
public final class ListGroupsHandler implements ApiHandler<ListGroupsRequest, ListGroupsResponse> {

    private final GroupCoordinator coordinator;

    public ListGroupsHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public void handle(RequestContext context, ListGroupsRequest request, Consumer<ListGroupsResponse> reply) {
        coordinator.list(context, listed -> reply.accept(response(request, listed)));
    }

    private static ListGroupsResponse response(ListGroupsRequest request, GroupListResult listed) {
        List<ListedGroup> groups = new ArrayList<>();
        for (GroupListResult.Entry group : listed.groups()) {
            String type = group.type().displayName();
            if (matches(request.typesFilter(), type) && matches(request.statesFilter(), group.state())) {
                groups.add(new ListedGroup()
                        .setGroupId(group.groupId())
                        .setProtocolType(group.protocolType() == null ? "" : group.protocolType())
                        .setGroupState(group.state())
                        .setGroupType(type));
            }
        }
        return new ListGroupsResponse().setErrorCode(listed.error().code()).setGroups(groups);
    }

    private static boolean matches(List<String> filter, String value) {
        return filter.isEmpty() || filter.stream().anyMatch(value::equalsIgnoreCase);
    }
}
