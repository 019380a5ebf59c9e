package io.rowlock.broker.cluster;

import io.rowlock.broker.cluster.store.MetadataStoreContract;
import io.rowlock.broker.cluster.store.NodeRegistration;
import java.time.Duration;
import java.util.UUID;

/** The lease of nodes in tests whose clock only they move, and how these nodes register. */
public final class ShortLease {

    public static final Duration TTL = Duration.ofSeconds(6);

    private ShortLease() {}

    public static NodeRegistration node(int id, UUID directory) {
        return new NodeRegistration(id, directory, "rack-" + id, MetadataStoreContract.ENDPOINTS, TTL);
    }
}
