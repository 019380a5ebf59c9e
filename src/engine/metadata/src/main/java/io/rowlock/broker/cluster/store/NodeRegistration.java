package io.rowlock.broker.cluster.store;

import io.rowlock.broker.cluster.feature.NodeFeatures;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.security.NodeSecurity;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A node's request to register.
 *
 * @param directoryId the persistent id of the data directory, whose lock the caller holds
 * @param endpoints the advertised address of each listener, by listener name
 * @param leaseTtl how long the lease lasts after each renewal
 */
public record NodeRegistration(
        int nodeId,
        UUID directoryId,
        @Nullable String rack,
        Map<String, Endpoint> endpoints,
        Duration leaseTtl,
        NodeFeatures features,
        DirectoryState directory,
        NodeSecurity security) {

    public NodeRegistration {
        endpoints = Map.copyOf(endpoints);
    }

    /** A node of this release whose directory has all acknowledged records. */
    public NodeRegistration(
            int nodeId, UUID directoryId, @Nullable String rack, Map<String, Endpoint> endpoints, Duration leaseTtl) {
        this(
                nodeId,
                directoryId,
                rack,
                endpoints,
                leaseTtl,
                NodeFeatures.DEFAULT,
                DirectoryState.INTACT,
                NodeSecurity.NONE);
    }

    public NodeRegistration with(NodeFeatures next) {
        return new NodeRegistration(nodeId, directoryId, rack, endpoints, leaseTtl, next, directory, security);
    }

    public NodeRegistration with(DirectoryState next) {
        return new NodeRegistration(nodeId, directoryId, rack, endpoints, leaseTtl, features, next, security);
    }

    public NodeRegistration with(NodeSecurity next) {
        return new NodeRegistration(nodeId, directoryId, rack, endpoints, leaseTtl, features, directory, next);
    }
}
