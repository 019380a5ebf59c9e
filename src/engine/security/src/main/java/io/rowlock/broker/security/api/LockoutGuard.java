package io.rowlock.broker.security.api;

import io.rowlock.broker.access.acl.Administrators;
import io.rowlock.broker.access.acl.Authorizer;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.security.sasl.ScramUsers;
import java.net.InetSocketAddress;
import java.util.function.Supplier;

/** Supplies the check that a request leaves the cluster an administrator. */
public record LockoutGuard(Authorizer authorizer, Supplier<MetadataImage> image) {

    /** Event loop only. */
    public Administrators forRequest(RequestContext context) {
        String caller = context.principal().name();
        InetSocketAddress client = context.clientAddress();
        // A request over HTTP or with a delegation token does not show how its user logs in.
        boolean needsPassword = context.hasOwnCredentials()
                ? context.usedStoredPassword()
                : ScramUsers.in(image.get()).names().contains(caller);
        return new Administrators(
                authorizer.settings(),
                authorizer.isEnforced(),
                authorizer.servesOnlySuperUsers(),
                caller,
                client == null ? null : client.getAddress(),
                needsPassword);
    }
}
