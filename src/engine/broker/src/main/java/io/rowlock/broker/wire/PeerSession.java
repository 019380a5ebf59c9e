package io.rowlock.broker.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.rowlock.broker.security.peer.PeerAuthenticationException;
import io.rowlock.broker.security.peer.PeerAuthenticator;
import io.rowlock.broker.security.peer.PeerLogin;
import io.rowlock.net.Response;
import io.rowlock.net.server.Exchange;
import io.rowlock.net.server.ServerConnection;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.Headers;
import io.rowlock.protocol.MalformedMessageException;
import io.rowlock.protocol.MessageWriter;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.SaslAuthenticateRequest;
import io.rowlock.protocol.message.SaslAuthenticateResponse;
import java.time.Duration;

/**
 * The authentication state of a connection to the peer listener. Confined to the connection's event loop.
 *
 * <p>After a rotation, a connection that has proved the old secret is closed at its next request.
 *
 * <p>A self-signed listener serves plaintext until all nodes can encrypt. Such a connection is then closed at its next request or
 * deadline too.
 */
final class PeerSession {

    private record Reply(short version, int correlationId, SaslAuthenticateResponse body) implements Response {
        @Override
        public MessageWriter encode(ByteBufAllocator allocator) {
            MessageWriter out = new MessageWriter(allocator);
            out.writeInt(0);
            Headers.writeResponseHeader(out, ApiKey.SASL_AUTHENTICATE, version, correlationId);
            body.write(out, version);
            return out;
        }

        @Override
        public void release() {
            // The token is on the heap.
        }
    }

    private final ServerConnection connection;
    private final PeerAuthenticator authenticator;
    private final PeerLogin login;
    private final Duration timeout;
    private final PeerLogins logins;
    private final Runnable onAuthenticated;
    private Scheduler.Timer deadline;
    private boolean failed;

    PeerSession(
            ServerConnection connection,
            PeerAuthenticator authenticator,
            boolean selfSigned,
            Duration timeout,
            PeerLogins logins,
            Runnable onAuthenticated) {
        this.logins = logins;
        this.onAuthenticated = onAuthenticated;
        this.connection = connection;
        this.authenticator = authenticator;
        this.login = new PeerLogin(authenticator, selfSigned);
        this.timeout = timeout;
        connection.limitFrames(SaslSession.MAX_FRAME_BYTES);
        this.deadline = connection.scheduler().schedule(timeout, this::onDeadline);
    }

    /** Takes the frame, unless the connection may send other requests than those of the login. */
    boolean take(Exchange exchange) {
        if (login.isComplete() && login.lacksEncryption()) {
            connection.pause();
            connection.close();
            exchange.completeWithoutResponse();
            return true;
        }
        if (login.isComplete() && !login.isRevoked()) {
            return false;
        }
        try {
            if (login.isComplete()) {
                throw new MalformedMessageException("the connection was authenticated with a replaced cluster secret");
            }
            short api = Headers.apiKeyId(exchange.frame());
            if (api != ApiKey.SASL_AUTHENTICATE.id()) {
                throw new MalformedMessageException(
                        "API " + api + " was requested without authentication. This listener serves"
                                + " only the nodes of the cluster");
            }
            authenticate(exchange);
        } catch (MalformedMessageException | IndexOutOfBoundsException e) {
            fail(String.valueOf(e.getMessage()));
            connection.close();
            exchange.completeWithoutResponse();
        }
        return true;
    }

    private void authenticate(Exchange exchange) {
        ApiKey api = ApiKey.SASL_AUTHENTICATE;
        ByteBuf frame = exchange.frame();
        short version = Headers.apiVersion(frame);
        if (version < api.lowestVersion() || version > api.highestStableVersion()) {
            throw new MalformedMessageException("SaslAuthenticate version " + version + " is not served");
        }
        int correlationId = Headers.readRequestHeader(frame, api).correlationId();
        byte[] token = ((SaslAuthenticateRequest) api.readRequest(frame, version)).authBytes();
        SaslAuthenticateResponse response = new SaslAuthenticateResponse().setErrorMessage(null);
        try {
            response.setAuthBytes(login.evaluate(token, connection.localCertificate()));
        } catch (PeerAuthenticationException e) {
            fail(String.valueOf(e.getMessage()));
            response.setErrorCode(ErrorCode.SASL_AUTHENTICATION_FAILED.code())
                    .setErrorMessage("This listener serves only the nodes of the cluster");
        }
        if (login.isComplete()) {
            if (!login.isProvisional()) {
                deadline.cancel();
            }
            connection.limitFrames(Integer.MAX_VALUE);
            logins.add(login.nodeId());
            onAuthenticated.run();
        }
        exchange.respond(new Reply(version, correlationId, response));
        if (failed) {
            connection.drain();
        }
    }

    /**
     * Checks the replica id of a Fetch. The handler rejects one that has none.
     *
     * @throws MalformedMessageException if an authenticated node fetches in the name of another
     */
    void requireOwnNodeId(ApiMessage request) {
        if (request instanceof FetchRequest fetch
                && fetch.replicaState().replicaId() >= 0
                && fetch.replicaState().replicaId() != login.nodeId()) {
            String reason = "node " + login.nodeId() + " sent a Fetch with replica id "
                    + fetch.replicaState().replicaId();
            fail(reason);
            throw new MalformedMessageException(reason);
        }
    }

    private void onDeadline() {
        if (failed || (login.isComplete() && login.lacksEncryption())) {
            connection.close();
        } else if (!login.isComplete()) {
            fail("authentication did not complete within " + timeout.toMillis() + " ms");
            connection.close();
        } else {
            deadline = connection.scheduler().schedule(timeout, this::onDeadline);
        }
    }

    /** The connection never resumes, so requests that are pipelined behind the failure are not read. */
    private void fail(String reason) {
        failed = true;
        connection.pause();
        authenticator.recordFailure(connection.remoteAddress(), login.nodeId(), reason);
    }

    void closed() {
        deadline.cancel();
        if (login.isComplete()) {
            logins.remove(login.nodeId());
        }
    }
}
