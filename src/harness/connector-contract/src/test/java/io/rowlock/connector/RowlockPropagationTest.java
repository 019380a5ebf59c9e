package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.ByteBuffer;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.junit.jupiter.api.Test;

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
