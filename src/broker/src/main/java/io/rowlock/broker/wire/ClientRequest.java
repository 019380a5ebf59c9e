package io.rowlock.broker.wire;

import io.netty.buffer.ByteBufAllocator;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.api.ServedApi;
import io.rowlock.broker.security.Principal;
import io.rowlock.broker.security.acl.Access;
import io.rowlock.broker.security.quota.RequestMeter;
import io.rowlock.net.Response;
import io.rowlock.net.server.Exchange;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.Headers;
import io.rowlock.protocol.MessageWriter;
import io.rowlock.protocol.message.RequestHeader;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One request in flight. It is the handler's context, receives the handler's response, and encodes it. */
final class ClientRequest implements RequestContext, Consumer<ApiMessage>, Response {
    private final ClientConnection connection;
    private final Exchange exchange;
    private final ServedApi api;
    private final RequestHeader header;
    private final Principal principal;
    private final @Nullable RequestMeter meter;
    private final short responseVersion;
    private final RequestMetrics.Api metrics;
    private final long receivedAtNanos;
    private long delayedSinceNanos = RequestMetrics.NOT_TIMED;
    private long delayedNanos;
    private boolean noResponse;
    private @Nullable ApiMessage response;

    ClientRequest(
            ClientConnection connection,
            Exchange exchange,
            ServedApi api,
            RequestHeader header,
            short responseVersion,
            RequestMetrics.Api metrics) {
        this.connection = connection;
        this.exchange = exchange;
        this.api = api;
        this.header = header;
        this.principal = connection.principal();
        ConnectionThrottle throttle = connection.throttle();
        this.meter = throttle == null ? null : throttle.meter(api.key(), principal, header.clientId());
        this.responseVersion = responseVersion;
        this.metrics = metrics;
        this.receivedAtNanos = metrics.onRequest(header.correlationId());
    }

    /** Passes the decoded request to its handler. */
    void handle(ApiMessage body, int frameBytes) {
        noResponse = !api.handler().expectsResponse(body);
        if (meter != null) {
            meter.onRequest(body, frameBytes);
        }
        api.handler().handle(this, body, this);
        if (meter != null) {
            meter.onWorkDone();
            throttle(meter);
        }
    }

    /** Mutes the connection for the client's throttle time, and returns that time. */
    private Duration throttle(RequestMeter charged) {
        Duration time = charged.throttleTime();
        Objects.requireNonNull(connection.throttle()).mute(time);
        return time;
    }

    /** Clients understand {@code THROTTLING_QUOTA_EXCEEDED} from these versions on (KIP-599). */
    @Override
    public boolean admitMutations(int partitions) {
        boolean strict = switch (api.key()) {
            case CREATE_TOPICS -> apiVersion() >= 6;
            case CREATE_PARTITIONS -> apiVersion() >= 3;
            case DELETE_TOPICS -> apiVersion() >= 5;
            case STREAMS_GROUP_HEARTBEAT -> true;
            default -> false;
        };
        return meter == null || meter.admitMutations(partitions, strict);
    }

    /** Receives the response. Any thread. */
    @Override
    public void accept(ApiMessage message) {
        metrics.onResponse(receivedAtNanos, delayedNanos, this);
        if (!noResponse) {
            response = message;
            exchange.respond(this);
            return;
        }
        ResponseRecords.release(message);
        if (ResponseErrors.hasError(message)) {
            connection.closeWithWarning(exchange, "a request of " + api.key().apiName() + " with acks=0 failed");
        } else {
            exchange.completeWithoutResponse();
        }
    }

    @Override
    public MessageWriter encode(ByteBufAllocator allocator) {
        ApiMessage body = response;
        if (body == null) {
            throw new IllegalStateException("there is no response to " + api.key());
        }
        if (meter != null) {
            meter.onResponse(body);
            body.applyThrottleTime((int) throttle(meter).toMillis(), responseVersion);
        }
        MessageWriter out = new MessageWriter(allocator);
        try {
            out.writeInt(0);
            Headers.writeResponseHeader(out, api.key(), responseVersion, header.correlationId());
            body.write(out, responseVersion);
            Map<Short, Integer> errors = out.errors();
            if (!errors.isEmpty()) {
                errors.forEach(metrics::onErrors);
            }
        } catch (RuntimeException | Error e) {
            out.release();
            throw e;
        }
        return out;
    }

    @Override
    public void release() {
        ApiMessage sent = response;
        if (sent != null) {
            ResponseRecords.release(sent);
        }
    }

    @Override
    public short apiVersion() {
        return header.requestApiVersion();
    }

    @Override
    public @Nullable String clientId() {
        return header.clientId();
    }

    @Override
    public Principal principal() {
        return principal;
    }

    @Override
    public Access access() {
        return connection.access(principal, api.key());
    }

    @Override
    public boolean isTimed() {
        return receivedAtNanos != RequestMetrics.NOT_TIMED;
    }

    @Override
    public void markDelayed() {
        if (isTimed()) {
            delayedSinceNanos = metrics.now();
        }
    }

    @Override
    public void markResumed() {
        if (delayedSinceNanos != RequestMetrics.NOT_TIMED) {
            delayedNanos += metrics.now() - delayedSinceNanos;
            delayedSinceNanos = RequestMetrics.NOT_TIMED;
        }
    }

    @Override
    public String listener() {
        return connection.listener();
    }

    @Override
    public @Nullable InetSocketAddress clientAddress() {
        return exchange.connection().remoteAddress();
    }

    @Override
    public Scheduler scheduler() {
        return exchange.connection().scheduler();
    }

    @Override
    public <T> T attachment(Class<T> type, Supplier<T> create) {
        return connection.attachment(type, create);
    }

    @Override
    public void onClose(Runnable action) {
        connection.onClose(action);
    }

    @Override
    public void closeConnection(String why) {
        connection.closeWithWarning(exchange, why);
    }

    @Override
    public void execute(Runnable task) {
        exchange.connection().loop().execute(task);
    }

    @Override
    public String toString() {
        return api.key() + " v" + apiVersion() + " #" + header.correlationId() + " of " + clientId();
    }
}
