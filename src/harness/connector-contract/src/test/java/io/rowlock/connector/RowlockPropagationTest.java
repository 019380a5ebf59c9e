package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.testkit.wait.Wait;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the contract on this connector. */
class RowlockPropagationTest extends PropagationContract {

    RowlockPropagationTest() {
        super(new RowlockDialect());
    }

    /** As text it would be another one. */
    @Test
    void anUndecodedKeyPropagatesAsBytes(EmbeddedBroker broker) {
        int key = 0xC3_28_FF_01;
        Topics topics = new Topics(broker);
        topics.writeKeyed("from", key, "text");
        try (Application application =
                Application.start(config(broker, "propagate-record-key", "true"), Processor.class)) {
            assertThat(application.isAlive()).isTrue();
            assertThat(topics.read("to", 1).get(0).key())
                    .isEqualTo(ByteBuffer.allocate(Integer.BYTES).putInt(key).array());
        }
    }

    /** The incoming key is the integer 7. The expected key is in hex. */
    @ParameterizedTest
    @CsvSource({
        ",,, 00000007",
        "Integer,,, 00000007",
        "Integer, Integer,, 00000007",
        ", Integer,, 00000007",
        "Integer, String,, 37",
        "Integer, Long, propagate-record-key=false,",
        ",, key=A, 41",
        ",, propagate-record-key=false,"
    })
    void aResultKeepsTheKeyIfItsChannelCanWriteIt(
            @Nullable String reader,
            @Nullable String writer,
            @Nullable String attribute,
            @Nullable String expected,
            EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.writeKeyed("from", 7, "text");
        Map<String, String> config = attribute == null ? config(broker) : config(broker, attribute.split("=", -1));
        String serdes = "org.apache.kafka.common.serialization.";
        if (reader != null) {
            config.put("mp.messaging.incoming.in.key.deserializer", serdes + reader + "Deserializer");
        }
        if (writer != null) {
            config.put("mp.messaging.outgoing.out.key.serializer", serdes + writer + "Serializer");
        }
        try (Application application = Application.start(config, Processor.class)) {
            assertThat(topics.read("to", 1).get(0).key())
                    .isEqualTo(expected == null ? null : HexFormat.of().parseHex(expected));
            assertThat(application.isAlive()).isTrue();
        }
    }

    @Test
    void aKeyThatItsChannelCannotWriteFailsTheRecord(EmbeddedBroker broker) {
        new Topics(broker).writeKeyed("from", 7, "text");
        Map<String, String> config =
                config(broker, "key.serializer", "org.apache.kafka.common.serialization.LongSerializer");
        try (Application application = Application.start(config, Processor.class)) {
            Wait.until("the channel stops", () -> !application.isAlive());
            assertThat(application.liveness()).contains("set mp.messaging.outgoing.out.propagate-record-key=false");
        }
    }

    /** Says that its results have no key. */
    @ApplicationScoped
    static class Keyless {
        @Incoming("in")
        @Outgoing("out")
        Record<String, String> process(String value) {
            return Record.of(null, value);
        }
    }

    @Test
    void aRecordWithoutAKeyGetsNone(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.write("from", "text");
        try (Application application = Application.start(config(broker), Keyless.class)) {
            assertThat(topics.read("to", 1).get(0).key()).isNull();
            assertThat(application.isAlive()).isTrue();
        }
    }

    @Test
    void aForwardedRecordHasOneTraceContext(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.writeWithHeaders(
                "from",
                "text",
                Map.of("traceparent", "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01", "tracestate", "a=b"));
        try (Application application = Application.start(
                config(broker, "propagate-headers", "traceparent,tracestate"), Processor.class, Telemetry.class)) {
            ConsumerRecord<byte[], byte[]> record = topics.read("to", 1).get(0);
            assertThat(record.headers()).map(Header::key).containsExactlyInAnyOrder("traceparent", "tracestate");
            assertThat(Topics.header(record, "traceparent")).doesNotContain("b7ad6b7169203331");
            assertThat(application.isAlive()).isTrue();
        }
    }

    /** Says where its records go, which are too large. */
    @ApplicationScoped
    static class Inflating {

        @Incoming("in")
        @Outgoing("out")
        Message<String> process(Message<String> message) {
            return message.withPayload("x".repeat(2_000))
                    .addMetadata(OutgoingKafkaRecordMetadata.builder()
                            .withTopic("shipped")
                            .withKey("another")
                            .build());
        }
    }

    @Test
    void aRequestWhoseReplyIsRejectedBecomesADeadLetter(EmbeddedBroker broker) {
        broker.createTopic("shipped", 1);
        Topics topics = new Topics(broker);
        topics.write("from", "text");
        Map<String, String> config = config(broker, "max.request.size", "1000");
        config.put("mp.messaging.incoming.in.failure-strategy", "dead-letter-queue");
        try (Application application = Application.start(config, Inflating.class)) {
            ConsumerRecord<byte[], byte[]> letter =
                    topics.read("dead-letter-topic-in", 1).get(0);
            assertThat(Topics.text(letter.key())).isEqualTo("text");
            assertThat(Topics.text(letter.value())).isEqualTo("text");
            assertThat(application.isAlive()).isTrue();
        }
    }
}
