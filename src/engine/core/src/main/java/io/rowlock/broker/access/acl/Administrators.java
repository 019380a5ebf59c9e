package io.rowlock.broker.access.acl;

import io.rowlock.broker.access.Principal;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one caller's change from leaving the cluster without an administrator: a super user, or a user with ALTER on the cluster. Only
 * the caller and the users with a password count, because nothing shows that a certificate or an OAuth client still exists.
 *
 * @param enforced whether ACLs are enforced
 * @param superUsersOnly whether the ACLs are suspended after a restore of PostgreSQL
 * @param address the caller's, or null if it is unknown
 * @param callerNeedsPassword whether the caller can log in only while it has a password
 */
public record Administrators(
        Authorizer.Settings settings,
        boolean enforced,
        boolean superUsersOnly,
        String caller,
        @Nullable InetAddress address,
        boolean callerNeedsPassword) {

    public static final String LOCKOUT =
            "The change would leave the cluster without an administrator who can log in. First create another user that"
                    + " is in super.users or has ALTER on the cluster, and make the change as that user. While the cluster serves"
                    + " only super users, ACLs do not count.";

    /** Accepts every change. */
    public static final Administrators UNCHECKED =
            new Administrators(new Authorizer.Settings(Set.of(), false), false, false, "", null, false);

    public boolean isSuperUser(String user) {
        return settings.superUsers().contains(Principal.user(user).toString());
    }

    /** Whether an administrator remains after a change of the ACLs. */
    public boolean remain(Set<String> users, AclSet stored, Collection<Acl> added, Predicate<Acl> removed) {
        return remain(
                users,
                Stream.concat(onCluster(stored.all()).filter(removed.negate()), onCluster(added))
                        .toList());
    }

    /** Whether there is an administrator with these ACLs, and these users that have a password. */
    public boolean remain(Set<String> users, Collection<Acl> acls) {
        if (!enforced) {
            return true;
        }
        AclSet relevant = new AclSet(onCluster(acls).toList());
        Predicate<String> administers =
                user -> isSuperUser(user) || (!superUsersOnly && mayAlterCluster(relevant, user));
        return isSuperUser(Principal.ANONYMOUS.name())
                || (!callerNeedsPassword && administers.test(caller))
                || users.stream().anyMatch(administers);
    }

    private static Stream<Acl> onCluster(Collection<Acl> acls) {
        return acls.stream().filter(acl -> acl.resourceType() == ResourceType.CLUSTER);
    }

    private boolean mayAlterCluster(AclSet acls, String user) {
        ClientRights rights = new ClientRights(acls, settings.allowIfNoAcl(), Principal.user(user), address);
        return (rights.operations(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME) & AclOperation.ALTER.bit()) != 0;
    }
}
