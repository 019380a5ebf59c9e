package io.rowlock.broker.security.declaration;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclSet;
import io.rowlock.broker.access.acl.TeamRights;
import io.rowlock.protocol.declaration.ObjectKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of the ACLs that services need become the owner's. One that exists stays with whoever has created it. One outside the
 * caller's team is left to that resource's team. It does not stop the run, because two teams may each wait for the other's grant.
 *
 * @param owned all ACLs that the owner is to have
 * @param missing the needed ones that the caller may not grant, and that nobody else has granted
 */
record NeededAcls(Set<Acl> owned, List<Acl> missing) {

    /** @param team null for an administrator */
    static NeededAcls of(StoredEntries stored, Declared declared, @Nullable TeamRights team, boolean allowIfNoAcl) {
        Set<Acl> owned = new LinkedHashSet<>(declared.acls());
        List<Acl> missing = new ArrayList<>();
        AclSet acls = stored.get(AclSet.STORED);
        Set<Acl> existing = new HashSet<>(acls.all());
        var owners = stored.get(Owners.of(ObjectKind.ACL));
        for (Acl acl : declared.neededAcls()) {
            String owner = Owners.OWNER_VALUE.find(owners, acl.key()).orElse(null);
            if (existing.contains(acl)) {
                boolean mayTake =
                        team == null || (owner != null && team.hasOwner(owner) && team.whyNotGrantable(acl) == null);
                if (!declared.owner().equals(owner) && !(declared.takesOver() && mayTake)) {
                    owned.remove(acl);
                }
            } else if (team != null && team.whyNotGrantable(acl) != null) {
                owned.remove(acl);
                if (!TeamRights.isGranted(acl, acls, allowIfNoAcl)) {
                    missing.add(acl);
                }
            }
        }
        return new NeededAcls(owned, missing);
    }
}
