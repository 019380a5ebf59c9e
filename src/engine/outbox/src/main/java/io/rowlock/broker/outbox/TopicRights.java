package io.rowlock.broker.outbox;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.access.acl.Authorizer;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import java.util.HashMap;
import java.util.Map;

/** The rights of rows' principals, from the broker's authorizer. They have no address. Not thread-safe. */
final class TopicRights {
    private final Authorizer authorizer;
    private final Map<Principal, Access> byPrincipal = new HashMap<>();

    TopicRights(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    private Access of(Principal principal) {
        return byPrincipal.computeIfAbsent(
                principal, any -> authorizer.forConnection(null).access(principal, ApiKey.PRODUCE));
    }

    boolean mayWrite(Principal principal, String topic) {
        return of(principal).permits(AclOperation.WRITE, ResourceType.TOPIC, topic);
    }

    /** Like {@link #mayWrite}, and reports a denial to the audit log. */
    boolean authorizeWrite(Principal principal, String topic) {
        return of(principal).authorize(AclOperation.WRITE, ResourceType.TOPIC, topic);
    }

    boolean mayCreate(Principal principal, String topic) {
        return of(principal).permits(AclOperation.CREATE, ResourceType.TOPIC, topic)
                || of(principal).permitsCluster(AclOperation.CREATE);
    }
}
