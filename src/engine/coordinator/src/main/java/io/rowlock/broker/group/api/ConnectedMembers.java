package io.rowlock.broker.group.api;

import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.group.GroupCoordinator;
import java.util.LinkedHashSet;
import java.util.Set;

/** The group members that use one connection. The coordinator learns when it closes. Confined to the connection's event loop. */
public final class ConnectedMembers {

    /** Most clients have a connection for each member. Those beyond the limit keep their whole session. */
    private static final int MEMBERS_MAX = 16;

    private record Member(String groupId, String memberId) {}

    /** The one that has been silent for longest comes first. */
    private final Set<Member> members = new LinkedHashSet<>();

    private ConnectedMembers() {}

    /** Call it for each request that joins a group or renews a session. */
    public static void add(RequestContext context, GroupCoordinator coordinator, String groupId, String memberId) {
        Set<Member> members = context.attachment(ConnectedMembers.class, () -> watch(context, coordinator)).members;
        Member member = new Member(groupId, memberId);
        members.remove(member);
        members.add(member);
        if (members.size() > MEMBERS_MAX) {
            members.remove(members.iterator().next());
        }
    }

    private static ConnectedMembers watch(RequestContext context, GroupCoordinator coordinator) {
        ConnectedMembers created = new ConnectedMembers();
        context.onClose(() ->
                created.members.forEach(each -> coordinator.onDisconnected(each.groupId(), each.memberId(), context)));
        return created;
    }
}
