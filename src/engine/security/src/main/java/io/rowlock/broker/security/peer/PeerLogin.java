package io.rowlock.broker.security.peer;

import io.rowlock.broker.cluster.security.ClusterSecret;
import io.rowlock.broker.security.peer.PeerChallenge.Side;
import java.security.cert.Certificate;
import org.jspecify.annotations.Nullable;

/** The listener's side of a {@link PeerChallenge}. Not thread-safe. */
public final class PeerLogin {

    private final PeerAuthenticator authenticator;
    private final boolean selfSigned;
    private final byte[] serverHello;
    private byte @Nullable [] clientHello;
    private int nodeId = -1;
    private @Nullable ClusterSecret proved;

    /** @param selfSigned whether the listener has a key of its own, which only a bound proof authenticates */
    public PeerLogin(PeerAuthenticator authenticator, boolean selfSigned) {
        this.selfSigned = selfSigned;
        this.authenticator = authenticator;
        this.serverHello = authenticator.hello(false);
    }

    /**
     * Returns the response to the client's next token. The listener proves the secret that the client has proved.
     *
     * @param certificate the one that the listener has presented on this connection, if any
     * @throws PeerAuthenticationException if the token is wrong. The caller must then close the connection
     */
    public byte[] evaluate(byte[] token, @Nullable Certificate certificate) {
        if (clientHello == null) {
            nodeId = PeerChallenge.nodeId(token);
            clientHello = token;
            return serverHello;
        }
        boolean bound = PeerChallenge.isBound(clientHello);
        if (bound && certificate == null) {
            throw new PeerAuthenticationException("the other node uses TLS, but a proxy has terminated it");
        }
        if (lacksEncryption()) {
            throw new PeerAuthenticationException("the other node does not encrypt the connection");
        }
        for (ClusterSecret secret : authenticator.secrets().accepted()) {
            PeerChallenge challenge = new PeerChallenge(secret, clientHello, serverHello, bound ? certificate : null);
            if (challenge.matches(Side.CLIENT, token)) {
                proved = secret;
                return challenge.proof(Side.SERVER);
            }
        }
        throw PeerChallenge.mismatch();
    }

    /** The client's node id, or -1 before its hello. It is only a claim until the login {@linkplain #isComplete is complete}. */
    public int nodeId() {
        return nodeId;
    }

    public boolean isComplete() {
        return proved != null;
    }

    /** Whether the client does without the encryption that this listener requires once all nodes support it. */
    public boolean isProvisional() {
        return selfSigned && (clientHello == null || !PeerChallenge.isBound(clientHello));
    }

    public boolean lacksEncryption() {
        return isProvisional() && authenticator.requiresEncryption();
    }

    /** Whether a rotation has removed the secret that the client proved. */
    public boolean isRevoked() {
        return proved != null && !authenticator.accepts(proved);
    }
}
