package io.rowlock.connector;

import static io.rowlock.connector.IncomingConfig.GROUP;
import static io.rowlock.connector.IncomingConfig.ofRowlock;
import static io.rowlock.connector.Topics.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;

/** Tests the failure handling that goes beyond SmallRye's connector. */
@WithRowlock(topics = {"topic", "wide:4"})
class RowlockFailuresTest {

    private static void fail(Message<Object> message) throws Exception {
        Wait.result(message.nack(new IllegalStateException("broken")));
    }

    /** The group had committed nothing yet, and begins at the end then. */
    @Test
    void aFailedFirstRecordIsRedelivered(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        Map<String, String> config = ofRowlock(broker, "auto.offset.reset", "latest");
        Object first;
        try (Application application = Application.start(config, Reader.class)) {
            Reader reader = application.bean(Reader.class);
            for (int i = 0; reader.isEmpty(); i++) {
                topics.write("topic", "text " + i);
            }
            Message<Object> failing = reader.next();
            first = failing.getPayload();
            assertThatThrownBy(() -> fail(failing)).hasRootCauseMessage("broken");
        }
        try (Application application = Application.start(config, Reader.class)) {
            assertThat(application.bean(Reader.class).next().getPayload()).isEqualTo(first);
        }
    }

    /** Its headers make the dead letter larger than what topics take by default. */
    @Test
    void aRecordOfMaximumSizeBecomesADeadLetter(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        String large = "x".repeat((1 << 20) - 100);
        topics.writeKeyed("topic", 1, large);
        try (Application application =
                Application.start(ofRowlock(broker, "failure-strategy", "dead-letter-queue"), Reader.class)) {
            Message<Object> message = application.bean(Reader.class).next();
            Wait.result(message.nack(new IllegalStateException("not processed: " + large)));
            assertThat(application.isAlive()).isTrue();
        }
        ConsumerRecord<byte[], byte[]> letter =
                topics.read("dead-letter-topic-in", 1).get(0);
        assertThat(text(letter.value())).isEqualTo(large);
        assertThat(Topics.header(letter, "dead-letter-reason"))
                .startsWith("not processed: xxx")
                .hasSizeLessThan(2_000);
    }

    @Test
    void aTopicForDeadLettersMayBeDeleted(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.writeToAll("wide", 4, "text");
        Map<String, String> config = ofRowlock(broker, "topic", "wide", "failure-strategy", "dead-letter-queue");
        try (Application application = Application.start(config, Reader.class)) {
            Reader reader = application.bean(Reader.class);
            for (Message<Object> message : reader.next(4)) {
                fail(message);
            }
            topics.delete("dead-letter-topic-in");
            topics.writeToAll("wide", 4, "more");
            for (Message<Object> message : reader.next(4)) {
                fail(message);
            }
        }
        assertThat(topics.read("dead-letter-topic-in", 4))
                .extracting(ConsumerRecord::partition)
                .containsExactlyInAnyOrder(0, 1, 2, 3);
    }

    /** Or a record that fails would come back from there, and fail again, for ever. */
    @Test
    void aPatternDoesNotMatchTheChannelsOwnTopicsForFailedRecords(EmbeddedBroker broker) throws Exception {
        broker.createTopic("again_50", 1);
        broker.createTopic("dead-letter-topic-in", 1);
        Topics topics = new Topics(broker);
        topics.write("topic", "text");
        Map<String, String> config = ofRowlock(
                broker,
                "topic",
                ".*",
                "pattern",
                "true",
                "failure-strategy",
                "delayed-retry-topic",
                "delayed-retry-topic.topics",
                "again_50");
        try (Application application = Application.start(config, Reader.class)) {
            Reader reader = application.bean(Reader.class);
            fail(reader.next());
            assertThat(topics.read(GROUP)).containsExactlyInAnyOrder("topic", "wide");
            fail(reader.next());
            assertThat(topics.readValues("dead-letter-topic-in", 1)).containsExactly("text");
        }
    }

    @Test
    void delayedRetriesWithoutAGroupFailTheStart(EmbeddedBroker broker) {
        Map<String, String> config = ofRowlock(broker, "failure-strategy", "delayed-retry-topic");
        config.remove("mp.messaging.incoming.in.group.id");
        assertThatThrownBy(() -> Application.start(config, Reader.class)).hasStackTraceContaining("needs a group.id");
    }

    @Test
    void batchesAreRetriedAsBatches(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", "text");
        Map<String, String> config = ofRowlock(
                broker,
                "batch",
                "true",
                "failure-strategy",
                "delayed-retry-topic",
                "delayed-retry-topic.topics",
                "again_50");
        try (Application application = Application.start(config, Reader.class)) {
            Reader reader = application.bean(Reader.class);
            fail(reader.next());
            assertThat(reader.next().getPayload()).isEqualTo(List.of("text"));
        }
    }
}
