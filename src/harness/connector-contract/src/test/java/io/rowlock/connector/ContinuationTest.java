package io.rowlock.connector;

import static io.rowlock.connector.IncomingConfig.GROUP;
import static io.rowlock.connector.IncomingConfig.atDefaults;
import static io.rowlock.connector.IncomingConfig.ofRowlock;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.rowlock.client.RebalanceListener;
import io.rowlock.client.StartOffset;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests where a plain channel continues after routine events. The ordinary year has them for real processes. */
@WithRowlock(topics = "topic")
class ContinuationTest {

    /** A temporary group, which leaves out the records from before its start. */
    private static final String TEMPORARY = "cache-" + UUID.randomUUID();

    @ParameterizedTest
    @CsvSource({", kept", "latest, new"})
    void onlyAnExplicitLatestSkipsTheBacklogAfterATrim(@Nullable String reset, String expected, EmbeddedBroker broker)
            throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "deleted", "kept");
        TopicPartition partition = new TopicPartition("topic", 0);
        try (Admin admin = Admin.create(broker.clientProperties())) {
            admin.alterConsumerGroupOffsets(GROUP, Map.of(partition, new OffsetAndMetadata(0)))
                    .all()
                    .get();
            admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
        }

        try (Application application = Application.start(
                reset == null ? atDefaults(broker) : ofRowlock(broker, "auto.offset.reset", reset), Reader.class)) {
            Wait.until(
                    "the channel has continued",
                    () -> !topics.committed(GROUP, "topic").containsValue(0L));
            topics.write("topic", "new");
            assertThat(application.bean(Reader.class).acknowledge(1)).containsExactly(expected);
        }
    }

    @Test
    void aTopicThatIsCreatedAfterTheFirstStartIsReadWhole(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "history");
        try (Application application = Application.start(
                atDefaults(
                        broker,
                        "topic",
                        "topic.*",
                        "pattern",
                        "true",
                        "metadata.max.age.ms",
                        "1000",
                        "group.id",
                        TEMPORARY),
                Reader.class)) {
            Wait.until(
                    "the start is stored",
                    () -> topics.committed(TEMPORARY, "topic").containsValue(1L));
            topics.write("topic-later", "first", "second");

            assertThat(application.bean(Reader.class).acknowledge(2)).containsExactly("first", "second");
        }
    }

    @Test
    void aRecordFromTheFutureDoesNotBringTheHistoryWithIt(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        try (var producer =
                new KafkaProducer<>(broker.clientProperties(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("topic", 0, System.currentTimeMillis() + 3_000_000, "key", "early"))
                    .get();
        }
        topics.write("topic", "history");
        try (Application application = Application.start(atDefaults(broker, "group.id", TEMPORARY), Reader.class)) {
            Wait.until(
                    "the start is stored",
                    () -> !topics.committed(TEMPORARY, "topic").isEmpty());
            topics.write("topic", "new");

            assertThat(application.bean(Reader.class).acknowledge(1)).containsExactly("new");
        }
    }

    @Test
    void anOutageOfTheDatabaseBlocksThePartitionVisibly(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "valid");
        MeterRegistry registry = new SimpleMeterRegistry();
        Metrics.addRegistry(registry);
        try (Application application = Application.start(
                ofRowlock(broker, "failure-strategy", "ignore", "auto.commit.interval.ms", "100"), Reader.class)) {
            Reader reader = application.bean(Reader.class);
            for (int attempt = 0; attempt < 6; attempt++) {
                Wait.result(
                        reader.next().nack(new IllegalStateException(new SQLException("Connection refused", "08001"))));
            }

            Wait.await("the health data")
                    .untilAsserted(
                            () -> assertThat(application.liveness())
                                    .containsPattern(
                                            "topic-0 is blocked at offset 0 after 6 failed attempts since .*Connection refused"));
            assertThat(registry.get("rowlock.channel.blocked")
                            .tags(
                                    "channel",
                                    "in",
                                    "topic",
                                    "topic",
                                    "partition",
                                    "0",
                                    "offset",
                                    "0",
                                    "error.type",
                                    "java.sql.SQLException")
                            .gauge()
                            .value())
                    .isPositive();

            assertThat(reader.acknowledge(1)).containsExactly("valid");
            Wait.until(
                    "the blockage has ended",
                    () -> registry.find("rowlock.channel.blocked").gauge() == null
                            && !application.liveness().contains("blocked"));
        } finally {
            Metrics.removeRegistry(registry);
        }
    }

    @Test
    void anOutageUsesUpNoRetryTopic(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", "valid");
        try (Application application = Application.start(
                ofRowlock(broker, "failure-strategy", "delayed-retry-topic", "delayed-retry-topic.topics", "retry_1"),
                Reader.class)) {
            Reader reader = application.bean(Reader.class);
            SQLException outage = new SQLException("Connection refused", "08001");
            for (Exception failure : List.of(outage, new IllegalStateException("Not yet"), outage, outage)) {
                Wait.result(reader.next().nack(failure));
            }
            assertThat(reader.acknowledge(1)).containsExactly("valid");
        }
    }

    @ApplicationScoped
    @Identifier("skipping")
    static class Skipping implements RebalanceListener {

        @Override
        public Uni<Void> assigned(
                io.rowlock.client.Consumer consumer, Set<io.rowlock.client.TopicPartition> partitions) {
            partitions.forEach(partition -> consumer.seek(partition, StartOffset.at(1)));
            return Uni.createFrom().voidItem();
        }
    }

    /** The later record fails first. */
    @ParameterizedTest
    @CsvSource({
        "commit-strategy, latest, 0",
        "commit-strategy, ignore, 0",
        "assign-seek, 0:1, 1",
        "consumer-rebalance-listener.name, skipping, 1"
    })
    void anOutageGivesNoRecordUpWhereverTheChannelStarts(
            String attribute, String value, int start, EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", Topics.numbers(0, start + 3));
        try (Application application = Application.start(
                ofRowlock(broker, "failure-strategy", "ignore", attribute, value), Reader.class, Skipping.class)) {
            Reader reader = application.bean(Reader.class);
            List<Message<Object>> first = reader.next(3);
            SQLException outage = new SQLException("Connection refused", "08001");
            Wait.result(first.get(0).ack());
            Wait.result(first.get(2).nack(outage));
            Wait.result(first.get(1).nack(outage));

            assertThat(reader.acknowledge(2)).containsExactly((Object[]) Topics.numbers(start + 1, start + 3));
        }
    }

    @Test
    void aFailureDuringAStopIsNotTheRecords(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", "valid", "next");
        Map<String, String> config = ofRowlock(
                broker, "failure-strategy", "ignore", "commit-strategy", "latest", "revoke-timeout", "120000");
        Application stopping = Application.start(config, Reader.class);
        List<Message<Object>> inProcess = stopping.bean(Reader.class).next(2);
        Thread stop = new Thread(stopping::close);
        stop.start();
        Wait.until(
                "the stop waits for the messages",
                () -> stop.getState() == Thread.State.WAITING
                        && Arrays.toString(stop.getStackTrace()).contains("closeIncoming"));
        Wait.result(inProcess.get(0).nack(new IllegalStateException("The client is closed")));
        Wait.result(inProcess.get(1).ack());
        stop.join();

        try (Application application = Application.start(config, Reader.class)) {
            assertThat(application.bean(Reader.class).acknowledge(2)).containsExactly("valid", "next");
        }
    }
}
