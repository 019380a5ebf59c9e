package io.rowlock.broker.security.tls;

import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.NodeFeatures;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.security.SecurityProtocol;
import io.rowlock.broker.security.peer.PeerAddress;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.net.peer.PeerUnreachableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects to each node with the protocol that the node registered for the address. A cluster can therefore move its
 * peer listeners to TLS one node at a time. The choice never depends on what the other side sends. Thread-safe.
 *
 * @param verified null if this node's peer listener names no TLS configuration
 * @param unverified accepts any certificate, which the challenge then authenticates
 */
public record RegisteredProtocolNetwork(
        PeerNetwork plaintext,
        @Nullable PeerNetwork verified,
        @Nullable PeerNetwork unverified,
        Supplier<MetadataImage> image)
        implements PeerNetwork {

    @Override
    public CompletionStage<PeerConnection> connect(String host, int port, Duration limit) {
        PeerNetwork network = networkFor(new PeerAddress(host, port), image.get());
        if (network == null) {
            return CompletableFuture.failedFuture(new PeerUnreachableException(
                    host + ":" + port + " uses TLS: set rowlock.listeners.peer.tls-configuration-name on this node",
                    false,
                    null));
        }
        return network.connect(host, port, limit);
    }

    private @Nullable PeerNetwork networkFor(PeerAddress address, MetadataImage now) {
        if (address.isSelfSigned(now)) {
            return unverified;
        }
        if (address.usesTls(now)) {
            return verified == null && address.nodes(now).stream().allMatch(node -> bindsProofs(node, now))
                    ? unverified
                    : verified;
        }
        // An address that is no longer registered gets TLS if this node has it.
        return verified != null && address.nodes(now).isEmpty() ? verified : plaintext;
    }

    /** Finds a running node that encrypts its traffic, but would connect to a self-signed listener in plaintext. */
    public static Optional<NodeInfo> needingCertificates(MetadataImage image) {
        return image.nodes().stream()
                .filter(node -> node.isServing() && !bindsProofs(node, image))
                .filter(node -> {
                    Endpoint peer = node.endpoints().get(NodeInfo.PEER_LISTENER);
                    return peer != null && peer.protocol().equals(SecurityProtocol.SSL.name());
                })
                .findFirst();
    }

    private static boolean bindsProofs(NodeInfo node, MetadataImage image) {
        return NodeFeatures.of(node, image).supported().isEnabled(Feature.SAFE_DEFAULTS);
    }
}
