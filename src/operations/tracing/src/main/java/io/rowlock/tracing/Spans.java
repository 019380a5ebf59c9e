package io.rowlock.tracing;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.wire.RequestTrace;
import io.rowlock.protocol.ApiKey;
import java.util.concurrent.TimeUnit;

/**
 * Records an OpenTelemetry span for each request. It is off unless the process has an SDK, such as OpenTelemetry's
 * agent. A span has no parent, because Kafka requests carry no trace context. Thread-safe.
 */
public final class Spans implements RequestTrace {
    static final AttributeKey<String> LISTENER = AttributeKey.stringKey("rowlock.listener");
    static final AttributeKey<Long> VERSION = AttributeKey.longKey("rowlock.api.version");
    static final AttributeKey<String> CLIENT = AttributeKey.stringKey("messaging.client.id");

    private final Tracer tracer;

    /** Uses the global OpenTelemetry instance. */
    public Spans() {
        this(GlobalOpenTelemetry.getTracer("io.rowlock"));
    }

    Spans(Tracer tracer) {
        this.tracer = tracer;
    }

    /**
     * Detects an SDK with a probe span. Even an unsampled span has a valid context if an SDK is present. The probe is
     * never ended, so it is never exported.
     */
    @Override
    public boolean isOn() {
        return tracer.spanBuilder("start").startSpan().getSpanContext().isValid();
    }

    @Override
    public void answered(ApiKey api, RequestContext request, long endWallMillis, long nanos) {
        long end = TimeUnit.MILLISECONDS.toNanos(endWallMillis);
        SpanBuilder span = tracer.spanBuilder(api.apiName())
                .setNoParent()
                .setSpanKind(SpanKind.SERVER)
                .setStartTimestamp(end - nanos, TimeUnit.NANOSECONDS)
                .setAttribute(LISTENER, request.listener())
                .setAttribute(VERSION, (long) request.apiVersion());
        String client = request.clientId();
        if (client != null) {
            span.setAttribute(CLIENT, client);
        }
        span.startSpan().end(end, TimeUnit.NANOSECONDS);
    }
}
