package io.rowlock.broker.access.acl;

import io.rowlock.broker.access.Principal;
import io.rowlock.protocol.acl.AclNames;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a member of a team may grant, under one version of the ACLs. A member has exactly ALLOW ALTER on the user resource {@code
 * Team:<name>}. No wildcard and no ALL stands for that ACL, so the rights of a cluster without teams make nobody a member.
 *
 * <p>The team's resources are those on which the member has ALLOW ALL. A member cannot grant ALL, so it can neither widen that set nor
 * keep a resource that an administrator has taken away. Immutable.
 */
public final class TeamRights {

    private static final Set<ResourceType> TYPES =
            Set.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID);

    private final String team;
    private final List<Acl> resources;
    private final List<Acl> denials;

    private TeamRights(String team, List<Acl> resources, List<Acl> denials) {
        this.team = team;
        this.resources = resources;
        this.denials = denials;
    }

    /**
     * Returns null unless the principal is a member of the owner's team.
     *
     * @param address null if it is unknown
     */
    public static @Nullable TeamRights of(AclSet acls, Principal member, @Nullable InetAddress address, String owner) {
        ClientRights rights = new ClientRights(acls, false, member, address);
        String principal = member.toString();
        List<Acl> own = acls.all().stream()
                .filter(acl -> acl.principal().equals(principal))
                .toList();
        List<Acl> allowed = own.stream()
                .filter(acl -> acl.permission() == Permission.ALLOW && rights.matchesHost(acl))
                .toList();
        boolean isDenied = (rights.operations(ResourceType.USER, resourceOf(owner)) & AclOperation.ALTER.bit()) == 0;
        if (isDenied
                || principal.equals(Acl.ANY_PRINCIPAL)
                || allowed.stream().noneMatch(acl -> isMembership(acl, owner))) {
            return null;
        }
        return new TeamRights(
                teamOf(owner),
                allowed.stream().filter(TeamRights::isResource).toList(),
                own.stream().filter(acl -> acl.permission() == Permission.DENY).toList());
    }

    /** Whether a member's ALLOW gives a resource to its team. */
    static boolean isResource(Acl allow) {
        return allow.operation() == AclOperation.ALL && TYPES.contains(allow.resourceType());
    }

    /** Whether the ACL lets its principal use the owner. */
    public static boolean isMembership(Acl acl, String owner) {
        return acl.permission() == Permission.ALLOW
                && AclNames.isMembership(acl.resourceType(), acl.patternType(), acl.resourceName(), acl.operation())
                && acl.resourceName().equals(resourceOf(owner));
    }

    /** The name of the user resource that stands for an owner's team. */
    public static String resourceOf(String owner) {
        return AclNames.TEAM_PREFIX + teamOf(owner);
    }

    private static String teamOf(String owner) {
        int slash = owner.indexOf('/');
        return slash < 0 ? owner : owner.substring(0, slash);
    }

    public String team() {
        return team;
    }

    /** Whether the owner is the team, or a part of it such as {@code shop/checkout}. */
    public boolean hasOwner(String owner) {
        return teamOf(owner).equals(team);
    }

    public boolean hasTopic(String name) {
        return resources.stream().anyMatch(own -> own.resourceType() == ResourceType.TOPIC && own.covers(name));
    }

    /** Returns why the member may not delete an ACL of its team, or null. */
    public @Nullable String whyNotRevocable(Acl acl) {
        if (acl.permission() == Permission.DENY) {
            return "Only an administrator may change a DENY.";
        }
        if (acl.operation() == AclOperation.ALL) {
            return "Only an administrator may grant All. List the operations instead.";
        }
        return resources.stream().anyMatch(own -> contains(own, acl))
                ? null
                : "The resource does not belong to the team " + team + ".";
    }

    /**
     * Returns why the member may not create an ACL, or null. A member would otherwise escape its own DENY or its own hosts, by granting
     * the right to another user.
     */
    public @Nullable String whyNotGrantable(Acl acl) {
        String problem = whyNotRevocable(acl);
        if (problem != null) {
            return problem;
        }
        if (resources.stream()
                .noneMatch(own -> contains(own, acl)
                        && (own.host().equals(Acl.WILDCARD) || own.host().equals(acl.host())))) {
            return "Your own rights on the resource name a host, so the ACL must name the same one.";
        }
        return denials.stream()
                .filter(deny -> (deny.operation().denied() & acl.operation().allowed()) != 0
                        && (contains(deny, acl) || contains(acl, deny)))
                .map(deny -> "You cannot grant what is denied to you: " + deny + ".")
                .findFirst()
                .orElse(null);
    }

    /** Whether the pattern of one ACL selects every resource that the other selects. */
    static boolean contains(Acl outer, Acl inner) {
        if (outer.resourceType() != inner.resourceType()) {
            return false;
        }
        if (isWildcard(outer) || isWildcard(inner)) {
            return isWildcard(outer);
        }
        return outer.covers(inner.resourceName())
                && (outer.patternType() == PatternType.PREFIXED || inner.patternType() == PatternType.LITERAL);
    }

    private static boolean isWildcard(Acl acl) {
        return acl.patternType() == PatternType.LITERAL && acl.resourceName().equals(Acl.WILDCARD);
    }

    /** Whether other ACLs give the right of this one. The address of a service is unknown here, so an ALLOW for any host counts. */
    public static boolean isGranted(Acl needed, AclSet acls, boolean allowIfNoAcl) {
        var patterns = acls.covering(needed.resourceType(), needed.resourceName());
        List<Acl> relevant = patterns.stream()
                .flatMap(byPrincipal -> byPrincipal.values().stream())
                .flatMap(List::stream)
                .filter(acl -> acl.principal().equals(needed.principal())
                        || acl.principal().equals(Acl.ANY_PRINCIPAL))
                .filter(acl -> contains(acl, needed))
                .toList();
        int operation = needed.operation().bit();
        boolean isAllowed = relevant.stream()
                .anyMatch(acl ->
                        acl.permission() == Permission.ALLOW && (acl.operation().allowed() & operation) != 0);
        boolean isDenied = relevant.stream()
                .anyMatch(acl -> acl.permission() == Permission.DENY
                        && acl.host().equals(Acl.WILDCARD)
                        && (acl.operation().denied() & operation) != 0);
        return patterns.isEmpty() ? allowIfNoAcl : isAllowed && !isDenied;
    }
}
