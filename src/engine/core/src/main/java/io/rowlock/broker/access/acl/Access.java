package io.rowlock.broker.access.acl;

import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;

/** The rights of one request's principal and host. Use it only on the event loop of the request's connection. */
public interface Access {

    /** The rights of every client while ACLs are not enforced, of super users, and of peers. */
    Access UNRESTRICTED = new Access() {
        @Override
        public int authorizedOperations(ResourceType type, String name) {
            return type.operations();
        }

        @Override
        public boolean authorize(AclOperation operation, ResourceType type, String name) {
            return true;
        }

        @Override
        public boolean authorizeAny(AclOperation operation, ResourceType type) {
            return true;
        }

        @Override
        public boolean permits(AclOperation operation, ResourceType type, String name) {
            return true;
        }
    };

    /** Checks an operation that the client requested. A denial is audited and counted. */
    boolean authorize(AclOperation operation, ResourceType type, String name);

    /** Like {@link #authorize}, but one permitted resource of the type is enough. */
    boolean authorizeAny(AclOperation operation, ResourceType type);

    /** Checks without an audit line: to filter a listing, or where another right can replace this one. */
    boolean permits(AclOperation operation, ResourceType type, String name);

    /** The permitted operations as Kafka's bit field: bit n is the operation with code n. */
    int authorizedOperations(ResourceType type, String name);

    /** Whether the only reason for any right on the resource is {@code allow.everyone.if.no.acl.found}. */
    default boolean isOpenByDefault(ResourceType type, String name) {
        return false;
    }

    default boolean authorizeCluster(AclOperation operation) {
        return authorize(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    default boolean permitsCluster(AclOperation operation) {
        return permits(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }
}
