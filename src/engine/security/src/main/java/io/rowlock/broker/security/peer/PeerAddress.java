package io.rowlock.broker.security.peer;

import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.security.SecurityProtocol;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The address of a peer listener, and what the metadata says about it. */
public record PeerAddress(String host, int port) {

    /** There can be several, because a node that is down keeps its registration. */
    public List<NodeInfo> nodes(MetadataImage image) {
        return image.nodes().stream()
                .filter(node -> {
                    Endpoint peer = node.endpoints().get(NodeInfo.PEER_LISTENER);
                    return peer != null && peer.port() == port && peer.host().equals(host);
                })
                .toList();
    }

    public boolean usesTls(MetadataImage image) {
        return endpoints(image).anyMatch(peer -> peer.kafkaProtocol().equals(SecurityProtocol.SSL.name()));
    }

    public boolean isSelfSigned(MetadataImage image) {
        return endpoints(image).anyMatch(Endpoint::isSelfSigned);
    }

    private Stream<Endpoint> endpoints(MetadataImage image) {
        return nodes(image).stream()
                .map(node -> Objects.requireNonNull(node.endpoints().get(NodeInfo.PEER_LISTENER)));
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
