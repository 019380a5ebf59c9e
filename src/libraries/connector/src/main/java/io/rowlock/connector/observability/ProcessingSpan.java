package io.rowlock.connector.observability;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.smallrye.reactive.messaging.TracingMetadata;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** The span of an incoming message, from its delivery to its first outcome. It is metadata of that message. Thread-safe. */
public final class ProcessingSpan {

    private final TracingMetadata trace;
    private final List<ProcessingSpan> records;
    private final AtomicBoolean hasEnded = new AtomicBoolean();

    /** @param records the spans of a batch's records, which end with it */
    ProcessingSpan(TracingMetadata trace, List<ProcessingSpan> records) {
        this.trace = trace;
        this.records = records;
    }

    Span span() {
        return Span.fromContext(trace.getCurrentContext());
    }

    /** The metadata that continues the trace in the application. */
    public TracingMetadata trace() {
        return trace;
    }

    /** Ends the span of a message whose own ack and nack are bypassed. Does nothing without tracing. */
    public static void end(Message<?> message, @Nullable Throwable failure) {
        message.getMetadata(ProcessingSpan.class).ifPresent(span -> span.end(failure));
    }

    /** A second call does nothing. */
    public void end(@Nullable Throwable failure) {
        if (hasEnded.getAndSet(true)) {
            return;
        }
        records.forEach(record -> record.end(failure));
        if (failure != null) {
            // Outside Quarkus, the runtime reports the exception of its reflective call.
            Throwable thrown =
                    failure.getCause() instanceof InvocationTargetException call ? call.getTargetException() : failure;
            span().setStatus(StatusCode.ERROR, thrown.toString())
                    .setAttribute("error.type", thrown.getClass().getName())
                    .recordException(thrown);
        }
        span().end();
    }
}
