package io.rowlock.spring.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.positions.Positions;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.kafka.annotation.BackOff;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ConsumerAwareRebalanceListener;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.kafka.support.KafkaUtils;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.backoff.FixedBackOff;

/** What listeners do in an application that sets only the addresses of its broker and its database. */
@SpringBootTest
@EmbeddedRowlock
@SafetyTier
class ListenerDefaultsTest {
    private static final String TEMPORARY = "temporary-0b8f3c1e-5d0a-4c47-9a55-0f6f4f1f2a77";

    /** The values by group. */
    private static final Map<String, List<String>> RECEIVED = new ConcurrentHashMap<>();

    private final EmbeddedBroker broker;
    private final KafkaTemplate<String, String> kafka;
    private final ApplicationContextRunner application;
    private final Admin admin;

    @Autowired
    ListenerDefaultsTest(EmbeddedBroker broker, JdbcConnectionDetails database, KafkaTemplate<String, String> kafka) {
        this.broker = broker;
        this.kafka = kafka;
        this.application = new Applications(broker, database).runner();
        this.admin = Admin.create(broker.clientProperties());
    }

    @AfterEach
    void closeAdmin() {
        admin.close();
    }

    private static List<String> received(String group) {
        return RECEIVED.computeIfAbsent(group, any -> new CopyOnWriteArrayList<>());
    }

    private static List<String> receive(String value) {
        List<String> values = received(String.valueOf(KafkaUtils.getConsumerGroupId()));
        values.add(value);
        return values;
    }

    static class Starting implements ConsumerAwareRebalanceListener {
        /** A member that starts late must find an offset in every partition of a new group, or in none. */
        @Override
        public void onPartitionsAssigned(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
            if (consumer.groupMetadata().groupId().equals("new-once")) {
                received("offsets at assignment")
                        .add(Long.toString(consumer
                                .committed(Set.of(new TopicPartition("history", 0), new TopicPartition("history", 1)))
                                .values()
                                .stream()
                                .filter(Objects::nonNull)
                                .count()));
            }
        }

        @KafkaListener(groupId = "new-plain", topics = "history", concurrency = "2")
        @KafkaListener(groupId = "new-pattern", topicPattern = "histor.")
        @KafkaListener(groupId = "old-plain", topics = "history")
        @KafkaListener(groupId = "old-pattern", topicPattern = "histor.")
        @KafkaListener(groupId = TEMPORARY, topics = "history")
        @KafkaListener(groupId = "latest", topics = "history", properties = "auto.offset.reset=latest")
        @KafkaListener(groupId = "uncommitted", topics = "history", properties = "isolation.level=read_uncommitted")
        public void plain(String value) {
            receive(value);
        }

        @KafkaListener(groupId = "new-once", topics = "history", concurrency = "2")
        @KafkaListener(groupId = "new-inbox", topics = "history", properties = "rowlock.inbox=true")
        @KafkaListener(groupId = "grown", topics = "history")
        @KafkaListener(groupId = "old-once", topics = "history")
        @KafkaListener(groupId = "old-inbox", topics = "history", properties = "rowlock.inbox=true")
        @Transactional
        public void once(String value) {
            receive(value);
        }
    }

    @Test
    void newGroupsReadAllCommittedRecordsAndOthersReplayNothing() throws Exception {
        broker.createTopic("history", 2);
        try (KafkaProducer<String, String> producer = beginTransaction("aborting")) {
            producer.send(new ProducerRecord<>("history", 0, "0", "aborted")).get();
            producer.abortTransaction();
        }
        kafka.send("history", 0, "0", "backlog").join();
        kafka.send("history", 1, "1", "quiet").join();
        List<String> old = List.of("old-plain", "old-pattern", "old-once", "old-inbox");
        for (String group : old) {
            admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition("history", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }

        admin.alterConsumerGroupOffsets(
                        "grown", Map.of(new TopicPartition("history", 0), new OffsetAndMetadata(0, Positions.TAG)))
                .all()
                .get();

        application.withBean(Starting.class).run(context -> {
            for (String group : List.of("old-plain", "old-pattern", "old-once", TEMPORARY, "latest")) {
                Wait.until(
                        "the start of " + group,
                        () -> admin.listConsumerGroupOffsets(group)
                                        .partitionsToOffsetAndMetadata()
                                        .get()
                                        .size()
                                == 2);
            }
            Wait.until("the start of the inbox", () -> !received("old-inbox").isEmpty());
            kafka.send("history", 0, "0", "end 0").join();
            kafka.send("history", 1, "1", "end 1").join();

            for (String group : List.of("new-plain", "new-pattern", "new-once", "new-inbox", "grown")) {
                assertReceived(group, "backlog", "quiet", "end 0", "end 1");
            }
            assertThat(received("offsets at assignment")).containsOnly("2");
            old.forEach(group -> assertReceived(group, "backlog", "end 0", "end 1"));
            assertReceived(TEMPORARY, "end 0", "end 1");
            assertReceived("latest", "end 0", "end 1");
            assertReceived("uncommitted", "aborted", "backlog", "quiet", "end 0", "end 1");
        });
    }

    private KafkaProducer<String, String> beginTransaction(String id) {
        Map<String, Object> settings = broker.clientProperties();
        settings.put("transactional.id", id);
        settings.put("transaction.timeout.ms", 600_000);
        KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    static class Waiting {
        @KafkaListener(groupId = "waiting", topics = "pending")
        public void on(String value) {
            receive(value);
        }
    }

    @Test
    void aListenerNamesTheTransactionThatItWaitsFor(@Autowired CapturedLog log) throws Exception {
        try (KafkaProducer<String, String> producer = beginTransaction("lingering")) {
            producer.send(new ProducerRecord<>("pending", "a")).get();
            application.withBean(Waiting.class).run(context -> {
                Wait.await("the warning")
                        .untilAsserted(() -> assertThat(log.linesWith("WARN Group waiting cannot read pending-0"))
                                .singleElement()
                                .asString()
                                .contains("from offset 0 on until the open transaction lingering ends"));
                assertThat(received("waiting")).isEmpty();
                producer.commitTransaction();
                assertReceived("waiting", "a");
            });
        }
    }

    @Test
    void theApplicationsIsolationLevelWins() {
        for (String name : List.of("consumer.isolation-level", "consumer.properties.isolation.level")) {
            application
                    .withPropertyValues("spring.kafka." + name + "=read_uncommitted")
                    .run(context -> assertThat(context.getBean(ConsumerFactory.class)
                                    .getConfigurationProperties()
                                    .get("isolation.level"))
                            .isEqualTo("read_uncommitted"));
        }
    }

    static class Failing {
        @KafkaListener(groupId = "${group}", topics = "${group}")
        public void failsTwice(String value) {
            if (receive(value).size() <= 2) {
                // Spring's default handler gives up at the first of these, and at the tenth of other exceptions.
                throw new ClassCastException();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"unreadable, client-id", "transacted, transaction-id-prefix"})
    void anAtLeastOnceListenerSkipsNoRecord(String group, String producerSetting) {
        kafka.send(group, "a").join();
        kafka.send(group, "z").join();

        application
                .withBean(Failing.class)
                .withPropertyValues("group=" + group, "spring.kafka.producer." + producerSetting + "=" + group)
                .run(context -> assertReceived(group, "a", "a", "a", "z"));
    }

    static class Fatal {
        @KafkaListener(groupId = "fatal", topics = "fatal")
        @Transactional
        public void fatal(String value) {
            throw new StackOverflowError();
        }
    }

    @Test
    void anErrorFailsTheLiveness() {
        kafka.send("fatal", "a").join();

        application.withBean(Fatal.class).run(context -> {
            ApplicationAvailability availability = context.getBean(ApplicationAvailability.class);
            Wait.until("the liveness fails", () -> availability.getState(LivenessState.class) == LivenessState.BROKEN);
        });
    }

    static class Batch {
        @KafkaListener(groupId = "lists", topics = "lists", batch = "true")
        public void on(List<String> values) {
            if (values.contains("77") || values.contains("200")) {
                throw new IllegalArgumentException();
            }
            values.forEach(ListenerDefaultsTest::receive);
        }
    }

    @Test
    void onlyTheBadRecordsOfAnAtLeastOnceBatchBecomeDeadLetters() {
        IntStream.rangeClosed(1, 200).forEach(number -> {
            var unused = kafka.send("lists", Integer.toString(number));
        });
        kafka.flush();

        application
                .withBean(Batch.class)
                .withBean(
                        DefaultErrorHandler.class,
                        () -> new DefaultErrorHandler(new DeadLetterPublishingRecoverer(kafka), new FixedBackOff(0, 0)))
                .run(context -> {
                    assertThat(TestApplication.readUntil(broker, "lists-dlt", "200"::equals))
                            .extracting(ConsumerRecord::value)
                            .containsExactly("77", "200");
                    assertThat(received("lists")).hasSize(198).doesNotHaveDuplicates();
                });
    }

    static class Shipping {
        @KafkaListener(groupId = "shipping", topics = "orders")
        @RetryableTopic(attempts = "2", backOff = @BackOff(delay = 1))
        public void on(String value) {
            receive(value);
            if (value.equals("bad")) {
                throw new IllegalArgumentException();
            }
        }

        @DltHandler
        public void dead(String value) {
            receive(value);
        }
    }

    static class Billing {
        @KafkaListener(groupId = "billing", topics = "orders")
        @RetryableTopic(attempts = "2", backOff = @BackOff(delay = 1))
        public void on(String value) {
            receive(value);
        }

        @DltHandler
        public void dead(String value) {
            receive(value);
        }
    }

    @Test
    void aGroupSkipsTheRetriesAndDeadLettersOfAnother() {
        ProducerRecord<String, String> redriven = new ProducerRecord<>("orders", "bad");
        redriven.headers().add(KafkaHeaders.ORIGINAL_CONSUMER_GROUP, "billing".getBytes(UTF_8));
        kafka.send(redriven).join();

        application
                .withBean(TaskScheduler.class, ThreadPoolTaskScheduler::new)
                .withBean(Shipping.class)
                .withBean(Billing.class)
                .run(context -> {
                    assertReceived("shipping-dlt", "bad");
                    kafka.send("orders-retry", "of no group").join();
                    kafka.send("orders-dlt", "of no group").join();

                    assertReceived("shipping-retry", "bad", "of no group");
                    assertReceived("billing", "bad");
                    assertReceived("billing-retry", "of no group");
                    assertReceived("billing-dlt", "of no group");
                });
    }

    private static void assertReceived(String group, String... values) {
        Wait.await("the records of " + group)
                .untilAsserted(() -> assertThat(received(group)).containsExactlyInAnyOrder(values));
    }
}
