package io.rowlock.broker.security.peer;

import io.rowlock.broker.security.peer.PeerChallenge.Side;
import org.jspecify.annotations.Nullable;

/** The listener's side of a {@link PeerChallenge}. Not thread-safe. */
public final class PeerLogin {

    private final PeerAuthenticator authenticator;
    private @Nullable PeerChallenge challenge;
    private int nodeId = -1;
    private boolean complete;

    public PeerLogin(PeerAuthenticator authenticator) {
        this.authenticator = authenticator;
    }

    /**
     * Returns the response to the client's next token.
     *
     * @throws PeerAuthenticationException if the token is wrong. The caller must then close the connection
     */
    public byte[] evaluate(byte[] token) {
        if (challenge == null) {
            nodeId = PeerChallenge.nodeId(token);
            byte[] hello = authenticator.hello();
            challenge = new PeerChallenge(authenticator.secret(), token, hello);
            return hello;
        }
        challenge.verify(Side.CLIENT, token);
        complete = true;
        return challenge.proof(Side.SERVER);
    }

    /** The client's node id, or -1 before its hello. It is only a claim until the login {@linkplain #isComplete is complete}. */
    public int nodeId() {
        return nodeId;
    }

    public boolean isComplete() {
        return complete;
    }
}
