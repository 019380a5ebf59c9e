package io.rowlock.connector;

import static io.rowlock.connector.IncomingConfig.GROUP;
import static io.rowlock.connector.Topics.header;
import static io.rowlock.connector.Topics.numbers;
import static io.rowlock.connector.Topics.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.connector.Dialect.Origin;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;

/** The contract of both connectors for incoming channels. */
@WithRowlock(topics = {"topic", "wide:4"})
abstract class IncomingContract {

    private static final String INTEGERS = "org.apache.kafka.common.serialization.IntegerDeserializer";

    final Dialect dialect;

    IncomingContract(Dialect dialect) {
        this.dialect = dialect;
    }

    Map<String, String> config(EmbeddedBroker broker, String... attributes) {
        return IncomingConfig.of(dialect, broker, attributes);
    }

    private static Application start(Map<String, String> config) {
        return Application.start(config, Reader.class);
    }

    private static void untilCommitted(Topics topics, long offset) {
        Wait.until(
                "committed up to " + offset,
                () -> Long.valueOf(offset)
                        .equals(topics.committed(GROUP, "topic").get(0)));
    }

    @Test
    final void messagesArriveInOrderWithRecordMetadata(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", numbers(0, 100));
        try (Application application = start(config(broker))) {
            Reader reader = application.bean(Reader.class);
            for (int i = 0; i < 100; i++) {
                Message<Object> message = reader.next();
                assertThat(message.getPayload()).isEqualTo(Integer.toString(i));
                Origin origin = dialect.origin(message);
                assertThat(origin.topic()).isEqualTo("topic");
                assertThat(origin.partition()).isZero();
                assertThat(origin.offset()).isEqualTo(i);
                assertThat(origin.key()).isEqualTo(Integer.toString(i));
            }
            assertThat(application.isStarted()).isTrue();
            assertThat(application.isReady()).isTrue();
            assertThat(application.isAlive()).isTrue();
        }
    }

    @Test
    final void commitsGoUpToTheFirstRecordThatIsNotAcknowledged(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(0, 10));
        try (Application application = start(config(broker, "auto.commit.interval.ms", "50"))) {
            List<Message<Object>> messages = application.bean(Reader.class).next(10);
            for (int i = 9; i >= 0; i--) {
                if (i != 5) {
                    Wait.result(messages.get(i).ack());
                }
            }
            untilCommitted(topics, 5);
            Wait.result(messages.get(5).ack());
            untilCommitted(topics, 10);
        }
    }

    @Test
    final void shutdownCommitsAcknowledgedRecords(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(0, 10));
        try (Application application = start(config(broker))) {
            application.bean(Reader.class).acknowledge(10);
        }
        assertThat(topics.committed(GROUP, "topic")).containsEntry(0, 10L);
        topics.write("topic", "next");
        try (Application application = start(config(broker))) {
            assertThat(application.bean(Reader.class).acknowledge(1)).containsExactly("next");
        }
    }

    @Test
    final void latestCommitsEachRecord(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(0, 3));
        try (Application application = start(config(broker, "commit-strategy", "latest"))) {
            Reader reader = application.bean(Reader.class);
            for (long offset = 0; offset < 3; offset++) {
                reader.acknowledge(1);
                untilCommitted(topics, offset + 1);
            }
        }
    }

    @Test
    final void ignoreCommitsNothing(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(0, 3));
        Map<String, String> config = config(broker, "commit-strategy", "ignore", "auto.commit.interval.ms", "50");
        try (Application application = start(config)) {
            application.bean(Reader.class).acknowledge(3);
        }
        assertThat(topics.committed(GROUP, "topic")).isEmpty();
    }

    @Test
    final void aFailureStopsTheChannelAndTheRecordIsRedelivered(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(0, 5));
        try (Application application = start(config(broker))) {
            Reader reader = application.bean(Reader.class);
            reader.acknowledge(3);
            Message<Object> failing = reader.next();
            assertThatThrownBy(() -> Wait.result(failing.nack(new IllegalStateException("broken"))))
                    .hasRootCauseMessage("broken");
            Wait.until("the application is not alive", () -> !application.isAlive());
        }
        try (Application application = start(config(broker))) {
            assertThat(application.bean(Reader.class).acknowledge(2))
                    .endsWith("3", "4")
                    .hasSize(2);
        }
    }

    @Test
    final void ignoredFailuresAreCommitted(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(0, 5));
        try (Application application = start(config(broker, "failure-strategy", "ignore"))) {
            for (Message<Object> message : application.bean(Reader.class).next(5)) {
                Wait.result(message.nack(new IllegalStateException("broken")));
            }
            assertThat(application.isAlive()).isTrue();
        }
        assertThat(topics.committed(GROUP, "topic")).containsEntry(0, 5L);
    }

    @Test
    final void deadLettersCarryTheirReasonAndOrigin(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(0, 5));
        try (Application application = start(config(broker, "failure-strategy", "dead-letter-queue"))) {
            Reader reader = application.bean(Reader.class);
            reader.acknowledge(3);
            Wait.result(reader.next().nack(new IllegalStateException("broken", new ArithmeticException("by zero"))));
            reader.acknowledge(1);
        }
        ConsumerRecord<byte[], byte[]> letter =
                topics.read("dead-letter-topic-in", 1).get(0);
        assertThat(text(letter.key())).isEqualTo("3");
        assertThat(text(letter.value())).isEqualTo("3");
        assertThat(header(letter, "dead-letter-exception-class-name")).isEqualTo("java.lang.IllegalStateException");
        assertThat(header(letter, "dead-letter-reason")).isEqualTo("broken");
        assertThat(header(letter, "dead-letter-cause-class-name")).isEqualTo("java.lang.ArithmeticException");
        assertThat(header(letter, "dead-letter-cause")).isEqualTo("by zero");
        assertThat(header(letter, "dead-letter-topic")).isEqualTo("topic");
        assertThat(header(letter, "dead-letter-partition")).isEqualTo("0");
        assertThat(header(letter, "dead-letter-offset")).isEqualTo("3");
        assertThat(topics.committed(GROUP, "topic")).containsEntry(0, 5L);
    }

    @Test
    final void delayedRetriesEndAsDeadLetters(EmbeddedBroker broker) throws Exception {
        broker.createTopic("again_50", 1);
        broker.createTopic("again_100", 1);
        Topics topics = new Topics(broker);
        topics.write("topic", "good", "bad", "better");
        Map<String, String> config = config(
                broker,
                "failure-strategy",
                "delayed-retry-topic",
                "delayed-retry-topic.topics",
                "again_50,again_100",
                "dead-letter-queue.topic",
                "letters");
        try (Application application = start(config)) {
            Reader reader = application.bean(Reader.class);
            List<String> attempts = new ArrayList<>();
            while (attempts.size() < 5) {
                Message<Object> message = reader.next();
                Origin origin = dialect.origin(message);
                attempts.add(message.getPayload() + " " + origin.headers().getOrDefault("delayed-retry-count", "0"));
                if (message.getPayload().equals("bad")) {
                    Wait.result(message.nack(new IllegalStateException("broken")));
                } else {
                    Wait.result(message.ack());
                }
            }
            assertThat(attempts).containsExactlyInAnyOrder("good 0", "bad 0", "better 0", "bad 1", "bad 2");
            ConsumerRecord<byte[], byte[]> letter = topics.read("letters", 1).get(0);
            assertThat(text(letter.value())).isEqualTo("bad");
            assertThat(header(letter, "delayed-retry-reason")).isEqualTo("broken");
            assertThat(header(letter, "delayed-retry-topic")).isEqualTo("topic");
            assertThat(header(letter, "delayed-retry-offset")).isEqualTo("1");
            assertThat(application.isAlive()).isTrue();
        }
    }

    @Test
    final void unreadableRecordsBecomeDeadLetters(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "four", "no number", "more");
        Map<String, String> config = config(
                broker,
                "failure-strategy",
                "dead-letter-queue",
                "value.deserializer",
                INTEGERS,
                "fail-on-deserialization-failure",
                "false");
        try (Application application = start(config)) {
            application.bean(Reader.class).acknowledge(2);
            assertThat(topics.readValues("dead-letter-topic-in", 1)).containsExactly("no number");
        }
    }

    @Test
    final void severalTopicsAreReadByNameOrPattern(EmbeddedBroker broker) throws Exception {
        broker.createTopic("orders-de", 1);
        broker.createTopic("orders-fr", 1);
        Topics topics = new Topics(broker);
        topics.write("orders-de", "de");
        topics.write("orders-fr", "fr");
        Map<String, String> byName = config(broker, "topics", "orders-de, orders-fr", "group.id", "by name");
        byName.remove("mp.messaging.incoming.in.topic");
        try (Application application = start(byName)) {
            assertThat(application.bean(Reader.class).acknowledge(2)).containsExactlyInAnyOrder("de", "fr");
        }
        Map<String, String> byPattern = config(broker, "topic", "orders-.*", "pattern", "true");
        try (Application application = start(byPattern)) {
            assertThat(application.bean(Reader.class).acknowledge(2)).containsExactlyInAnyOrder("de", "fr");
        }
    }

    @Test
    final void assignedPartitionsStartAtTheGivenOffsets(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", numbers(0, 10));
        try (Application application = start(config(broker, "assign-seek", "topic:0:7"))) {
            assertThat(application.bean(Reader.class).acknowledge(3)).containsExactly("7", "8", "9");
        }
    }

    @Test
    final void aBatchIsOneMessage(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(0, 50));
        List<Object> payloads = new ArrayList<>();
        try (Application application = start(config(broker, "batch", "true"))) {
            Reader reader = application.bean(Reader.class);
            while (payloads.size() < 50) {
                Message<Object> message = reader.next();
                payloads.addAll((List<?>) message.getPayload());
                Wait.result(message.ack());
            }
        }
        assertThat(payloads).containsExactly((Object[]) numbers(0, 50));
        assertThat(topics.committed(GROUP, "topic")).containsEntry(0, 50L);
    }

    /** Whether a record may go to a second member of a group although the first has acknowledged it, when its partition moves. */
    abstract boolean mayReadTwice();

    @Test
    final void applicationsOfOneGroupShareTheWork(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        Map<String, String> config = config(broker, "topic", "wide");
        if (!mayReadTwice()) {
            config.put("mp.messaging.incoming.in.revoke-timeout", "20000");
        }
        topics.write("wide", numbers(0, 100));
        try (Application first = start(config)) {
            Reader one = first.bean(Reader.class);
            Set<Object> ofOne = new HashSet<>(one.acknowledge(100));
            try (Application second = start(config)) {
                Reader other = second.bean(Reader.class);
                Set<Object> ofOther = new HashSet<>();
                Set<Object> all = new HashSet<>(ofOne);
                for (int written = 100; ofOther.isEmpty(); written += 20) {
                    topics.write("wide", numbers(written, written + 20));
                    int expected = written + 20;
                    Wait.until(expected + " records are read", () -> {
                        ofOne.addAll(one.acknowledgeArrived());
                        ofOther.addAll(other.acknowledgeArrived());
                        all.addAll(ofOne);
                        all.addAll(ofOther);
                        return all.size() >= expected;
                    });
                }
                if (!mayReadTwice()) {
                    assertThat(ofOne).doesNotContainAnyElementsOf(ofOther);
                }
            }
        }
    }
}
