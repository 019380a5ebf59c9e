package io.rowlock.broker.wire;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.quota.QuotaManager;
import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.api.ServedApi;
import io.rowlock.broker.peer.PeerService;
import io.rowlock.net.BoundedLog;
import io.rowlock.net.VertxInternals;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ElementLimit;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.MalformedMessageException;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.GatewayRequest;
import io.rowlock.protocol.message.GatewayResponse;
import io.rowlock.protocol.message.RequestHeader;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Serves the requests of all nodes' gateways, including this node's, with the APIs of a client listener. Thread-safe. */
public final class GatewayService implements PeerService<GatewayRequest, GatewayResponse> {

    /** How long a request may take. It exceeds the usual timeout of 30 s inside requests. */
    public static final Duration TIMEOUT = Duration.ofSeconds(35);

    /** A request continues after its HTTP client has disconnected, so the bound on HTTP requests does not cover it. */
    public static final int RUNNING_MAX = 4096;

    static final String STOPPING = "it is stopping";

    private static final int EPOCH_WITHOUT_SESSION = -1;

    /**
     * The components that a client listener uses.
     *
     * @param listener the name of the listener whose addresses the responses contain
     * @param readers runs blocking disk reads
     */
    public record Pipeline(
            Vertx vertx,
            String listener,
            ApiTable apis,
            QuotaManager quotas,
            RequestMetrics metrics,
            Executor readers,
            BoundedLog log) {}

    private final AtomicInteger correlationIds = new AtomicInteger();
    private final Map<ForwardedRequest, CompletableFuture<GatewayResponse>> running = new ConcurrentHashMap<>();
    private volatile @Nullable Pipeline pipeline;
    private volatile boolean stopped;

    /** Starts to serve requests. Only the first call counts. */
    public synchronized void open(Pipeline opened) {
        if (pipeline == null) {
            pipeline = opened;
        }
    }

    /** Ends the running requests with an error, and rejects later ones. */
    public CompletionStage<Void> stop() {
        stopped = true;
        CompletableFuture<?>[] results = running.values().toArray(CompletableFuture<?>[]::new);
        running.keySet().forEach(request -> request.closeConnection(STOPPING));
        return CompletableFuture.allOf(results);
    }

    @Override
    public CompletionStage<GatewayResponse> handle(GatewayRequest envelope) {
        Pipeline open = pipeline;
        if (open == null || stopped) {
            return completedFuture(error(ErrorCode.BROKER_NOT_AVAILABLE, stopped ? STOPPING : "it is starting"));
        }
        EventLoop loop = VertxInternals.eventLoopGroup(open.vertx()).next();
        return completedFuture(envelope).thenComposeAsync(any -> decodeAndRun(open, loop, envelope), loop);
    }

    private CompletionStage<GatewayResponse> decodeAndRun(Pipeline open, EventLoop loop, GatewayRequest envelope) {
        if (running.size() >= RUNNING_MAX) {
            return completedFuture(error(
                    ErrorCode.BROKER_NOT_AVAILABLE, "it already runs " + RUNNING_MAX + " requests of HTTP clients"));
        }
        ServedApi api = open.apis().find(ListenerKind.CLIENT, envelope.requestApiKey());
        short version = envelope.requestApiVersion();
        if (api == null || !api.serves(version)) {
            return invalid("version " + version + " of API " + envelope.requestApiKey() + " is not served");
        }
        ApiMessage body;
        InetSocketAddress client;
        try {
            body = ElementLimit.within(
                    ClientConnection.REQUEST_ELEMENTS_MAX,
                    () -> api.key().readRequest(Unpooled.wrappedBuffer(envelope.body()), version));
            client = address(envelope.clientAddress());
        } catch (MalformedMessageException | IndexOutOfBoundsException | UnknownHostException e) {
            return invalid(String.valueOf(e.getMessage()));
        }
        if (!api.handler().expectsResponse(body)) {
            return invalid("the request expects no response; set acks to 1 or -1");
        }
        if (body instanceof FetchRequest fetch) {
            fetch.setMaxBytes(Math.min(fetch.maxBytes(), envelope.fetchMaxBytes()))
                    .setMaxWaitMs(Math.min(fetch.maxWaitMs(), envelope.fetchMaxWaitMs()))
                    .setSessionEpoch(EPOCH_WITHOUT_SESSION);
        }
        RequestHeader header = new RequestHeader()
                .setRequestApiVersion(version)
                .setCorrelationId(correlationIds.getAndIncrement())
                .setClientId(envelope.clientId());
        Principal principal = new Principal(envelope.principalType(), envelope.principalName());
        RequestMetrics.Api metrics = open.metrics().of(ListenerKind.CLIENT, api.key());
        return run(new ForwardedRequest(open, loop, api, header, principal, client, metrics), body, envelope);
    }

    private CompletionStage<GatewayResponse> run(ForwardedRequest request, ApiMessage body, GatewayRequest envelope) {
        CompletionStage<GatewayResponse> result = request.run(body, envelope.body().length, TIMEOUT);
        running.put(request, result.toCompletableFuture());
        if (stopped) {
            request.closeConnection(STOPPING);
        }
        return result.whenComplete((response, failure) -> running.remove(request));
    }

    private static @Nullable InetSocketAddress address(byte[] bytes) throws UnknownHostException {
        return bytes.length == 0 ? null : new InetSocketAddress(InetAddress.getByAddress(bytes), 0);
    }

    private static CompletionStage<GatewayResponse> invalid(String reason) {
        return completedFuture(error(ErrorCode.INVALID_REQUEST, reason));
    }

    static GatewayResponse error(ErrorCode error, String reason) {
        return new GatewayResponse().setErrorCode(error.code()).setErrorMessage(reason);
    }
}
