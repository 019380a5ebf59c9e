package io.rowlock.broker.access.acl;

import io.rowlock.protocol.acl.AclNames;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.Permission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The members and the resources of all teams, under one version of the ACLs. See {@link TeamRights}. Immutable. */
public final class Teams {

    /** By the name of the team's user resource. */
    private final Map<String, Set<String>> members = new HashMap<>();

    /** By principal. */
    private final Map<String, List<Acl>> resources = new HashMap<>();

    public Teams(Collection<Acl> acls) {
        for (Acl acl : acls) {
            if (acl.permission() != Permission.ALLOW || acl.principal().equals(Acl.ANY_PRINCIPAL)) {
                continue;
            }
            if (AclNames.isMembership(acl.resourceType(), acl.patternType(), acl.resourceName(), acl.operation())) {
                members.computeIfAbsent(acl.resourceName(), any -> new HashSet<>())
                        .add(acl.principal());
            } else if (TeamRights.isResource(acl)) {
                resources
                        .computeIfAbsent(acl.principal(), any -> new ArrayList<>())
                        .add(acl);
            }
        }
    }

    /**
     * Whether an ACL of a team's owner ends with the change from these teams to {@code next}. It ends if the team loses its resource,
     * or if its principal leaves the team, because a member can grant rights to itself. A DENY and an ALL are an administrator's.
     */
    public boolean endsWith(Teams next, String owner, Acl grant) {
        String team = TeamRights.resourceOf(owner);
        return grant.permission() == Permission.ALLOW
                && grant.operation() != AclOperation.ALL
                && hasResource(team, grant)
                && (!next.hasResource(team, grant)
                        || (membersOf(team).contains(grant.principal())
                                && !next.membersOf(team).contains(grant.principal())));
    }

    private Set<String> membersOf(String team) {
        return members.getOrDefault(team, Set.of());
    }

    private boolean hasResource(String team, Acl grant) {
        return membersOf(team).stream()
                .flatMap(member -> resources.getOrDefault(member, List.of()).stream())
                .anyMatch(own -> TeamRights.contains(own, grant));
    }
}
