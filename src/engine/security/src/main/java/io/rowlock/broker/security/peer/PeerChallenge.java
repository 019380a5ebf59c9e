package io.rowlock.broker.security.peer;

import io.rowlock.broker.cluster.security.ClusterSecret;
import io.rowlock.ports.SecureBytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import org.jspecify.annotations.Nullable;

/**
 * One mutual challenge. Its 4 tokens travel in 2 SaslAuthenticate exchanges:
 *
 * <pre>
 * client: hello = version (1 byte), node id (4), nonce (32)
 * server: hello
 * client: HMAC(secret, "client", client hello, server hello)
 * server: HMAC(secret, "server", client hello, server hello)
 * </pre>
 *
 * The nonces prevent replay, and the direction prevents reflection. The client proves itself first, so a caller without the secret
 * obtains no HMAC from the listener.
 *
 * <p>A client that has accepted the listener's certificate without a trust store sends a hello of version 2. Both HMACs then end
 * with the public key of that certificate. A relay that terminates TLS presents another key, so its proofs do not match.
 */
final class PeerChallenge {

    enum Side {
        CLIENT("rowlock peer client"),
        SERVER("rowlock peer server");

        private final String label;

        Side(String label) {
            this.label = label;
        }
    }

    private static final byte VERSION = 1;
    private static final byte BOUND_VERSION = 2;
    private static final int HELLO_BYTES = 37;

    private final ClusterSecret secret;
    private final byte[] clientHello;
    private final byte[] serverHello;
    private final byte[] listenerKey;

    /** @param certificate the listener's, as this side sees it. Null unless the client's hello {@link #isBound} */
    PeerChallenge(ClusterSecret secret, byte[] clientHello, byte[] serverHello, @Nullable Certificate certificate) {
        this.listenerKey =
                certificate == null ? new byte[0] : certificate.getPublicKey().getEncoded();
        this.secret = secret;
        this.clientHello = clientHello;
        this.serverHello = serverHello;
    }

    static byte[] hello(int nodeId, boolean bound) {
        return ByteBuffer.wrap(SecureBytes.next(HELLO_BYTES))
                .put(bound ? BOUND_VERSION : VERSION)
                .putInt(nodeId)
                .array();
    }

    static boolean isBound(byte[] hello) {
        return hello[0] == BOUND_VERSION;
    }

    /** Returns the node id that a hello claims. */
    static int nodeId(byte[] hello) {
        if (hello.length != HELLO_BYTES
                || (hello[0] != VERSION && !isBound(hello))
                || ByteBuffer.wrap(hello).getInt(1) < 0) {
            throw new PeerAuthenticationException("the token is not the hello of a Rowlock node");
        }
        return ByteBuffer.wrap(hello).getInt(1);
    }

    byte[] proof(Side side) {
        byte[] label = side.label.getBytes(StandardCharsets.US_ASCII);
        return secret.sign(ByteBuffer.allocate(label.length + 2 * HELLO_BYTES + listenerKey.length)
                .put(label)
                .put(clientHello)
                .put(serverHello)
                .put(listenerKey)
                .array());
    }

    boolean matches(Side side, byte[] proof) {
        return MessageDigest.isEqual(proof(side), proof);
    }

    static PeerAuthenticationException mismatch() {
        return new PeerAuthenticationException("the proof does not match this cluster's secret");
    }
}
