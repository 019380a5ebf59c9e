package io.rowlock.broker.cluster.security;

import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;

/** Restricts the cluster to super users while a restored database may lack a revocation. */
public final class RestoreLock {

    private static final System.Logger LOG = System.getLogger(RestoreLock.class.getName());

    private RestoreLock() {}

    public static boolean isLocked(MetadataImage image) {
        return RestoredRights.areInDoubt(image.entries());
    }

    /** A metadata listener that logs the start and the end of the lock. */
    public static void log(MetadataImage previous, MetadataImage next, MetadataDelta delta) {
        if (isLocked(next) && !isLocked(previous)) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "This node serves only super users. PostgreSQL was restored or rebuilt, and may lack the latest changes of users and"
                            + " ACLs. Check the users and ACLs, and then run SELECT rowlock.confirm_access_rights().");
        } else if (isLocked(previous) && !isLocked(next)) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "The restored users and ACLs are confirmed. This node serves all users again.");
        }
    }
}
