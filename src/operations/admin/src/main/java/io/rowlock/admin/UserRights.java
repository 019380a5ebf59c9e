package io.rowlock.admin;

import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.message.DescribeScramSaltsResponse;
import io.rowlock.protocol.message.DescribeScramSaltsResponse.OrphanedAcl;
import io.rowlock.protocol.message.DescribeScramSaltsResponse.OrphanedQuota;
import java.util.List;
import java.util.Map;

/** The ALLOW ACLs and the quotas that a deleted user has left. Those that a link copies or that were granted since are not among them. */
public record UserRights(List<AclBinding> acls, List<Quotas.Quota> quotas) {

    public static UserRights leftBy(AdminSession session, String name) {
        DescribeScramSaltsResponse left = Users.describe(session, name, List.of());
        return new UserRights(
                Acls.find(
                        session,
                        acl -> acl.permission() == Permission.ALLOW
                                && acl.principal().equals("User:" + name)
                                && left.orphanedAcls().stream().anyMatch(orphan -> isSame(orphan, acl))),
                Quotas.list(session, List.of(new Quotas.Part(Quotas.USER, name)), false).stream()
                        .filter(quota -> left.orphanedQuotas().stream().anyMatch(orphan -> isSame(orphan, quota)))
                        .toList());
    }

    private static boolean isSame(OrphanedAcl orphan, AclBinding acl) {
        return orphan.resourceType() == acl.resourceType().code()
                && orphan.patternType() == acl.patternType().code()
                && orphan.resourceName().equals(acl.resourceName())
                && orphan.host().equals(acl.host())
                && orphan.operation() == acl.operation().code();
    }

    private static boolean isSame(OrphanedQuota orphan, Quotas.Quota quota) {
        return orphan.key().equals(quota.name())
                && (orphan.hasClientId()
                        ? quota.entity().contains(new Quotas.Part(Quotas.CLIENT_ID, orphan.clientId()))
                        : quota.entity().size() == 1);
    }

    /** Confirms that a new user of the name may have them. */
    public void grantAgain(AdminSession session) {
        Acls.create(session, acls);
        quotas.forEach(quota -> Quotas.set(session, quota.entity(), Map.of(quota.name(), quota.value())));
    }

    public void delete(AdminSession session) {
        Acls.delete(session, acls);
        quotas.forEach(quota -> Quotas.delete(session, quota.entity(), List.of(quota.name())));
    }
}
