package io.rowlock.broker.wire;

import static java.lang.System.Logger.Level.WARNING;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.access.acl.ConnectionAuthorizer;
import io.rowlock.broker.access.quota.QuotaManager;
import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.ApiVersionsHandler;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.api.ServedApi;
import io.rowlock.broker.records.produce.ProduceOverhead;
import io.rowlock.broker.security.ListenerSecurity;
import io.rowlock.broker.security.sasl.Authenticator;
import io.rowlock.net.BoundedLog;
import io.rowlock.net.server.Exchange;
import io.rowlock.net.server.RequestHandler;
import io.rowlock.net.server.ServerConnection;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ElementLimit;
import io.rowlock.protocol.Headers;
import io.rowlock.protocol.MalformedMessageException;
import io.rowlock.protocol.message.RequestHeader;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of one connection, which decodes its requests and dispatches them to handlers. As in Kafka, an unknown API,
 * an unsupported version or malformed bytes close the connection. Only ApiVersions gets a response for an unsupported
 * version. Confined to the connection's event loop.
 */
final class ClientConnection implements RequestHandler {
    /**
     * The maximum size of a request, excluding records. Small fields need many times their size on the heap once
     * decoded, while records stay in the frame.
     */
    static final int REQUEST_OVERHEAD_BYTES_MAX = 8 << 20;

    /** The maximum array elements in a request: enough for a fetch of 200,000 partitions and their topics. */
    static final int REQUEST_ELEMENTS_MAX = 250_000;

    private static final short UNSUPPORTED_RESPONSE_VERSION = 0;

    private final ServerConnection connection;
    private final String listener;
    private final ListenerKind kind;
    private final ListenerSecurity security;
    private final ApiTable apis;
    private final RequestMetrics metrics;
    private final BoundedLog log;
    private final PendingLogins pendingLogins;
    private final Runnable close;
    private final boolean needsLogin;
    /** Null if the listener does not use SASL. */
    private final @Nullable SaslSession sasl;
    /** Null on a client listener. */
    private final @Nullable PeerSession peer;

    /** Null for peers, which have no quotas. */
    private final @Nullable ConnectionThrottle throttle;

    private final ConnectionAuthorizer authorizer;
    private final ConnectionAttachments attachments = new ConnectionAttachments();
    private Principal principal = Principal.ANONYMOUS;
    private boolean delegated;
    private boolean storedPassword;

    ClientConnection(
            ServerConnection connection,
            String listener,
            ListenerKind kind,
            ListenerSecurity security,
            @Nullable Authenticator authenticator,
            @Nullable QuotaManager quotas,
            PendingLogins pendingLogins,
            PeerLogins peerLogins,
            ApiTable apis,
            RequestMetrics metrics,
            BoundedLog log) {
        this.connection = connection;
        this.listener = listener;
        this.kind = kind;
        this.security = security;
        this.apis = apis;
        this.metrics = metrics;
        this.log = log;
        this.pendingLogins = pendingLogins;
        this.close = connection::close;
        this.peer = kind == ListenerKind.PEER
                ? new PeerSession(
                        connection,
                        Objects.requireNonNull(authenticator).peers(),
                        security.isSelfSigned(),
                        authenticator.settings().timeout(),
                        peerLogins,
                        this::admit)
                : null;
        this.throttle = quotas == null ? null : new ConnectionThrottle(connection, quotas);
        this.sasl = security.protocol().usesSasl()
                ? new SaslSession(this, connection, Objects.requireNonNull(authenticator))
                : null;
        this.authorizer = apis.authorizer().forConnection(connection.remoteAddress());
        this.needsLogin = sasl != null || peer != null;
        if (needsLogin || security.tls() != null) {
            pendingLogins.add(close);
            connection.receiver().useSeparateMemory(bytes -> pendingLogins.charge(close, bytes));
        }
    }

    /** Called when the TLS handshake is accepted. */
    void handshakeAccepted() {
        if (!needsLogin) {
            admit();
        }
    }

    /** Ends the limits of a pending login. */
    private void admit() {
        pendingLogins.remove(close);
        connection.receiver().useSharedMemory();
    }

    @Override
    public void handle(Exchange exchange) {
        if ((sasl != null && sasl.takeRawToken(exchange)) || (peer != null && peer.take(exchange))) {
            return;
        }
        int frameBytes = exchange.frame().readableBytes();
        ClientRequest request;
        ApiMessage body;
        try {
            ByteBuf frame = exchange.frame();
            ServedApi api = served(frame);
            if (sasl != null) {
                sasl.admit(api.key());
            }
            short version = Headers.apiVersion(frame);
            RequestHeader header = Headers.readRequestHeader(frame, api.key());
            if (!api.serves(version)) {
                rejectVersion(exchange, api, header);
                return;
            }
            if (api.key() == ApiKey.PRODUCE) {
                requireMostlyRecords(frame, version);
            }
            request = new ClientRequest(this, exchange, api, header, version, metrics.of(kind, api.key()));
            body = ElementLimit.within(REQUEST_ELEMENTS_MAX, () -> api.key().readRequest(frame, version));
            if (peer != null) {
                peer.requireOwnNodeId(body);
            }
        } catch (MalformedMessageException | IndexOutOfBoundsException e) {
            closeWithWarning(exchange, String.valueOf(e.getMessage()));
            return;
        }
        if (sasl == null || !sasl.take(exchange, request, body)) {
            request.handle(body, frameBytes);
        }
    }

    private ServedApi served(ByteBuf frame) {
        short id = Headers.apiKeyId(frame);
        ServedApi api = apis.find(kind, id);
        if (api == null) {
            throw new MalformedMessageException("API " + id + " is not served on the listener " + listener);
        }
        if (frame.readableBytes() > REQUEST_OVERHEAD_BYTES_MAX && api.key() != ApiKey.PRODUCE) {
            throw new MalformedMessageException("a request of " + api.key().apiName() + " takes "
                    + frame.readableBytes() + " bytes; at most " + REQUEST_OVERHEAD_BYTES_MAX + " are accepted");
        }
        return api;
    }

    private static void requireMostlyRecords(ByteBuf body, short version) {
        if (body.readableBytes() > REQUEST_OVERHEAD_BYTES_MAX
                && !ProduceOverhead.within(REQUEST_OVERHEAD_BYTES_MAX, body, version)) {
            throw new MalformedMessageException("a Produce request exceeds the limit of " + REQUEST_OVERHEAD_BYTES_MAX
                    + " bytes, not counting its records");
        }
    }

    private void rejectVersion(Exchange exchange, ServedApi api, RequestHeader header) {
        if (api.key() != ApiKey.API_VERSIONS) {
            throw new MalformedMessageException(api.key().apiName() + " version " + header.requestApiVersion()
                    + " is not served, only " + api.lowest() + " to " + api.highest());
        }
        new ClientRequest(this, exchange, api, header, UNSUPPORTED_RESPONSE_VERSION, metrics.of(kind, api.key()))
                .accept(ApiVersionsHandler.unsupportedVersion(api));
    }

    /** Closes the connection without a response, and logs the reason. Any thread. */
    void closeWithWarning(Exchange exchange, String reason) {
        log.log(
                WARNING,
                () -> "closing the connection of " + connection.remoteAddress() + " to the listener " + listener + ": "
                        + reason);
        connection.close();
        exchange.completeWithoutResponse();
    }

    @Override
    public void closed() {
        pendingLogins.remove(close);
        if (sasl != null) {
            sasl.closed();
        }
        if (peer != null) {
            peer.closed();
        }
        attachments.close();
    }

    String listener() {
        return listener;
    }

    ListenerSecurity security() {
        return security;
    }

    /** ACLs do not apply to peers, which authenticate as nodes. */
    Access access(Principal identity, ApiKey api) {
        return kind == ListenerKind.PEER ? Access.UNRESTRICTED : authorizer.access(identity, api);
    }

    @Nullable
    ConnectionThrottle throttle() {
        return throttle;
    }

    Principal principal() {
        return principal;
    }

    /** Marks the connection for good, even if it later authenticates again with a password. */
    void usedDelegationToken() {
        delegated = true;
    }

    void markStoredPassword() {
        storedPassword = true;
    }

    boolean usedStoredPassword() {
        return storedPassword;
    }

    boolean hasOwnCredentials() {
        return !delegated && !principal.equals(Principal.ANONYMOUS);
    }

    /** Sets the principal of all later requests. */
    void authenticated(Principal identity) {
        principal = identity;
        if (sasl != null) {
            admit();
        }
    }

    <T> T attachment(Class<T> type, Supplier<T> create) {
        assertOwned();
        return attachments.get(type, create);
    }

    void onClose(Runnable action) {
        assertOwned();
        attachments.onClose(action);
    }

    /** Handlers reach all their state of a connection through its attachments. */
    private void assertOwned() {
        assert connection.loop().inEventLoop() : "a connection's state is accessed outside its event loop";
    }
}
