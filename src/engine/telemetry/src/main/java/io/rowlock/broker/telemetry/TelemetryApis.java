package io.rowlock.broker.telemetry;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.ClientSoftware;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.net.BoundedLog;
import io.rowlock.ports.Clock;
import io.rowlock.ports.SecureBytes;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.GetTelemetrySubscriptionsRequest;
import io.rowlock.protocol.message.GetTelemetrySubscriptionsResponse;
import io.rowlock.protocol.message.PushTelemetryRequest;
import io.rowlock.protocol.message.PushTelemetryResponse;
import io.rowlock.protocol.record.CompressedBytes;
import io.rowlock.protocol.record.CompressionType;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** GetTelemetrySubscriptions and PushTelemetry. As in Kafka, they need no ACL. Thread-safe. */
public final class TelemetryApis {

    private static final System.Logger LOG = System.getLogger(TelemetryApis.class.getName());
    private static final int LOG_LINES_MAX = 10;
    private static final UUID NO_ID = new UUID(0, 0);

    /** In Kafka's order of preference. */
    private static final List<Byte> COMPRESSION_TYPES = Stream.of(
                    CompressionType.ZSTD, CompressionType.LZ4, CompressionType.GZIP, CompressionType.SNAPPY)
            .map(type -> (byte) type.id())
            .toList();

    private final Supplier<MetadataImage> image;
    private final PushingClients clients;
    private final int maxBytes;
    private final TelemetryQueue queue;
    private final BoundedLog log;

    /** @param workers matches patterns and decodes pushes */
    public TelemetryApis(
            Supplier<MetadataImage> image, PushingClients clients, int maxBytes, Executor workers, Clock clock) {
        this.image = image;
        this.clients = clients;
        this.maxBytes = maxBytes;
        this.queue = new TelemetryQueue(workers, clock);
        this.log = new BoundedLog(LOG, clock, LOG_LINES_MAX, Duration.ofMinutes(1));
    }

    public void register(ApiTable.Builder apis) {
        ApiHandler<GetTelemetrySubscriptionsRequest, GetTelemetrySubscriptionsResponse> get = this::get;
        ApiHandler<PushTelemetryRequest, PushTelemetryResponse> push = this::push;
        apis.serve(ApiKey.GET_TELEMETRY_SUBSCRIPTIONS, AuthorizationRule.open(), get, ListenerKind.CLIENT);
        apis.serve(ApiKey.PUSH_TELEMETRY, AuthorizationRule.open(), push, ListenerKind.CLIENT);
        apis.advertiseTelemetryWhile(
                () -> !Subscriptions.in(image.get()).names().isEmpty());
    }

    /** Stores nothing, so a client that no subscription matches takes no memory. */
    private void get(
            RequestContext context,
            GetTelemetrySubscriptionsRequest request,
            Consumer<GetTelemetrySubscriptionsResponse> reply) {
        UUID given = request.clientInstanceId();
        ClientIdentity client = identify(context, given.equals(NO_ID) ? newId() : given);
        GetTelemetrySubscriptionsResponse busy =
                new GetTelemetrySubscriptionsResponse().setErrorCode(ErrorCode.THROTTLING_QUOTA_EXCEEDED.code());
        respond(context, queue.submit(0, () -> subscriptionOf(client), busy), reply);
    }

    private GetTelemetrySubscriptionsResponse subscriptionOf(ClientIdentity client) {
        RequestedMetrics requested = Subscriptions.in(image.get()).requestedOf(client);
        return new GetTelemetrySubscriptionsResponse()
                .setClientInstanceId(client.instance())
                .setSubscriptionId(requested.subscriptionId())
                .setRequestedMetrics(requested.prefixes())
                .setPushIntervalMs(requested.intervalMs())
                .setAcceptedCompressionTypes(COMPRESSION_TYPES)
                .setTelemetryMaxBytes(maxBytes)
                // Prometheus needs totals, and they stay correct when a client moves to another node.
                .setDeltaTemporality(false);
    }

    private void push(RequestContext context, PushTelemetryRequest request, Consumer<PushTelemetryResponse> reply) {
        ClientIdentity client = identify(context, request.clientInstanceId());
        respond(
                context,
                queue.submit(
                        request.metrics().length, () -> accept(client, request), ErrorCode.THROTTLING_QUOTA_EXCEEDED),
                error -> reply.accept(new PushTelemetryResponse().setErrorCode(error.code())));
    }

    private ErrorCode accept(ClientIdentity client, PushTelemetryRequest request) {
        if (client.instance().equals(NO_ID)) {
            return ErrorCode.INVALID_REQUEST;
        }
        RequestedMetrics requested = Subscriptions.in(image.get()).requestedOf(client);
        ErrorCode error = clients.admit(client, requested, request.terminating());
        CompressionType codec = codec(request.compressionType());
        if (error != ErrorCode.NONE) {
            return error;
        } else if (request.subscriptionId() != requested.subscriptionId()) {
            return ErrorCode.UNKNOWN_SUBSCRIPTION_ID;
        } else if (codec == null) {
            return ErrorCode.UNSUPPORTED_COMPRESSION_TYPE;
        }
        try {
            byte[] plain = decompress(codec, request.metrics());
            if (plain == null) {
                logRejection(client, "they exceed telemetry.max.bytes, which is " + maxBytes);
                return ErrorCode.TELEMETRY_TOO_LARGE;
            }
            clients.store(client, requested, PushedMetrics.decode(plain, requested), request.terminating());
            return ErrorCode.NONE;
        } catch (IOException e) {
            logRejection(client, String.valueOf(e.getMessage()));
            return ErrorCode.INVALID_RECORD;
        }
    }

    private static @Nullable CompressionType codec(byte id) {
        return Stream.of(CompressionType.values())
                .filter(type -> type.id() == id)
                .findFirst()
                .orElse(null);
    }

    /** Returns null if either form is too large. A client without metrics may send no bytes with any codec. */
    private byte @Nullable [] decompress(CompressionType codec, byte[] metrics) throws IOException {
        if (metrics.length > maxBytes) {
            return null;
        }
        return metrics.length == 0 ? metrics : CompressedBytes.decompress(codec, metrics, maxBytes);
    }

    /** The response has no field for a message. */
    private void logRejection(ClientIdentity client, String reason) {
        log.log(
                System.Logger.Level.WARNING,
                () -> "Rejected the metrics of the client " + client.clientId() + " at " + client.address() + ": "
                        + reason);
    }

    private <T> void respond(RequestContext context, CompletionStage<T> result, Consumer<T> reply) {
        result.thenAccept(reply).exceptionally(failure -> {
            log.log(System.Logger.Level.ERROR, () -> "A telemetry request failed", Stages.cause(failure));
            context.closeConnection("its telemetry request failed");
            return null;
        });
    }

    private static UUID newId() {
        ByteBuffer random = ByteBuffer.wrap(SecureBytes.next(2 * Long.BYTES));
        // Without the first bit, the id starts with a letter, and no command line takes it for an option.
        return new UUID(random.getLong() >>> 1, random.getLong());
    }

    private static ClientIdentity identify(RequestContext context, UUID instance) {
        ClientSoftware software = ClientSoftware.of(context);
        InetSocketAddress from = context.clientAddress();
        return new ClientIdentity(
                instance,
                context.principal().toString(),
                Objects.requireNonNullElse(context.clientId(), ""),
                software.name(),
                software.version(),
                from == null || from.getAddress() == null
                        ? ""
                        : from.getAddress().getHostAddress(),
                from == null ? 0 : from.getPort());
    }
}
