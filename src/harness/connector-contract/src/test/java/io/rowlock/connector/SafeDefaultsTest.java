package io.rowlock.connector;

import static io.rowlock.connector.IncomingConfig.GROUP;
import static io.rowlock.connector.IncomingConfig.atDefaults;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a channel without extra settings receives the right records. */
@WithRowlock(topics = {"topic", "wide:2"})
class SafeDefaultsTest {

    @ApplicationScoped
    static class Second {
        private final Queue<String> values = new ConcurrentLinkedQueue<>();

        @Incoming("second")
        void read(String value) {
            values.add(value);
        }

        List<String> values() {
            return List.copyOf(values);
        }
    }

    private static void commit(EmbeddedBroker broker, TopicPartition partition, OffsetAndMetadata offset)
            throws Exception {
        try (Admin admin = Admin.create(broker.clientProperties())) {
            admin.alterConsumerGroupOffsets(GROUP, Map.of(partition, offset))
                    .all()
                    .get();
        }
    }

    private static KafkaProducer<String, String> transactional(EmbeddedBroker broker) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "transactional.id",
                "payments-7",
                "transaction.timeout.ms",
                600_000);
        KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    @Test
    void aNewGroupReadsTheRecordsFromBeforeItsStart(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", Topics.numbers(0, 100));
        try (Application application = Application.start(atDefaults(broker), Reader.class)) {
            assertThat(application.bean(Reader.class).acknowledge(100))
                    .containsExactly((Object[]) Topics.numbers(0, 100));
        }
    }

    /** The offset is of Kafka's consumer, of a member that has continued it, or of a member of a new group. */
    @ParameterizedTest
    @CsvSource({"'', 0", "rowlock:inherited-start, 0", "rowlock-keep, 1"})
    void aQuietPartitionKeepsTheStartOfItsGroup(String metadata, int replayed, EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.writeToAll("wide", 2, "history");
        commit(broker, new TopicPartition("wide", 0), new OffsetAndMetadata(1, metadata));
        try (Application application = Application.start(atDefaults(broker, "topic", "wide"), Reader.class)) {
            Wait.until(
                    "the start is stored", () -> topics.committed(GROUP, "wide").size() == 2);
            topics.writeToAll("wide", 2, "new");
            assertThat(application.bean(Reader.class).acknowledge(2 + replayed))
                    .filteredOn("history"::equals)
                    .hasSize(replayed);
        }
    }

    @Test
    void aChannelThatCommitsNothingReadsOnlyNewRecords(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "history");
        Map<String, String> config = atDefaults(broker, "commit-strategy", "ignore");
        config.remove("mp.messaging.incoming.in.group.id");
        try (Application application = Application.start(config, Reader.class)) {
            Reader reader = application.bean(Reader.class);
            Wait.until("a record has arrived", () -> {
                topics.write("topic", "new");
                return !reader.isEmpty();
            });
            assertThat(reader.acknowledge(1)).containsExactly("new");
        }
    }

    @Test
    void anOpenTransactionIsNamedAndItsAbortedRecordsNeverArrive(EmbeddedBroker broker) throws Exception {
        try (KafkaProducer<String, String> producer = transactional(broker);
                Application application =
                        Application.start(atDefaults(broker, "auto.commit.interval.ms", "100"), Reader.class)) {
            producer.send(new ProducerRecord<>("topic", "aborted")).get();
            new Topics(broker).write("topic", "committed");
            Wait.await("the health data")
                    .untilAsserted(() -> assertThat(application.liveness())
                            .contains("topic-0 waits at offset 0 for the open transaction payments-7 of producer"));
            assertThat(application.isAlive()).isTrue();

            producer.abortTransaction();
            assertThat(application.bean(Reader.class).acknowledge(1)).containsExactly("committed");
            Wait.until("the wait has ended", () -> !application.liveness().contains("waits"));
        }
    }

    private static Map<String, String> withSecondChannel(EmbeddedBroker broker) {
        Map<String, String> config = atDefaults(broker);
        config.remove("mp.messaging.incoming.in.group.id");
        config.put("mp.messaging.incoming.second.connector", "rowlock");
        config.put("mp.messaging.incoming.second.topic", "topic");
        return config;
    }

    @ParameterizedTest
    @ValueSource(strings = {"quarkus.application.name", "kafka.group.id", "mp.messaging.connector.rowlock.group.id"})
    void twoChannelsDoNotShareATopicInAGroupThatNobodyChose(String shared, EmbeddedBroker broker) throws Exception {
        Map<String, String> config = withSecondChannel(broker);
        config.put(shared, "shop");
        assertThatThrownBy(() -> Application.start(config, Reader.class, Second.class))
                .hasStackTraceContaining("read topic topic in the same group shop")
                .hasStackTraceContaining("set group.id=shop on both channels");

        new Topics(broker).write("topic", "order");
        config.put("mp.messaging.incoming.second.group.id", "shop-second");
        try (Application application = Application.start(config, Reader.class, Second.class)) {
            assertThat(application.bean(Reader.class).acknowledge(1)).containsExactly("order");
            Wait.until(
                    "the second channel has the record",
                    () -> application.bean(Second.class).values().equals(List.of("order")));
        }
    }

    @Test
    void twoChannelsThatNameOneGroupShareItsRecords(EmbeddedBroker broker) {
        Map<String, String> config = withSecondChannel(broker);
        config.put("mp.messaging.incoming.in.group.id", GROUP);
        config.put("mp.messaging.incoming.second.group.id", GROUP);
        try (Application application = Application.start(config, Reader.class, Second.class)) {
            Wait.until("both channels are members", application::isReady);
        }

        config.put("mp.messaging.incoming.second.topic", "wide");
        config.put("mp.messaging.connector.rowlock.failure-strategy", "delayed-retry-topic");
        config.put("mp.messaging.connector.rowlock.delayed-retry-topic.topics", "retry_1");
        assertThatThrownBy(() -> Application.start(config, Reader.class, Second.class))
                .hasStackTraceContaining("each would receive retries of the other");
    }

    @Test
    void aChannelWithoutAStableGroupFailsTheStart(EmbeddedBroker broker) {
        Map<String, String> config = atDefaults(broker);
        config.remove("mp.messaging.incoming.in.group.id");
        assertThatThrownBy(() -> Application.start(config, Reader.class))
                .hasStackTraceContaining("set mp.messaging.incoming.in.group.id to the name of the service");
    }

    @Test
    void aRetryReachesOnlyTheGroupInWhichItFailed(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "order");
        Map<String, String> billing = atDefaults(
                broker,
                "failure-strategy",
                "delayed-retry-topic",
                "delayed-retry-topic.topics",
                "in_retry_1",
                "auto.commit.interval.ms",
                "100");
        Map<String, String> shipping = new HashMap<>(billing);
        shipping.put("mp.messaging.incoming.in.group.id", "shipping");
        try (Application failing = Application.start(billing, Reader.class);
                Application other = Application.start(shipping, Reader.class)) {
            assertThat(other.bean(Reader.class).acknowledge(1)).containsExactly("order");
            for (int attempt = 0; attempt < 2; attempt++) {
                Wait.result(failing.bean(Reader.class).next().nack(new IllegalStateException("broken")));
            }
            Wait.until(
                    "the other group has passed the retry",
                    () -> topics.committed("shipping-in_retry_1", "in_retry_1").containsValue(1L));
            assertThat(other.bean(Reader.class).isEmpty()).isTrue();
        }
        assertThat(Topics.header(topics.read("dead-letter-topic-in", 1).get(0), "dead-letter-group"))
                .isEqualTo(GROUP);
        try (Admin admin = Admin.create(broker.clientProperties())) {
            ConfigResource letters = new ConfigResource(ConfigResource.Type.TOPIC, "dead-letter-topic-in");
            assertThat(admin.describeConfigs(List.of(letters)).all().get().get(letters))
                    .extracting(config -> config.get("retention.ms").value())
                    .isEqualTo("-1");
        }
    }

    @Test
    void theAcksOfACommitThatWasMovedSkipNothing(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", Topics.numbers(0, 10));
        try (Application application = Application.start(atDefaults(broker), Reader.class)) {
            for (Message<Object> message : application.bean(Reader.class).next(10)) {
                if (!message.getPayload().equals("5")) {
                    Wait.result(message.ack());
                }
            }
        }
        TopicPartition partition = new TopicPartition("topic", 0);
        try (Admin admin = Admin.create(broker.clientProperties())) {
            OffsetAndMetadata last = Objects.requireNonNull(admin.listConsumerGroupOffsets(GROUP)
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .get(partition));
            assertThat(last.offset()).isEqualTo(5);
            commit(broker, partition, new OffsetAndMetadata(3, last.metadata()));
        }
        topics.write("topic", Topics.numbers(10, 20));
        try (Application application = Application.start(atDefaults(broker), Reader.class)) {
            assertThat(application.bean(Reader.class).acknowledge(7)).containsExactly((Object[]) Topics.numbers(3, 10));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ignore", "dead-letter-queue"})
    void anErrorFailsTheChannelAndGivesNoRecordUp(String strategy, EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", "valid");
        Map<String, String> config = atDefaults(broker, "failure-strategy", strategy, "ordered", "partition");
        try (Application application = Application.start(config, Reader.class)) {
            Message<Object> message = application.bean(Reader.class).next();
            assertThatThrownBy(() -> Wait.result(
                            message.nack(new IllegalStateException(new OutOfMemoryError("Java heap space")))))
                    .hasRootCauseInstanceOf(OutOfMemoryError.class);
            assertThat(application.isAlive()).isFalse();
        }
        try (Application application = Application.start(config, Reader.class)) {
            assertThat(application.bean(Reader.class).acknowledge(1)).containsExactly("valid");
        }
    }
}
