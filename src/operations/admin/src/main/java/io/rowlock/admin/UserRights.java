package io.rowlock.admin;

import io.rowlock.protocol.acl.Permission;
import java.util.List;
import java.util.Map;

/** The ALLOW ACLs and the quotas that name one user. */
public record UserRights(List<AclBinding> acls, List<Quotas.Quota> quotas) {

    public static UserRights of(AdminSession session, String name) {
        return new UserRights(
                Acls.find(
                        session,
                        acl -> acl.permission() == Permission.ALLOW
                                && !name.equals("*")
                                && acl.principal().equals("User:" + name)),
                Quotas.list(session, List.of(new Quotas.Part(Quotas.USER, name)), false));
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
