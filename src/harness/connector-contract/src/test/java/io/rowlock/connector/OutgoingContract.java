package io.rowlock.connector;

import static io.rowlock.connector.Topics.header;
import static io.rowlock.connector.Topics.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.connector.Dialect.Target;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Multi;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.junit.jupiter.api.Test;

/** The contract of both connectors for outgoing channels. */
@WithRowlock
abstract class OutgoingContract {

    private static final String STRINGS = "org.apache.kafka.common.serialization.StringSerializer";
    private static final String INTEGERS = "org.apache.kafka.common.serialization.IntegerSerializer";

    private final Dialect dialect;

    OutgoingContract(Dialect dialect) {
        this.dialect = dialect;
    }

    /** Sends what a test hands to it. */
    @ApplicationScoped
    static class Writer {

        @Inject
        @Channel("out")
        Emitter<Object> out;

        /** Completes when the message is acknowledged, or fails as it is nacked. */
        CompletableFuture<Void> send(Object payload, Object... metadata) {
            return sendMessage(Message.of(payload, Metadata.of(metadata)));
        }

        CompletableFuture<Void> sendMessage(Message<Object> message) {
            CompletableFuture<Void> outcome = new CompletableFuture<>();
            out.send(message.withAck(() -> {
                        outcome.complete(null);
                        return CompletableFuture.completedFuture(null);
                    })
                    .withNack(reason -> {
                        outcome.completeExceptionally(reason);
                        return CompletableFuture.completedFuture(null);
                    }));
            return outcome;
        }
    }

    /** Two sources of one channel. */
    @ApplicationScoped
    static class Numbers {

        @Outgoing("out")
        Multi<Integer> small() {
            return Multi.createFrom().range(0, 10);
        }

        @Outgoing("out")
        Multi<Integer> large() {
            return Multi.createFrom().range(100, 110);
        }
    }

    Map<String, String> config(EmbeddedBroker broker, String... attributes) {
        Map<String, String> config = new HashMap<>();
        config.put("mp.messaging.connector." + dialect.connector() + ".bootstrap.servers", broker.bootstrapServers());
        config.put("mp.messaging.outgoing.out.connector", dialect.connector());
        config.put("mp.messaging.outgoing.out.topic", "topic");
        config.put("mp.messaging.outgoing.out.value.serializer", STRINGS);
        for (int i = 0; i < attributes.length; i += 2) {
            config.put("mp.messaging.outgoing.out." + attributes[i], attributes[i + 1]);
        }
        return config;
    }

    @Test
    final void writesInOrderAndAcknowledgesWrittenRecords(EmbeddedBroker broker) throws Exception {
        try (Application application = Application.start(config(broker), Writer.class)) {
            Writer writer = application.bean(Writer.class);
            List<CompletableFuture<Void>> outcomes = IntStream.range(0, 100)
                    .mapToObj(number -> writer.send("value-" + number))
                    .toList();
            for (CompletableFuture<Void> outcome : outcomes) {
                Wait.result(outcome);
            }
            assertThat(new Topics(broker).readValues("topic", 100))
                    .containsExactlyElementsOf(IntStream.range(0, 100)
                            .mapToObj(number -> "value-" + number)
                            .toList());
            assertThat(application.isReady()).isTrue();
            assertThat(application.isAlive()).isTrue();
        }
    }

    @Test
    final void unwrittenMessagesAreAlwaysNacked(EmbeddedBroker broker) {
        Map<String, String> config = config(broker, "waitForWriteCompletion", "false", "max.request.size", "1000");
        try (Application application = Application.start(config, Writer.class)) {
            CompletableFuture<Void> outcome = application.bean(Writer.class).send("x".repeat(2_000));
            assertThat(outcome).failsWithin(Topics.PATIENCE);
        }
    }

    @Test
    final void writesToTheChannelsNameWithoutATopic(EmbeddedBroker broker) throws Exception {
        Map<String, String> config = config(broker);
        config.remove("mp.messaging.outgoing.out.topic");
        try (Application application = Application.start(config, Writer.class)) {
            Wait.result(application.bean(Writer.class).send("here"));
        }
        assertThat(new Topics(broker).readValues("out", 1)).containsExactly("here");
    }

    @Test
    final void metadataSetsTheDestinationOfARecord(EmbeddedBroker broker) throws Exception {
        // Its record is older than what topics keep by default.
        broker.createTopic("elsewhere", 3, Map.of("retention.ms", "-1"));
        Instant time = Instant.ofEpochMilli(1_000_000);
        try (Application application = Application.start(config(broker, "key.serializer", INTEGERS), Writer.class)) {
            Writer writer = application.bean(Writer.class);
            Wait.result(writer.send(
                    "value", dialect.metadata(new Target("elsewhere", 7, 2, time, Map.of("name", "content")))));
        }
        ConsumerRecord<byte[], byte[]> record =
                new Topics(broker).read("elsewhere", 1).get(0);
        assertThat(record.partition()).isEqualTo(2);
        assertThat(record.key()).isEqualTo(ByteBuffer.allocate(4).putInt(7).array());
        assertThat(record.timestamp()).isEqualTo(time.toEpochMilli());
        assertThat(header(record, "name")).isEqualTo("content");
        assertThat(text(record.value())).isEqualTo("value");
    }

    @Test
    final void aPayloadMayBeTheWholeRecord(EmbeddedBroker broker) throws Exception {
        // Its record is older than what topics keep by default.
        broker.createTopic("elsewhere", 3, Map.of("retention.ms", "-1"));
        Instant time = Instant.ofEpochMilli(1_000_000);
        Object whole = dialect.record(new Target("elsewhere", "key", 2, time, Map.of("name", "content")), "value");
        try (Application application = Application.start(config(broker), Writer.class)) {
            Wait.result(application.bean(Writer.class).send(whole, dialect.metadata(Target.key("another"))));
        }
        ConsumerRecord<byte[], byte[]> record =
                new Topics(broker).read("elsewhere", 1).get(0);
        assertThat(record.partition()).isEqualTo(2);
        assertThat(record.timestamp()).isEqualTo(time.toEpochMilli());
        assertThat(text(record.key())).isEqualTo("key");
        assertThat(text(record.value())).isEqualTo("value");
        assertThat(header(record, "name")).isEqualTo("content");
    }

    @Test
    final void metadataOverridesTheKeyOfARecordPayload(EmbeddedBroker broker) throws Exception {
        try (Application application = Application.start(config(broker, "key", "channel's"), Writer.class)) {
            Writer writer = application.bean(Writer.class);
            Wait.result(writer.send(dialect.pair("pair's", "1")));
            Wait.result(writer.send(dialect.pair("pair's", "2"), dialect.metadata(Target.key("message's"))));
            Wait.result(writer.send("3"));
            Wait.result(writer.send(dialect.pair(null, "4")));
            Wait.result(writer.send(dialect.pair("pair's", null)));
        }
        assertThat(new Topics(broker).read("topic", 5))
                .extracting(record -> text(record.key()) + "=" + text(record.value()))
                .containsExactly("pair's=1", "message's=2", "channel's=3", "null=4", "pair's=null");
    }

    @Test
    final void thePartitionAttributeApplies(EmbeddedBroker broker) throws Exception {
        broker.createTopic("topic", 4);
        try (Application application = Application.start(config(broker, "partition", "3"), Writer.class)) {
            Writer writer = application.bean(Writer.class);
            Wait.result(writer.send(dialect.pair("a", "1")));
            Wait.result(writer.send(dialect.pair("b", "2")));
        }
        assertThat(new Topics(broker).read("topic", 2))
                .extracting(ConsumerRecord::partition)
                .containsOnly(3);
    }

    @Test
    final void aPayloadThatCannotBeWrittenIsNackedAndTheNextOneIsNot(EmbeddedBroker broker) throws Exception {
        try (Application application = Application.start(config(broker), Writer.class)) {
            Writer writer = application.bean(Writer.class);
            assertThatThrownBy(() -> Wait.result(writer.send(5))).isInstanceOf(CompletionException.class);
            Wait.result(writer.send("text"));
            assertThat(application.isAlive()).isTrue();
        }
        assertThat(new Topics(broker).readValues("topic", 1)).containsExactly("text");
    }

    @Test
    final void aRecordThatIsTooLargeIsNackedAndTheNextOneIsNot(EmbeddedBroker broker) throws Exception {
        broker.createTopic("topic", 1, Map.of("max.message.bytes", "1000"));
        try (Application application = Application.start(config(broker), Writer.class)) {
            Writer writer = application.bean(Writer.class);
            assertThatThrownBy(() -> Wait.result(writer.send("x".repeat(2_000))))
                    .isInstanceOf(CompletionException.class);
            Wait.result(writer.send("short"));
        }
        assertThat(new Topics(broker).readValues("topic", 1)).containsExactly("short");
    }

    @Test
    final void mergeLetsSeveralMethodsWrite(EmbeddedBroker broker) {
        Map<String, String> config = config(broker, "value.serializer", INTEGERS, "merge", "true");
        try (Application application = Application.start(config, Numbers.class)) {
            assertThat(new Topics(broker).read("topic", 20))
                    .extracting(record -> ByteBuffer.wrap(record.value()).getInt())
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.concat(IntStream.range(0, 10), IntStream.range(100, 110))
                                    .boxed()
                                    .toList());
        }
    }
}
