package io.rowlock.broker.cluster.security;

import io.rowlock.broker.cluster.image.EntryEditor;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The security part of a node's registration.
 *
 * @param authenticates whether a client listener of the node authenticates
 * @param proposedSecret becomes the cluster's secret if it has none, because rules have no random source. A node without peers
 *     needs none
 * @param authorization the node's authorization settings, as {@link AuthenticatingNodes} stores them; empty if no SQL needs them
 */
public record NodeSecurity(boolean authenticates, @Nullable ClusterSecret proposedSecret, List<String> authorization) {

    public static final NodeSecurity NONE = new NodeSecurity(false, null);

    public NodeSecurity(boolean authenticates, @Nullable ClusterSecret proposedSecret) {
        this(authenticates, proposedSecret, List.of());
    }

    /** Adds the settings that {@code rowlock.consume} needs to apply ACLs. */
    public NodeSecurity withAuthorization(boolean allowIfNoAcl, Set<String> superUsers) {
        var settings = new AuthenticatingNodes.Authorization(
                allowIfNoAcl, superUsers.stream().sorted().toList());
        return new NodeSecurity(authenticates, proposedSecret, AuthenticatingNodes.VALUE.encode(settings));
    }

    /** Stores this in the registration's transaction. */
    public void store(EntryEditor entries, int nodeId) {
        AuthenticatingNodes.declare(entries, nodeId, authenticates, authorization);
        if (proposedSecret != null) {
            ClusterSecrets.storeIfAbsent(entries, proposedSecret);
        }
    }
}
