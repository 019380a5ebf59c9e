package io.rowlock.broker.wire;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.quota.RequestMeter;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.api.ServedApi;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.MessageWriter;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.RequestHeader;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One request in flight, with the steps that do not depend on how it arrived: quotas, the authorized handler, and metrics. It is
 * the handler's context, and receives the handler's response.
 */
abstract class ServedRequest implements RequestContext, Consumer<ApiMessage> {
    final ServedApi api;
    final RequestHeader header;
    private final Principal principal;
    private final @Nullable RequestMeter meter;
    private final RequestMetrics.Api metrics;
    private final long receivedAtNanos;
    private long delayedSinceNanos = RequestMetrics.NOT_TIMED;
    private long delayedNanos;
    private int produceTimeoutMillis;

    /** @param meter null if no quota applies */
    ServedRequest(
            ServedApi api,
            RequestHeader header,
            Principal principal,
            @Nullable RequestMeter meter,
            RequestMetrics.Api metrics) {
        this.api = api;
        this.header = header;
        this.principal = principal;
        this.meter = meter;
        this.metrics = metrics;
        this.receivedAtNanos = metrics.onRequest(header.correlationId());
    }

    /** Makes the client wait for {@code time}, from now on. Event loop only. */
    abstract void throttle(Duration time);

    /** Delivers the handler's response. Any thread. */
    abstract void respond(ApiMessage response);

    /** Passes the decoded request to its handler. */
    void handle(ApiMessage body, int frameBytes) {
        if (meter != null) {
            meter.onRequest(body, frameBytes);
        }
        if (body instanceof ProduceRequest produce) {
            produceTimeoutMillis = produce.timeoutMs();
        }
        try {
            api.handler().handle(this, body, this);
        } catch (RuntimeException e) {
            metrics.failures.onException(e);
            throw e;
        }
        if (meter != null) {
            meter.onWorkDone();
            throttle(meter.throttleTime());
        }
    }

    /** Clients understand {@code THROTTLING_QUOTA_EXCEEDED} from these versions on (KIP-599). */
    @Override
    public final boolean admitMutations(int partitions) {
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
    public final void accept(ApiMessage message) {
        metrics.onResponse(receivedAtNanos, delayedNanos, this);
        respond(message);
    }

    /** Charges the response to the quotas, writes it, and counts its errors. Event loop only. */
    final void writeResponse(MessageWriter out, ApiMessage body, short version) {
        if (meter != null) {
            meter.onResponse(body);
            Duration time = meter.throttleTime();
            throttle(time);
            body.applyThrottleTime((int) time.toMillis(), version);
        }
        body.write(out, version);
        Map<Short, Integer> errors = out.errors();
        if (errors.isEmpty()) {
            metrics.failures.onSuccess();
        } else {
            errors.forEach(metrics::onErrors);
            errors.keySet().forEach(code -> metrics.failures.onError(ErrorCode.forCode(code), isPatient()));
        }
    }

    private boolean isPatient() {
        Duration allowed =
                isTimed() ? Duration.ofNanos(metrics.now() - receivedAtNanos) : Duration.ofMillis(produceTimeoutMillis);
        return allowed.compareTo(RequestFailures.PATIENCE_MIN) >= 0;
    }

    @Override
    public final short apiVersion() {
        return header.requestApiVersion();
    }

    @Override
    public final @Nullable String clientId() {
        return header.clientId();
    }

    @Override
    public final Principal principal() {
        return principal;
    }

    @Override
    public final boolean isTimed() {
        return receivedAtNanos != RequestMetrics.NOT_TIMED;
    }

    @Override
    public final void markDelayed() {
        if (isTimed()) {
            delayedSinceNanos = metrics.now();
        }
    }

    @Override
    public final void markResumed() {
        if (delayedSinceNanos != RequestMetrics.NOT_TIMED) {
            delayedNanos += metrics.now() - delayedSinceNanos;
            delayedSinceNanos = RequestMetrics.NOT_TIMED;
        }
    }

    @Override
    public String toString() {
        return api.key() + " v" + apiVersion() + " #" + header.correlationId() + " of " + clientId();
    }
}
