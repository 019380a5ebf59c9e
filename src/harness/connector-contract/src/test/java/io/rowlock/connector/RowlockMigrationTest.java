package io.rowlock.connector;

import static io.rowlock.connector.Topics.header;
import static io.rowlock.connector.Topics.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.connector.Dialect.Target;
import io.rowlock.connector.OutgoingContract.Writer;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.helpers.test.AssertSubscriber;
import io.smallrye.reactive.messaging.ClientCustomizer;
import io.smallrye.reactive.messaging.kafka.KafkaConsumerRebalanceListener;
import io.smallrye.reactive.messaging.kafka.KafkaRecord;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.junit.jupiter.api.Test;

/** This connector, with the cases in which SmallRye's needs Quarkus or behaves differently. */
class RowlockMigrationTest extends MigrationContract {

    private static final String SERDE = HeaderSerde.class.getName();

    RowlockMigrationTest() {
        super("rowlock");
    }

    @Test
    void globalPropertiesApplyAndLeftoversFailTheStart(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "backlog");
        Map<String, String> config = config(broker, STRINGS, "incoming.in");
        config.remove("mp.messaging.incoming.in.auto.offset.reset");
        config.put("kafka.auto.offset.reset", "earliest");
        config.remove("mp.messaging.incoming.in.group.id");
        config.put("kafka.group.id", "billing");
        config.put("mp.messaging.connector.smallrye-kafka.isolation.level", "read_committed");
        String choice = "mp.messaging.incoming.in.ignore-kafka-customizations";

        for (Class<?> bean : List.of(Listener.class, Customizer.class)) {
            assertThatThrownBy(() -> Application.start(config, Reader.class, bean))
                    .hasStackTraceContaining("cannot apply [" + bean.getName())
                    .hasStackTraceContaining("set " + choice + "=true");
        }
        for (String property : List.of("kafka.interceptor.classes", "mp.messaging.connector.smallrye-kafka.group.id")) {
            Map<String, String> leftover = new HashMap<>(config);
            leftover.put(property, "other");
            assertThatThrownBy(() -> Application.start(leftover, Reader.class))
                    .hasStackTraceContaining(property)
                    .hasStackTraceContaining("set " + choice + "=true");
        }

        config.putAll(Map.of(choice, "true", "kafka.interceptor.classes", "other"));
        try (Application application = Application.start(config, Reader.class, Listener.class, Customizer.class)) {
            assertThat(application.bean(Reader.class).acknowledge(1)).containsExactly("backlog");
        }
        assertThat(topics.committed("billing", "topic")).containsEntry(0, 1L);
    }

    @ApplicationScoped
    @Identifier("out")
    static class Masking implements ProducerInterceptor<String, String> {

        @Override
        public ProducerRecord<String, String> onSend(ProducerRecord<String, String> record) {
            return new ProducerRecord<>(record.topic(), "***");
        }

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    @Test
    void aProducerInterceptorFailsTheStart(EmbeddedBroker broker) {
        assertThatThrownBy(
                        () -> Application.start(config(broker, STRINGS, "outgoing.out"), Writer.class, Masking.class))
                .hasStackTraceContaining("cannot apply [" + Masking.class.getName());
    }

    @ApplicationScoped
    @Identifier("billing")
    static class Listener implements KafkaConsumerRebalanceListener {}

    @ApplicationScoped
    static class Customizer implements ClientCustomizer<Map<String, Object>> {

        @Override
        public Map<String, Object> customize(String channel, Config channelConfig, Map<String, Object> config) {
            return config;
        }
    }

    @Test
    void recordTypesOfKafkaAndSmallryeNeedNoDeserializer(EmbeddedBroker broker) throws Exception {
        Map<String, String> config = signaturesConfig(broker);
        config.keySet().removeIf(name -> name.endsWith("deserializer"));
        assertSignaturesAreServed(broker, config);
    }

    @Test
    void theJacksonSerializerOfQuarkusNeedsNoLibrary(EmbeddedBroker broker) {
        String serializer = "io.quarkus.kafka.client.serialization.ObjectMapperSerializer";
        try (Application application = Application.start(config(broker, serializer, "outgoing.out"), Writer.class)) {
            Wait.result(application.bean(Writer.class).send(new RowlockOutgoingTest.Order("tea", 2)));
        }
        assertThat(new Topics(broker).readValues("topic", 1)).containsExactly("{\"item\":\"tea\",\"count\":2}");
    }

    @ApplicationScoped
    static class TakesKafkaRecord {

        @Incoming("in")
        CompletionStage<Void> read(KafkaRecord<String, String> record) {
            return record.ack();
        }
    }

    @Test
    void aMessageTypeOfSmallryeFailsTheStart(EmbeddedBroker broker) {
        assertThatThrownBy(() -> Application.start(config(broker, STRINGS, "incoming.in"), TakesKafkaRecord.class))
                .hasStackTraceContaining("cannot deliver " + KafkaRecord.class.getName());
    }

    @Test
    void retriesAndDeadLettersKeepTheHeadersOfASerde(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.writeWithHeaders("topic", "text", Map.of("value-schema", "7"));
        Map<String, String> config = config(broker, SERDE, "incoming.in");
        config.put("kafka." + HeaderSerde.SETTING, "registry");
        config.put("kafka.group.id", "retries");
        config.put("mp.messaging.incoming.in.failure-strategy", "delayed-retry-topic");
        config.put("mp.messaging.incoming.in.delayed-retry-topic.topics", "again_10");
        try (Application application = Application.start(config, Reader.class)) {
            for (int attempt = 0; attempt < 2; attempt++) {
                Message<Object> message = application.bean(Reader.class).next();
                assertThat(message.getPayload()).isEqualTo("text@7");
                Wait.result(message.nack(new IllegalStateException("not now")));
            }
            topics.write("topic", "no schema");
            assertThat(topics.read("dead-letter-topic-in", 2))
                    .extracting(record -> text(record.value()) + " " + header(record, "value-schema"))
                    .containsExactly("text 7", "no schema null");
        }
    }

    @ApplicationScoped
    static class SlowReader {

        @Inject
        @Channel("in")
        Multi<ConsumerRecord<String, String>> records;

        Multi<ConsumerRecord<String, String>> records() {
            return records;
        }
    }

    @Test
    void aDeserializerRunsOnceForEachRecordAndOnlyOnDemand(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.write("topic", Topics.numbers(0, 1_000));
        Map<String, String> config = config(broker, STRINGS, "incoming.in");
        config.put("kafka." + HeaderSerde.SETTING, "registry");
        config.put("mp.messaging.incoming.in.key.deserializer", SERDE);
        config.put("mp.messaging.incoming.in.fail-on-deserialization-failure", "false");
        config.put("mp.messaging.incoming.in.max.poll.records", "10");
        config.put("mp.messaging.incoming.in.graceful-shutdown", "false");
        HeaderSerde.READS.set(0);
        try (Application application = Application.start(config, SlowReader.class)) {
            AssertSubscriber<ConsumerRecord<String, String>> subscriber = application
                    .bean(SlowReader.class)
                    .records()
                    .subscribe()
                    .withSubscriber(AssertSubscriber.create(100));
            subscriber.awaitItems(100, Topics.PATIENCE);
            // Operators downstream of the connector may prefetch a few hundred messages.
            assertThat(HeaderSerde.READS.get()).isLessThan(500);
            subscriber.request(900).awaitItems(1_000, Topics.PATIENCE);
            assertThat(subscriber.getItems())
                    .extracting(ConsumerRecord::value)
                    .containsExactly(Topics.numbers(0, 1_000));
        }
        assertThat(HeaderSerde.READS.get()).isEqualTo(1_000);
    }

    @ApplicationScoped
    static class Asker {

        @Inject
        @Channel("out")
        KafkaRequestReply<String, String> requests;

        String ask(Message<String> request) {
            return requests.request(request).await().atMost(Topics.PATIENCE).getPayload();
        }

        @Incoming("in")
        @Outgoing("answers")
        String answer(String request) {
            return "re " + request;
        }
    }

    @Test
    void requestsAndRepliesUseSerdesWithHeaders(EmbeddedBroker broker) {
        Map<String, String> config = config(broker, SERDE, "outgoing.out", "incoming.in", "outgoing.answers");
        config.put("kafka." + HeaderSerde.SETTING, "registry");
        config.put("mp.messaging.outgoing.out.reply.value.deserializer", SERDE);
        config.put("mp.messaging.outgoing.out.reply.timeout", "60000");
        Object version = SMALLRYE.metadata(new Target(null, null, -1, null, Map.of("version", "2")));
        try (Application application = Application.start(config, Asker.class)) {
            assertThat(application.bean(Asker.class).ask(Message.of("tea").addMetadata(version)))
                    .isEqualTo("re tea@registry/2@registry");
        }
        assertThat(HeaderSerde.OPEN).isEmpty();
    }
}
