package io.rowlock.broker.security.peer;

import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.security.ClusterSecret;
import io.rowlock.broker.cluster.security.ClusterSecrets;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.ports.Clock;
import java.net.InetSocketAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node's identity towards its peers. It reads only the metadata image, so it works while PostgreSQL is down. Thread-safe. */
public final class PeerAuthenticator {

    private static final String LISTENER = "peer";
    private static final String MECHANISM = "CLUSTER-SECRET";

    private final int nodeId;
    private final Supplier<MetadataImage> image;
    private final AuditLog audit;
    private final OutgoingConnections outgoing = new OutgoingConnections();
    private volatile boolean requiresEncryption;

    public PeerAuthenticator(int nodeId, Supplier<MetadataImage> image, Clock clock) {
        this.nodeId = nodeId;
        this.image = image;
        this.audit = new AuditLog(clock);
    }

    /** @param claimedNodeId negative if the other side named none */
    public void recordFailure(@Nullable InetSocketAddress other, int claimedNodeId, String reason) {
        audit.loginFailed(LISTENER, other, MECHANISM, claimedNodeId < 0 ? null : "node-" + claimedNodeId, reason);
    }

    /**
     * Whether a self-signed listener rejects plaintext, which it accepts while a node of release 1.2.0 may run. It stays true
     * even if a restore of PostgreSQL brings back the metadata from before the upgrade.
     */
    public boolean requiresEncryption() {
        if (!requiresEncryption && FeatureLevels.finalizedIn(image.get()).isEnabled(Feature.SAFE_DEFAULTS)) {
            requiresEncryption = true;
        }
        return requiresEncryption;
    }

    /**
     * A metadata listener that closes this node's connections when it switches to a new secret. An idle connection would otherwise
     * fail its first request after the rotation, and the other side has proved only the old secret. It also closes the plaintext
     * connections to a node that has registered with TLS.
     */
    public void onChange(MetadataImage previous, MetadataImage next, MetadataDelta delta) {
        requiresEncryption();
        if (!delta.nodes().isEmpty()
                || !previous.entries()
                        .get(ClusterSecrets.STORED)
                        .equals(next.entries().get(ClusterSecrets.STORED))) {
            outgoing.closeOutdated(next);
        }
    }

    /** Records an outgoing connection. Closes it if the metadata has outdated it during the challenge. */
    void connected(PeerConnection connection, PeerAddress address, ClusterSecret secret) {
        var added = new OutgoingConnections.Outgoing(connection, address, secret);
        outgoing.add(added);
        added.closeIfOutdated(image.get());
    }

    MetadataImage image() {
        return image.get();
    }

    byte[] hello(boolean bound) {
        return PeerChallenge.hello(nodeId, bound);
    }

    /** Whether a peer that has proved {@code secret} may still send requests. */
    boolean accepts(ClusterSecret secret) {
        return secrets().accepted().contains(secret);
    }

    ClusterSecrets secrets() {
        return image.get()
                .entries()
                .get(ClusterSecrets.STORED)
                .orElseThrow(() ->
                        new PeerAuthenticationException("the metadata of node " + nodeId + " has no cluster secret"));
    }
}
