package io.rowlock.broker.security.peer;

import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.security.ClusterSecret;
import io.rowlock.broker.security.peer.PeerChallenge.Side;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.net.peer.PeerUnreachableException;
import io.rowlock.ports.Clock;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.SaslAuthenticateRequest;
import io.rowlock.protocol.message.SaslAuthenticateResponse;
import java.net.InetSocketAddress;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Runs a {@link PeerChallenge} on each new connection to a peer, before the caller receives it. Thread-safe. */
public record AuthenticatedNetwork(PeerNetwork network, PeerAuthenticator authenticator, Clock clock)
        implements PeerNetwork {

    private static final short API_VERSION = 2;

    /** Follows the limit on connecting. The peer is reachable by then, and a retry would only add to the load that makes it slow. */
    private static final Duration AUTHENTICATION_TIMEOUT = Duration.ofSeconds(10);

    @Override
    public CompletionStage<PeerConnection> connect(String host, int port, Duration limit) {
        PeerAddress address = new PeerAddress(host, port);
        List<NodeInfo> targets = address.nodes(authenticator.image());
        return network.connect(host, port, limit)
                .thenCompose(connection -> authenticate(connection, address, targets)
                        .exceptionallyCompose(failure -> {
                            connection.close();
                            return CompletableFuture.failedFuture(onFailure(host, port, failure));
                        }));
    }

    private CompletionStage<PeerConnection> authenticate(
            PeerConnection connection, PeerAddress address, List<NodeInfo> targets) {
        long deadline = clock.monotonicNanos() + AUTHENTICATION_TIMEOUT.toNanos();
        Certificate certificate = connection.unverifiedCertificate();
        byte[] hello = authenticator.hello(certificate != null);
        return send(connection, hello, deadline).thenCompose(serverHello -> {
            int server = PeerChallenge.nodeId(serverHello);
            // Otherwise this address could relay the challenge to any other node.
            if (targets.stream().noneMatch(node -> node.id() == server)) {
                throw new PeerAuthenticationException(
                        "node " + server + " responded, but is not registered at that address");
            }
            ClusterSecret secret = authenticator.secrets().current();
            PeerChallenge challenge = new PeerChallenge(secret, hello, serverHello, certificate);
            return send(connection, challenge.proof(Side.CLIENT), deadline).thenApply(proof -> {
                if (!challenge.matches(Side.SERVER, proof)) {
                    throw PeerChallenge.mismatch();
                }
                authenticator.connected(connection, address, secret);
                return connection;
            });
        });
    }

    private CompletionStage<byte[]> send(PeerConnection connection, byte[] token, long deadline) {
        Duration remaining = Duration.ofNanos(Math.max(0, deadline - clock.monotonicNanos()));
        return connection
                .send(
                        ApiKey.SASL_AUTHENTICATE,
                        API_VERSION,
                        new SaslAuthenticateRequest().setAuthBytes(token),
                        remaining)
                .thenApply(message -> {
                    SaslAuthenticateResponse response = (SaslAuthenticateResponse) message;
                    if (response.errorCode() != 0) {
                        throw new PeerAuthenticationException(
                                "the peer rejected this node; check that both use the same database, and that no proxy terminates their TLS");
                    }
                    return response.authBytes();
                });
    }

    private PeerUnreachableException onFailure(String host, int port, Throwable failure) {
        Throwable cause = Stages.cause(failure);
        String message = "authentication with " + host + ":" + port + " failed: " + cause.getMessage();
        if (cause instanceof PeerAuthenticationException) {
            authenticator.recordFailure(InetSocketAddress.createUnresolved(host, port), -1, message);
        }
        return new PeerUnreachableException(message, false, cause);
    }
}
