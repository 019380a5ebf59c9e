package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The span of an incoming message covers its method, and shows its failure. */
@WithRowlock(topics = "topic")
class SpansTest {

    /** Collects the spans as they end, between the names of the method's calls. */
    @ApplicationScoped
    static class Timeline implements SpanExporter {
        private final List<String> events = new CopyOnWriteArrayList<>();

        List<String> events() {
            return events;
        }

        @Produces
        OpenTelemetry telemetry() {
            TracerProvider tracers = SdkTracerProvider.builder()
                    .addSpanProcessor(SimpleSpanProcessor.create(this))
                    .build();
            return new OpenTelemetry() {
                @Override
                public TracerProvider getTracerProvider() {
                    return tracers;
                }

                @Override
                public ContextPropagators getPropagators() {
                    return ContextPropagators.noop();
                }
            };
        }

        @Override
        public CompletableResultCode export(Collection<SpanData> spans) {
            spans.forEach(span -> events.add(span.getName()
                    + (span.getLinks().isEmpty() ? "" : " of " + span.getLinks().size())
                    + (span.getStatus().getStatusCode() == StatusCode.ERROR
                            ? " failed: " + span.getStatus().getDescription().replaceAll("[\\w.]*\\.|(?s):.*", "")
                            : "")));
            return flush();
        }

        @Override
        public CompletableResultCode flush() {
            return CompletableResultCode.ofSuccess();
        }

        @Override
        public CompletableResultCode shutdown() {
            return flush();
        }

        void call(List<String> values) {
            events.add("call " + values);
            if (values.contains("bad")) {
                throw new ArithmeticException("bad");
            }
        }
    }

    public record Job(String name) {}

    @ApplicationScoped
    static class Single {
        private final Timeline timeline;

        @Inject
        Single(Timeline timeline) {
            this.timeline = timeline;
        }

        @Incoming("in")
        void take(Job job) {
            timeline.call(List.of(job.name()));
        }
    }

    @ApplicationScoped
    static class Batches {
        private final Timeline timeline;

        @Inject
        Batches(Timeline timeline) {
            this.timeline = timeline;
        }

        @Incoming("in")
        void take(List<String> values) {
            timeline.call(values);
        }
    }

    private static List<String> run(Map<String, String> config, Class<?> bean, int events) {
        try (Application application = Application.start(config, bean, Timeline.class)) {
            return Wait.await("all spans have ended")
                    .until(() -> List.copyOf(application.bean(Timeline.class).events()), all -> all.size() >= events);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRecordsSpanEndsAfterItsMethod(boolean isQueue, EmbeddedBroker broker) {
        new Topics(broker).write("topic", "{\"name\":\"good\"}", "{", "{\"name\":\"bad\"}");
        Map<String, String> config =
                IncomingConfig.ofRowlock(broker, "value.deserializer", "json:" + Job.class.getName());
        if (isQueue) {
            config.put("mp.messaging.incoming.in.share-group", "true");
            config.put("mp.messaging.incoming.in.group.id", "queue");
            config.remove("mp.messaging.incoming.in.heartbeat.interval.ms");
        }
        config.put("mp.messaging.incoming.in.failure-strategy", "ignore");

        assertThat(run(config, Single.class, 5))
                .startsWith(
                        "call [good]",
                        "topic receive",
                        "topic receive failed: SerializationException",
                        "call [bad]",
                        "topic receive failed: ArithmeticException");
    }

    @Test
    void eachDeliveryOfABatchHasASpanThatLinksToItsRecords(EmbeddedBroker broker) {
        new Topics(broker).write("topic", "good", "bad");
        Map<String, String> config = IncomingConfig.ofRowlock(broker, "batch", "true", "failure-strategy", "ignore");

        assertThat(run(config, Batches.class, 10))
                .containsExactly(
                        "call [good, bad]",
                        "topic receive failed: ArithmeticException",
                        "topic receive failed: ArithmeticException",
                        "topic process of 2 failed: ArithmeticException",
                        "call [good]",
                        "topic receive",
                        "topic process of 1",
                        "call [bad]",
                        "topic receive failed: ArithmeticException",
                        "topic process of 1 failed: ArithmeticException");
    }
}
