package io.rowlock.connector;

import static io.rowlock.connector.Topics.header;
import static io.rowlock.connector.Topics.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.connector.Dialect.Origin;
import io.rowlock.connector.Dialect.Target;
import io.rowlock.connector.OutgoingContract.Writer;
import io.rowlock.connector.RecordTypesContract.Seen;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.reactive.messaging.kafka.KafkaRecord;
import io.smallrye.reactive.messaging.kafka.Record;
import io.smallrye.reactive.messaging.kafka.api.IncomingKafkaRecordBatchMetadata;
import io.smallrye.reactive.messaging.kafka.api.IncomingKafkaRecordMetadata;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;

/** An application that was written for SmallRye's connector, and changes only the connector's name. */
@WithRowlock(topics = "topic")
@SuppressWarnings({"SameNameButDifferent", "JavaLangClash"}) // The imports are SmallRye's and Kafka's classes.
abstract class MigrationContract {

    static final String STRINGS = "org.apache.kafka.common.serialization.String";
    static final Dialect SMALLRYE = new SmallRyeKafkaDialect();

    private final String connector;

    MigrationContract(String connector) {
        this.connector = connector;
    }

    /** @param channels each as {@code incoming.<name>} or {@code outgoing.<name>}; all use the topic {@code topic} */
    Map<String, String> config(EmbeddedBroker broker, String serde, String... channels) {
        Map<String, String> config = new HashMap<>();
        config.put("kafka.bootstrap.servers", "PLAINTEXT://" + broker.bootstrapServers());
        for (String channel : channels) {
            String prefix = "mp.messaging." + channel + ".";
            boolean isIncoming = channel.startsWith("incoming");
            config.put(prefix + "connector", connector);
            config.put(prefix + "topic", "topic");
            config.put(
                    prefix + (isIncoming ? "value.deserializer" : "value.serializer"),
                    serde.equals(STRINGS) ? serde + (isIncoming ? "Deserializer" : "Serializer") : serde);
            if (isIncoming) {
                config.put(prefix + "auto.offset.reset", "earliest");
                config.put(prefix + "group.id", channel);
            }
        }
        return config;
    }

    /** Quarkus produces the first of these maps from {@code kafka.*}. */
    @ApplicationScoped
    static class Maps {

        @Produces
        @Identifier("default-kafka-broker")
        Map<String, Object> defaults() {
            return Map.of("auto.offset.reset", "earliest", "group.id", "default", "topic", "default", "acks", "all");
        }

        @Produces
        @Identifier("in")
        Map<String, Object> channel() {
            return Map.of("group.id", "of-channel-map", "topic", "of-channel-map");
        }
    }

    @Test
    final void channelsInheritFromMapBeans(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "backlog");
        Map<String, String> config = config(broker, STRINGS, "incoming.in");
        config.remove("mp.messaging.incoming.in.auto.offset.reset");
        config.remove("mp.messaging.incoming.in.group.id");
        try (Application application = Application.start(config, Reader.class, Maps.class)) {
            assertThat(application.bean(Reader.class).acknowledge(1)).containsExactly("backlog");
            assertThat(topics.read("of-channel-map")).containsExactly("topic");
        }
    }

    @Test
    final void serdesGetHeadersRunOffTheEventLoopAndAreClosed(EmbeddedBroker broker) throws Exception {
        Map<String, String> config = config(broker, HeaderSerde.class.getName(), "incoming.in", "outgoing.out");
        config.put("mp.messaging.connector." + connector + "." + HeaderSerde.SETTING, "registry");
        config.put("mp.messaging.outgoing.out.key.serializer", HeaderSerde.class.getName());
        config.put("mp.messaging.incoming.in.key.deserializer", HeaderSerde.class.getName());
        try (Application application = Application.start(config, Writer.class, Reader.class)) {
            Writer writer = application.bean(Writer.class);
            Reader reader = application.bean(Reader.class);
            Wait.result(
                    writer.send("value", SMALLRYE.metadata(new Target(null, "key", -1, null, Map.of("version", "2")))));
            Message<Object> first = reader.next();
            assertThat(first.getPayload()).isEqualTo("value@registry/2");
            assertThat(SMALLRYE.origin(first).key()).isEqualTo("key@registry/2");
            Wait.result(first.ack());

            // A serializer is called for null too.
            Wait.result(writer.send(Record.of(null, null)));
            assertThat(reader.acknowledge(1)).containsExactly("null@registry");

            String[] numbers = Topics.numbers(0, 100);
            Stream.of(numbers).map(writer::send).toList().forEach(Wait::result);
            assertThat(reader.acknowledge(numbers.length))
                    .isEqualTo(
                            Stream.of(numbers).map(each -> each + "@registry").toList());
            assertThat(HeaderSerde.OPEN).hasSize(4);
        }
        assertThat(HeaderSerde.OPEN).isEmpty();
    }

    @Test
    final void recordTypesOfKafkaAndSmallryeAreWritten(EmbeddedBroker broker) throws Exception {
        broker.createTopic("other", 3, Map.of("retention.ms", "-1"));
        Instant time = Instant.ofEpochMilli(1_000_000);
        Target target = new Target("other", "key", 2, time, Map.of("name", "content"));
        try (Application application = Application.start(config(broker, STRINGS, "outgoing.out"), Writer.class)) {
            Writer writer = application.bean(Writer.class);
            Wait.result(writer.send("metadata", SMALLRYE.metadata(target)));
            Wait.result(writer.send(SMALLRYE.record(target, "ProducerRecord")));
            Wait.result(writer.sendMessage(KafkaRecord.<String, Object>of("other", "key", "KafkaRecord", time, 2)
                    .withHeader("name", "content")));
            Wait.result(writer.send(Record.of("key", "Record")));
        }
        Topics topics = new Topics(broker);
        assertThat(topics.read("other", 3))
                .allSatisfy(record -> {
                    assertThat(record.partition()).isEqualTo(2);
                    assertThat(record.timestamp()).isEqualTo(time.toEpochMilli());
                    assertThat(text(record.key())).isEqualTo("key");
                    assertThat(header(record, "name")).isEqualTo("content");
                })
                .extracting(record -> text(record.value()))
                .containsExactly("metadata", "ProducerRecord", "KafkaRecord");
        assertThat(topics.read("topic", 1))
                .extracting(record -> text(record.key()) + "=" + text(record.value()))
                .containsExactly("key=Record");
    }

    @ApplicationScoped
    static class Signatures extends Seen {

        @Incoming("pair")
        void pair(Record<String, String> record) {
            add("pair " + record.key() + "=" + record.value());
        }

        @Incoming("whole")
        void whole(ConsumerRecord<String, String> record) {
            add("whole " + record.offset() + " " + record.value() + " "
                    + text(record.headers().lastHeader("name").value()));
        }

        @Incoming("described")
        void described(String payload, IncomingKafkaRecordMetadata<String, String> metadata) {
            add("described " + payload + " " + metadata.getTopic() + " " + metadata.getKey());
        }

        @Incoming("batch")
        void batch(ConsumerRecords<String, String> records) {
            records.forEach(record -> add("batch " + record.value()));
        }

        @Incoming("list")
        void list(List<String> payloads, IncomingKafkaRecordBatchMetadata<String, String> metadata) {
            add("list " + payloads + " " + metadata.count() + " "
                    + metadata.getOffsets().values().iterator().next().offset());
        }
    }

    Map<String, String> signaturesConfig(EmbeddedBroker broker) {
        Map<String, String> config = config(
                broker,
                STRINGS,
                "incoming.pair",
                "incoming.whole",
                "incoming.described",
                "incoming.batch",
                "incoming.list");
        config.put("mp.messaging.incoming.batch.batch", "true");
        config.put("mp.messaging.incoming.list.batch", "true");
        return config;
    }

    static void assertSignaturesAreServed(EmbeddedBroker broker, Map<String, String> config) throws Exception {
        new Topics(broker).writeWithHeaders("topic", "a", Map.of("name", "content"));
        try (Application application = Application.start(config, Signatures.class)) {
            assertThat(application.bean(Signatures.class).next(5))
                    .containsExactlyInAnyOrder(
                            "pair a=a", "whole 0 a content", "described a topic a", "batch a", "list [a] 1 0");
        }
    }

    @Test
    final void methodsMayTakeRecordTypesOfKafkaAndSmallrye(EmbeddedBroker broker) throws Exception {
        assertSignaturesAreServed(broker, signaturesConfig(broker));
    }

    @Test
    final void metadataOfSmallryeRedirectsADeadLetter(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "bad");
        Map<String, String> config = config(broker, STRINGS, "incoming.in");
        config.put("mp.messaging.incoming.in.failure-strategy", "dead-letter-queue");
        try (Application application = Application.start(config, Reader.class)) {
            Message<Object> message = application.bean(Reader.class).next();
            Origin origin = SMALLRYE.origin(message);
            Object redirect =
                    SMALLRYE.metadata(new Target("rejected", "new-" + origin.key(), -1, null, Map.of("by", "test")));
            Wait.result(message.nack(
                    new IllegalStateException("bad"), message.getMetadata().with(redirect)));
        }
        assertThat(topics.read("rejected", 1))
                .extracting(record -> text(record.key()) + " " + text(record.value()) + " " + header(record, "by"))
                .containsExactly("new-bad bad test");
    }
}
