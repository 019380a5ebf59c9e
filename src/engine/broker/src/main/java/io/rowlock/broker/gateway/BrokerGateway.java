package io.rowlock.broker.gateway;

import io.netty.buffer.Unpooled;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.access.acl.Authorizer;
import io.rowlock.broker.wire.GatewayService;
import io.rowlock.broker.wire.HeapMessages;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.MessageWriter;
import io.rowlock.protocol.UnsupportedVersionException;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.GatewayRequest;
import io.rowlock.protocol.message.GatewayResponse;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The {@link RequestGateway} of a broker. It encodes local requests too, so that they behave exactly like forwarded ones. */
public final class BrokerGateway implements RequestGateway {

    private final int nodeId;
    private final GatewayService local;
    private final RequestForwarder remote;
    private final Authorizer authorizer;
    private final CallerLogins logins;
    private final CallerThrottles throttles;

    public BrokerGateway(
            int nodeId,
            GatewayService local,
            RequestForwarder remote,
            Authorizer authorizer,
            CallerLogins logins,
            CallerThrottles throttles) {
        this.nodeId = nodeId;
        this.local = local;
        this.remote = remote;
        this.authorizer = authorizer;
        this.logins = logins;
        this.throttles = throttles;
    }

    @Override
    public int nodeId() {
        return nodeId;
    }

    @Override
    public CompletionStage<ApiMessage> send(int target, Caller caller, ApiMessage request, short version) {
        GatewayRequest envelope;
        try {
            envelope = envelope(caller, request, version);
        } catch (UnsupportedVersionException | IllegalArgumentException e) {
            return CompletableFuture.failedFuture(new IllegalArgumentException(e.getMessage(), e));
        }
        ApiKey api = Objects.requireNonNull(ApiKey.forId(request.apiKey()));
        return (target == nodeId ? local.handle(envelope) : remote.send(target, envelope))
                .exceptionally(failure -> {
                    Throwable cause = Stages.cause(failure);
                    throw new NodeUnavailableException(target, String.valueOf(cause.getMessage()), cause);
                })
                .thenApply(response -> {
                    throttles.add(caller.principal(), Duration.ofMillis(response.delayMs()));
                    return unwrap(target, response, api, version);
                });
    }

    private static GatewayRequest envelope(Caller caller, ApiMessage request, short version) {
        MessageWriter body = HeapMessages.writer();
        request.write(body, version);
        InetAddress address = caller.address() == null ? null : caller.address().getAddress();
        int waitMs = request instanceof FetchRequest fetch ? Math.max(0, fetch.maxWaitMs()) : 0;
        return new GatewayRequest()
                .setPrincipalType(caller.principal().type())
                .setPrincipalName(caller.principal().name())
                .setClientAddress(address == null ? new byte[0] : address.getAddress())
                .setClientId(CLIENT_ID)
                .setRequestApiKey(request.apiKey())
                .setRequestApiVersion(version)
                .setFetchMaxBytes(FETCH_BYTES_MAX)
                .setFetchMaxWaitMs(Math.min(waitMs, FETCH_WAIT_MS_MAX))
                .setBody(HeapMessages.toBytes(body));
    }

    private static ApiMessage unwrap(int target, GatewayResponse response, ApiKey api, short version) {
        return switch (ErrorCode.forCode(response.errorCode())) {
            case NONE ->
                api.readResponse(Unpooled.unreleasableBuffer(Unpooled.wrappedBuffer(response.body())), version);
            case INVALID_REQUEST ->
                throw new IllegalArgumentException(
                        "Node " + target + " rejected " + api.apiName() + ": " + response.errorMessage());
            default -> throw new NodeUnavailableException(target, response.errorMessage(), null);
        };
    }

    @Override
    public Duration throttleTime(Caller caller) {
        return throttles.remaining(caller.principal());
    }

    @Override
    public boolean isAllowed(Caller caller, AclOperation operation, ResourceType type, String name) {
        return access(caller).permits(operation, type, name);
    }

    @Override
    public boolean authorize(Caller caller, AclOperation operation, ResourceType type, String name) {
        return access(caller).authorize(operation, type, name);
    }

    private Access access(Caller caller) {
        return authorizer.forConnection(caller.address()).access(caller.principal(), ApiKey.GATEWAY);
    }

    @Override
    public boolean isSecured() {
        return authorizer.isEnforced();
    }

    /** Whether a caller may go without a login: security is off, or {@code User:ANONYMOUS} is a super user. */
    public boolean admitsAnonymous() {
        return !isSecured() || authorizer.isSuperUser(Principal.ANONYMOUS);
    }

    public CallerLogins logins() {
        return logins;
    }
}
