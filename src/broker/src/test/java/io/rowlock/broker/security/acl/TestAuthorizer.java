package io.rowlock.broker.security.acl;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.security.AuditLog;
import io.rowlock.ports.SystemClock;
import java.util.Set;

/** Authorizers for tests of other subjects. */
public final class TestAuthorizer {

    public static final Authorizer NOT_ENFORCED = new Authorizer(
            () -> MetadataImage.EMPTY,
            new Authorizer.Settings(Set.of(), false),
            () -> false,
            new AuditLog(new SystemClock()));

    private TestAuthorizer() {}
}
