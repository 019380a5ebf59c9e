package io.rowlock.connector;

import static io.rowlock.connector.Topics.header;
import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.smallrye.reactive.messaging.ce.IncomingCloudEventMetadata;
import io.smallrye.reactive.messaging.ce.OutgoingCloudEventMetadata;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.junit.jupiter.api.Test;

/**
 * The contract of both connectors for propagating traces, events, keys and headers from incoming to outgoing records.
 */
@WithRowlock(topics = {"from", "to"})
abstract class PropagationContract {

    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";

    private final Dialect dialect;

    PropagationContract(Dialect dialect) {
        this.dialect = dialect;
    }

    /** OpenTelemetry as an application may have it; nobody collects the spans. */
    @ApplicationScoped
    static class Telemetry {

        private final SdkTracerProvider tracers = SdkTracerProvider.builder().build();

        @Produces
        OpenTelemetry telemetry() {
            return new OpenTelemetry() {
                @Override
                public TracerProvider getTracerProvider() {
                    return tracers;
                }

                @Override
                public ContextPropagators getPropagators() {
                    return ContextPropagators.create(W3CTraceContextPropagator.getInstance());
                }
            };
        }
    }

    @ApplicationScoped
    static class Processor {

        @Incoming("in")
        @Outgoing("out")
        Message<String> process(Message<String> message) {
            return message.withPayload(message.getPayload() + "!");
        }
    }

    Map<String, String> config(EmbeddedBroker broker, String... outgoing) {
        String strings = "org.apache.kafka.common.serialization.String";
        Map<String, String> config = new HashMap<>(Map.of(
                "mp.messaging.connector." + dialect.connector() + ".bootstrap.servers",
                broker.bootstrapServers(),
                "mp.messaging.incoming.in.connector",
                dialect.connector(),
                "mp.messaging.incoming.in.topic",
                "from",
                "mp.messaging.incoming.in.group.id",
                "readers",
                "mp.messaging.incoming.in.auto.offset.reset",
                "earliest",
                "mp.messaging.incoming.in.value.deserializer",
                strings + "Deserializer",
                "mp.messaging.outgoing.out.connector",
                dialect.connector(),
                "mp.messaging.outgoing.out.topic",
                "to",
                "mp.messaging.outgoing.out.value.serializer",
                strings + "Serializer"));
        for (int i = 0; i < outgoing.length; i += 2) {
            config.put("mp.messaging.outgoing.out." + outgoing[i], outgoing[i + 1]);
        }
        return config;
    }

    @Test
    final void aTracePropagatesToTheNextRecord(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.writeWithHeaders("from", "text", Map.of("traceparent", "00-" + TRACE + "-b7ad6b7169203331-01"));
        try (Application application = Application.start(config(broker), Processor.class, Telemetry.class)) {
            assertThat(application.isAlive()).isTrue();
            ConsumerRecord<byte[], byte[]> record = topics.read("to", 1).get(0);
            assertThat(header(record, "traceparent"))
                    .startsWith("00-" + TRACE + "-")
                    .doesNotContain("b7ad6b7169203331");
        }
    }

    /** Answers one event with another. */
    @ApplicationScoped
    static class EventProcessor {

        @Incoming("in")
        @Outgoing("out")
        Message<String> process(Message<String> message) {
            IncomingCloudEventMetadata<?> event =
                    message.getMetadata(IncomingCloudEventMetadata.class).orElseThrow();
            return message.addMetadata(OutgoingCloudEventMetadata.builder()
                    .withId("answer to " + event.getId())
                    .withSource(event.getSource())
                    .withType("answer")
                    .withSubject(event.getSubject().orElseThrow())
                    .build());
        }
    }

    @Test
    final void cloudEventsAreReadAndWritten(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.writeWithHeaders(
                "from",
                "text",
                Map.of(
                        "ce_specversion", "1.0",
                        "ce_id", "7",
                        "ce_type", "question",
                        "ce_source", "urn:somebody",
                        "ce_subject", "tea"));
        try (Application application = Application.start(config(broker), EventProcessor.class)) {
            assertThat(application.isAlive()).isTrue();
            ConsumerRecord<byte[], byte[]> record = topics.read("to", 1).get(0);
            assertThat(Topics.text(record.value())).isEqualTo("text");
            assertThat(header(record, "ce_specversion")).isEqualTo("1.0");
            assertThat(header(record, "ce_id")).isEqualTo("answer to 7");
            assertThat(header(record, "ce_type")).isEqualTo("answer");
            assertThat(header(record, "ce_source")).isEqualTo("urn:somebody");
            assertThat(header(record, "ce_subject")).isEqualTo("tea");
            assertThat(header(record, "ce_time")).isNotNull();
        }
    }

    @Test
    final void cloudEventsSupportStructuredMode(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        JsonObject question = new JsonObject()
                .put("specversion", "1.0")
                .put("id", "7")
                .put("type", "question")
                .put("source", "urn:somebody")
                .put("subject", "tea")
                .put("data", "text");
        topics.writeWithHeaders(
                "from", question.encode(), Map.of("content-type", "application/cloudevents+json; charset=UTF-8"));
        Map<String, String> config = config(broker, "cloud-events-mode", "structured");
        try (Application application = Application.start(config, EventProcessor.class)) {
            assertThat(application.isAlive()).isTrue();
            ConsumerRecord<byte[], byte[]> record = topics.read("to", 1).get(0);
            assertThat(header(record, "content-type")).startsWith("application/cloudevents+json");
            JsonObject answer = new JsonObject(Buffer.buffer(record.value()));
            answer.remove("time");
            assertThat(answer)
                    .isEqualTo(new JsonObject()
                            .put("specversion", "1.0")
                            .put("id", "answer to 7")
                            .put("type", "answer")
                            .put("source", "urn:somebody")
                            .put("subject", "tea")
                            .put("data", "text"));
        }
    }

    /** As {@code KafkaRequestReply} asks, of either connector. */
    @Test
    final void aReplyGoesToTheReplyTopicOfItsRequest(EmbeddedBroker broker) {
        broker.createTopic("answers", 1);
        Topics topics = new Topics(broker);
        topics.writeWithHeaders("from", "text", Map.of("REPLY_TOPIC", "answers", "REPLY_CORRELATION_ID", "7"));
        try (Application application = Application.start(config(broker), Processor.class)) {
            assertThat(application.isAlive()).isTrue();
            ConsumerRecord<byte[], byte[]> record = topics.read("answers", 1).get(0);
            assertThat(Topics.text(record.value())).isEqualTo("text!");
            assertThat(header(record, "REPLY_CORRELATION_ID")).isEqualTo("7");
        }
    }

    @Test
    final void keyAndHeadersPropagateWhenConfigured(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.writeWithHeaders("from", "text", Map.of("name", "content"));
        Map<String, String> config = config(broker, "propagate-record-key", "true", "propagate-headers", "none, name");
        try (Application application = Application.start(config, Processor.class)) {
            assertThat(application.isAlive()).isTrue();
            ConsumerRecord<byte[], byte[]> record = topics.read("to", 1).get(0);
            assertThat(Topics.text(record.key())).isEqualTo("text");
            assertThat(Topics.text(record.value())).isEqualTo("text!");
            assertThat(header(record, "name")).isEqualTo("content");
        }
    }
}
