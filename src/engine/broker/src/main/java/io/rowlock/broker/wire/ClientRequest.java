package io.rowlock.broker.wire;

import io.netty.buffer.ByteBufAllocator;
import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.access.quota.RequestMeter;
import io.rowlock.broker.api.ServedApi;
import io.rowlock.net.Response;
import io.rowlock.net.server.Exchange;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.Headers;
import io.rowlock.protocol.MessageWriter;
import io.rowlock.protocol.message.RequestHeader;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A request that arrived on a connection. It encodes its response as a frame. */
final class ClientRequest extends ServedRequest implements Response {
    private final ClientConnection connection;
    private final Exchange exchange;
    private final short responseVersion;
    private boolean noResponse;
    private @Nullable ApiMessage response;

    ClientRequest(
            ClientConnection connection,
            Exchange exchange,
            ServedApi api,
            RequestHeader header,
            short responseVersion,
            RequestMetrics.Api metrics) {
        super(api, header, connection.principal(), meter(connection, api, header), metrics);
        this.connection = connection;
        this.exchange = exchange;
        this.responseVersion = responseVersion;
    }

    private static @Nullable RequestMeter meter(ClientConnection connection, ServedApi api, RequestHeader header) {
        ConnectionThrottle throttle = connection.throttle();
        return throttle == null ? null : throttle.meter(api.key(), connection.principal(), header.clientId());
    }

    @Override
    void handle(ApiMessage body, int frameBytes) {
        noResponse = !api.handler().expectsResponse(body);
        super.handle(body, frameBytes);
    }

    @Override
    void throttle(Duration time) {
        Objects.requireNonNull(connection.throttle()).mute(time);
    }

    @Override
    void respond(ApiMessage message) {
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
        MessageWriter out = new MessageWriter(allocator);
        try {
            out.writeInt(0);
            Headers.writeResponseHeader(out, api.key(), responseVersion, header.correlationId());
            writeResponse(out, body, responseVersion);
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
    public boolean hasOwnCredentials() {
        return connection.hasOwnCredentials();
    }

    @Override
    public boolean usedStoredPassword() {
        return connection.usedStoredPassword();
    }

    @Override
    public Access access() {
        return connection.access(principal(), api.key());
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
}
