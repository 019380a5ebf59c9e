package io.rowlock.connector;

import static io.rowlock.connector.IncomingConfig.GROUP;
import static io.rowlock.connector.IncomingConfig.ofRowlock;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.client.IncomingRecord;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.common.annotation.Identifier;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.net.ConnectException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests serialization and deserialization failures. */
@WithRowlock(topics = "topic")
class UnreadableRecordsTest {

    private static final String LONGS = "org.apache.kafka.common.serialization.LongDeserializer";

    /** Knows one word, and no other. */
    @ApplicationScoped
    @Identifier("words")
    static class Words implements DeserializationFailureHandler<Long> {

        @Override
        public @Nullable Long handle(IncomingRecord record, boolean isKey, RuntimeException reason) {
            assertThat(isKey).isFalse();
            if ("seven".equals(Topics.text(record.value()))) {
                return 7L;
            }
            throw reason;
        }
    }

    @Test
    void aFailureHandlerMayReplaceAnUnreadableRecord(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "seven", "eight", "\0\0\0\0\0\0\0\11");
        Map<String, String> config = ofRowlock(
                broker,
                "value.deserializer",
                LONGS,
                "value-deserialization-failure-handler",
                "words",
                "failure-strategy",
                "dead-letter-queue");
        try (Application application = Application.start(config, Reader.class, Words.class)) {
            assertThat(application.bean(Reader.class).acknowledge(2)).containsExactly(7L, 9L);
        }
        assertThat(topics.readValues("dead-letter-topic-in", 1)).containsExactly("eight");
    }

    /** Writes what is no number as text. */
    @ApplicationScoped
    @Identifier("text")
    static class Text implements SerializationFailureHandler<Object> {

        @Override
        public byte[] handle(String topic, boolean isKey, Object value, RuntimeException reason) {
            assertThat(topic).isEqualTo("topic");
            assertThat(isKey).isFalse();
            return value.toString().getBytes(UTF_8);
        }
    }

    @Test
    void aFailureHandlerMaySupplyTheBytesOfAPayload(EmbeddedBroker broker) throws Exception {
        Map<String, String> config = Map.of(
                "mp.messaging.outgoing.out.connector", "rowlock",
                "mp.messaging.outgoing.out.bootstrap.servers", broker.bootstrapServers(),
                "mp.messaging.outgoing.out.topic", "topic",
                "mp.messaging.outgoing.out.value.serializer", "org.apache.kafka.common.serialization.LongSerializer",
                "mp.messaging.outgoing.out.value-serialization-failure-handler", "text");
        try (Application application = Application.start(config, OutgoingContract.Writer.class, Text.class)) {
            OutgoingContract.Writer writer = application.bean(OutgoingContract.Writer.class);
            writer.send(9L).get();
            writer.send("seven").get();
        }
        assertThat(new Topics(broker).readValues("topic", 2)).containsExactly("\0\0\0\0\0\0\0\11", "seven");
    }

    /** A payload of the application. */
    public record Order(String item, int count) {}

    @ApplicationScoped
    static class Orders {

        private final List<Order> orders = new CopyOnWriteArrayList<>();

        @Incoming("in")
        void read(Order order) {
            orders.add(order);
        }

        List<Order> orders() {
            return orders;
        }
    }

    /** Nobody named a deserializer, so that only the method says what a record should be. */
    @Test
    void aPayloadThatCannotBeConvertedFailsItsRecord(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "no JSON", "{\"item\":\"tea\",\"count\":2}");
        // The good one is seen here before it is acknowledged.
        Map<String, String> config =
                ofRowlock(broker, "failure-strategy", "dead-letter-queue", "revoke-timeout", "20000");
        config.remove("mp.messaging.incoming.in.value.deserializer");
        try (Application application = Application.start(config, Orders.class)) {
            Orders orders = application.bean(Orders.class);
            Wait.until("the good one came", () -> orders.orders().equals(List.of(new Order("tea", 2))));
            assertThat(application.isAlive()).isTrue();
        }
        assertThat(topics.readValues("dead-letter-topic-in", 1)).containsExactly("no JSON");
        assertThat(topics.committed(GROUP, "topic")).containsEntry(0, 2L);
    }

    /** Has the method of Confluent's {@code RestClientException}. */
    public static final class HttpException extends IOException {

        private static final long serialVersionUID = 1L;

        private final int status;

        HttpException(int status) {
            this.status = status;
        }

        public int getStatus() {
            return status;
        }
    }

    /** Fails as the serdes of a schema registry do. */
    public static final class RegistrySerde
            implements org.apache.kafka.common.serialization.Deserializer<String>,
                    org.apache.kafka.common.serialization.Serializer<String> {

        static final Queue<IOException> FAILURES = new ConcurrentLinkedQueue<>();

        private static void lookUpSchema() {
            IOException failure = FAILURES.poll();
            if (failure != null) {
                throw new org.apache.kafka.common.errors.SerializationException("Error retrieving schema", failure);
            }
        }

        @Override
        public String deserialize(String topic, byte[] bytes) {
            lookUpSchema();
            return new String(bytes, UTF_8);
        }

        @Override
        public byte[] serialize(String topic, String text) {
            lookUpSchema();
            return text.getBytes(UTF_8);
        }

        @Override
        public void configure(Map<String, ?> settings, boolean isKey) {}

        @Override
        public void close() {}
    }

    private static Map<String, String> withDeadLetters(EmbeddedBroker broker, boolean isQueue) {
        Map<String, String> config = ofRowlock(broker, "failure-strategy", "dead-letter-queue");
        if (isQueue) {
            config.remove("mp.messaging.incoming.in.heartbeat.interval.ms");
            config.put("mp.messaging.incoming.in.share-group", "true");
            config.put("mp.messaging.incoming.in.group.id", "queue-" + UUID.randomUUID());
        }
        RegistrySerde.FAILURES.clear();
        return config;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordsWaitForTheSchemaRegistry(boolean isQueue, EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "unknown schema", "valid");
        Map<String, String> config = withDeadLetters(broker, isQueue);
        config.put("mp.messaging.incoming.in.value.deserializer", RegistrySerde.class.getName());
        RegistrySerde.FAILURES.addAll(List.of(new HttpException(404), new ConnectException(), new HttpException(500)));

        try (Application application = Application.start(config, Reader.class)) {
            assertThat(application.bean(Reader.class).acknowledge(1)).containsExactly("valid");
            assertThat(topics.readValues("dead-letter-topic-in", 1)).containsExactly("unknown schema");
        }
    }

    @Test
    void aStopDuringAnOutageOfTheRegistryGivesNoRecordUp(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", "valid");
        Map<String, String> config = withDeadLetters(broker, false);
        config.put("mp.messaging.incoming.in.value.deserializer", RegistrySerde.class.getName());
        RegistrySerde.FAILURES.addAll(Collections.nCopies(1_000, new ConnectException()));
        try (Application application = Application.start(config, Reader.class)) {
            Wait.until("the deserializer has failed", () -> RegistrySerde.FAILURES.size() < 1_000);
            assertThat(application.isAlive()).isTrue();
        }

        RegistrySerde.FAILURES.clear();
        try (Application application = Application.start(config, Reader.class)) {
            assertThat(application.bean(Reader.class).acknowledge(1)).containsExactly("valid");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRecordWhoseResultWaitsForTheRegistryIsDeliveredAgain(boolean isQueue, EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.write("topic", "valid");
        broker.createTopic("out", 1);
        Map<String, String> config = withDeadLetters(broker, isQueue);
        config.put("mp.messaging.outgoing.out.connector", "rowlock");
        config.put("mp.messaging.outgoing.out.value.serializer", RegistrySerde.class.getName());
        RegistrySerde.FAILURES.add(new ConnectException());

        try (Application application = Application.start(config, PropagationContract.Processor.class)) {
            assertThat(topics.read("out", 1)).hasSize(1);
            assertThat(application.isAlive()).isTrue();
        }
    }
}
