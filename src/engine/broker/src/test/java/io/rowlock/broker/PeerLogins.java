package io.rowlock.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.security.ClusterSecret;
import io.rowlock.broker.cluster.security.ClusterSecrets;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.wire.RawClient;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.SaslAuthenticateRequest;
import io.rowlock.protocol.message.SaslAuthenticateResponse;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The client's side of the challenge between nodes. It shares no code with the product, so it also pins the wire format. */
final class PeerLogins {

    private PeerLogins() {}

    static MetadataImage image(MetadataStore store) {
        return MetadataImage.EMPTY.apply(Wait.result(store.changesSince(0)));
    }

    /** Returns the image with a peer endpoint for a node that has registered none. */
    static MetadataImage withPeerPort(MetadataImage image, int nodeId, int port) {
        return withPeerPort(image, nodeId, port, "PLAINTEXT");
    }

    static MetadataImage withPeerPort(MetadataImage image, int nodeId, int port, String protocol) {
        NodeInfo node = Objects.requireNonNull(image.node(nodeId));
        NodeInfo listening = new NodeInfo(
                nodeId,
                node.brokerEpoch(),
                node.directoryId(),
                node.rack(),
                Map.of("peer", new Endpoint("127.0.0.1", port, protocol)),
                node.state());
        return image.apply(new MetadataDelta(
                image.version() + 1, false, image.clusterId(), List.of(listening), List.of(), Set.of()));
    }

    static ClusterSecret secret(MetadataStore store) {
        return image(store).entries().get(ClusterSecrets.STORED).orElseThrow().current();
    }

    static byte[] hello(int nodeId) {
        return ByteBuffer.allocate(37).put((byte) 1).putInt(nodeId).array();
    }

    static byte[] proof(ClusterSecret secret, String side, byte[] clientHello, byte[] serverHello) {
        byte[] label = ("rowlock peer " + side).getBytes(StandardCharsets.US_ASCII);
        return secret.sign(ByteBuffer.allocate(label.length + 74)
                .put(label)
                .put(clientHello)
                .put(serverHello)
                .array());
    }

    static SaslAuthenticateResponse send(RawClient client, byte[] token) throws IOException {
        client.send(ApiKey.SASL_AUTHENTICATE, 2, 0, new SaslAuthenticateRequest().setAuthBytes(token));
        return (SaslAuthenticateResponse) client.receive(ApiKey.SASL_AUTHENTICATE, 2, 0);
    }

    /** Opens a connection that is authenticated as {@code nodeId}. */
    static RawClient connect(int port, int nodeId, MetadataStore store) throws IOException {
        RawClient client = new RawClient(port);
        ClusterSecret secret = secret(store);
        byte[] hello = hello(nodeId);
        byte[] serverHello = send(client, hello).authBytes();
        assertThat(send(client, proof(secret, "client", hello, serverHello)).authBytes())
                .isEqualTo(proof(secret, "server", hello, serverHello));
        return client;
    }
}
