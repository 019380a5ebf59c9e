package io.rowlock.connector.observability;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.RecordHeader;
import io.smallrye.reactive.messaging.TracingMetadata;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** Creates the OpenTelemetry spans of one channel, and propagates the trace context in record headers. Thread-safe. */
public final class ChannelTracing {

    private static final TextMapGetter<List<RecordHeader>> HEADERS = new TextMapGetter<>() {
        @Override
        public Iterable<String> keys(List<RecordHeader> headers) {
            return headers.stream().map(RecordHeader::name).toList();
        }

        @Override
        public @Nullable String get(@Nullable List<RecordHeader> headers, String name) {
            if (headers != null) {
                for (RecordHeader header : headers) {
                    byte[] value = header.value();
                    if (value != null && header.name().equalsIgnoreCase(name)) {
                        return new String(value, UTF_8);
                    }
                }
            }
            return null;
        }
    };

    private final Tracer tracer;
    private final TextMapPropagator propagator;
    private final String clientId;

    public ChannelTracing(OpenTelemetry telemetry, String clientId) {
        this.tracer = telemetry.getTracer("io.rowlock.connector");
        this.propagator = telemetry.getPropagators().getTextMapPropagator();
        this.clientId = clientId;
    }

    private SpanBuilder span(String topic, String operation, SpanKind kind, Context parent) {
        return tracer.spanBuilder(topic + " " + operation)
                .setSpanKind(kind)
                .setParent(parent)
                .setAttribute("messaging.system", "kafka")
                .setAttribute("messaging.operation", operation)
                .setAttribute("messaging.destination.name", topic)
                .setAttribute("messaging.client_id", clientId);
    }

    /** Starts the span for sending a record. End it with {@link #endSend}. */
    public Context startSend(Message<?> message, OutgoingRecord record, Context caller) {
        Context parent = message.getMetadata(TracingMetadata.class)
                .map(TracingMetadata::getCurrentContext)
                .orElse(caller);
        return parent.with(
                span(record.topic(), "publish", SpanKind.PRODUCER, parent).startSpan());
    }

    /** Returns the record with headers that carry the trace context, in place of any that it had. */
    public OutgoingRecord withTraceHeaders(OutgoingRecord record, Context context) {
        if (!Span.fromContext(context).getSpanContext().isValid()) {
            return record;
        }
        List<RecordHeader> headers = new ArrayList<>(record.headers());
        // A forwarded record has the context of its first producer, which a consumer could take for this one.
        headers.removeIf(header -> header.name().equalsIgnoreCase("tracestate"));
        propagator.inject(context, headers, (all, name, value) -> {
            headers.removeIf(header -> header.name().equalsIgnoreCase(name));
            headers.add(new RecordHeader(name, value.getBytes(UTF_8)));
        });
        return new OutgoingRecord(
                record.topic(), record.partition(), record.timestampMillis(), record.key(), record.value(), headers);
    }

    public static void endSend(Context context, @Nullable Throwable failure) {
        Span span = Span.fromContext(context);
        if (failure != null) {
            span.setStatus(StatusCode.ERROR).recordException(failure);
        }
        span.end();
    }

    /** Starts the span in which the application processes a record. Returns null without tracing. */
    public @Nullable ProcessingSpan startReceive(IncomingRecord record, String group) {
        Context parent = propagator.extract(Context.root(), record.headers(), HEADERS);
        Span span = span(record.topic(), "receive", SpanKind.CONSUMER, parent)
                .setAttribute("messaging.destination.partition.id", Integer.toString(record.partition()))
                .setAttribute("messaging.kafka.offset", record.offset())
                .setAttribute("messaging.consumer.group.name", group)
                .startSpan();
        return span.getSpanContext().isValid()
                ? new ProcessingSpan(TracingMetadata.with(parent.with(span), parent), List.of())
                : null;
    }

    /** Starts the span of a batch. Its records are in different traces, so it starts its own, and links to theirs. */
    public ProcessingSpan startBatch(String topic, String group, List<ProcessingSpan> records) {
        SpanBuilder span = span(topic, "process", SpanKind.CONSUMER, Context.root())
                .setAttribute("messaging.batch.message_count", records.size())
                .setAttribute("messaging.consumer.group.name", group);
        records.forEach(record -> span.addLink(record.span().getSpanContext()));
        return new ProcessingSpan(TracingMetadata.with(Context.root().with(span.startSpan()), Context.root()), records);
    }
}
