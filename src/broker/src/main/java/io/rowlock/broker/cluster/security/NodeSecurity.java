package io.rowlock.broker.cluster.security;

import io.rowlock.broker.cluster.image.EntryEditor;
import org.jspecify.annotations.Nullable;

/**
 * The security part of a node's registration.
 *
 * @param authenticates whether a client listener of the node authenticates
 * @param proposedSecret becomes the cluster's secret if it has none, because rules have no random source. A node without peers
 *     needs none
 */
public record NodeSecurity(boolean authenticates, @Nullable ClusterSecret proposedSecret) {

    public static final NodeSecurity NONE = new NodeSecurity(false, null);

    /**
     * Stores this in the registration's transaction. The secret is stored at any feature level, so a node has it before its peers
     * demand it.
     */
    public void store(EntryEditor entries, int nodeId) {
        AuthenticatingNodes.declare(entries, nodeId, authenticates);
        if (proposedSecret != null) {
            proposedSecret.storeIfAbsent(entries);
        }
    }
}
