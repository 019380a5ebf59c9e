package io.rowlock.broker.api;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;

/** The values of the authorized-operations fields of responses. */
public final class AuthorizedOperations {

    /** The value if the client did not request the operations. */
    public static final int OMITTED = Integer.MIN_VALUE;

    /** All operations on a group. The authorization rule of DescribeGroups narrows them. */
    public static final int GROUP = ResourceType.GROUP.operations();

    private AuthorizedOperations() {}

    /** As in Kafka, only a client that may describe the cluster sees its operations. */
    public static int ofCluster(Access access, boolean requested) {
        if (!requested) {
            return OMITTED;
        }
        return access.authorizeCluster(AclOperation.DESCRIBE)
                ? access.authorizedOperations(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)
                : 0;
    }
}
