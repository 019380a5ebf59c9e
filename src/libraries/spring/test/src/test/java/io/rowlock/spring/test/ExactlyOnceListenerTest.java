package io.rowlock.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.event.ConsumerPausedEvent;
import org.springframework.kafka.listener.MessageListenerContainer;

@SpringBootTest
@EmbeddedRowlock
@SafetyTier
class ExactlyOnceListenerTest {
    private final EmbeddedBroker broker;
    private final JdbcTemplate jdbc;
    private final KafkaTemplate<String, String> kafka;
    private final KafkaListenerEndpointRegistry registry;
    private final Admin admin;

    @Autowired
    ExactlyOnceListenerTest(
            EmbeddedBroker broker,
            JdbcTemplate jdbc,
            KafkaTemplate<String, String> kafka,
            KafkaListenerEndpointRegistry registry) {
        this.broker = broker;
        this.jdbc = jdbc;
        this.kafka = kafka;
        this.registry = registry;
        this.admin = Admin.create(broker.clientProperties());
    }

    @AfterEach
    void closeAdmin() {
        admin.close();
    }

    @Test
    void checkedExceptionRollsBackAndLaterRecordsWait() {
        send("retry", "a", "fails twice", "z");

        assertBookedOnce("retry", 3, "a", "fails twice", "z");
        assertThat(Listeners.ATTEMPTS).containsEntry("retry fails twice", 3).containsEntry("retry z", 1);
    }

    @Test
    void runningListenerSwitchesToAnInboxWhichHoldsOnlyTheFailingKey() {
        for (String each : List.of("1a", "1hides an error", "1z", "2fails twice", "2b")) {
            kafka.send(new ProducerRecord<>(
                            "switched", 0, each.substring(0, 1), "switched " + each.substring(1), Listeners.HEADERS))
                    .join();
        }
        container("switched").start();
        Wait.until("the partition is blocked", () -> Listeners.ATTEMPTS.containsKey("switched hides an error"));
        container("inbox").start();

        Wait.await("only the held key is left")
                .untilAsserted(() -> assertThat(jdbc.queryForList(
                                "SELECT concat_ws(' ', state, attempts, records) FROM rowlock.v_inbox_keys",
                                String.class))
                        .containsExactly("held 3 2"));
        jdbc.execute("SELECT rowlock.discard_inbox_record(id) FROM rowlock.v_inbox_keys");
        Wait.until(
                "the inbox is empty",
                () -> jdbc.queryForList("TABLE rowlock.v_inbox_keys").isEmpty());
        container("switched").stop();
        container("inbox").stop();
        assertEffects("switched", "a", "fails twice", "b", "z");
    }

    @Test
    void failureInABatchRepeatsTheRecordsBeforeIt() {
        awaitCommitted("batch", 0);
        container("batch").stop();
        awaitEmpty("batch");
        send("batch", "a", "b", "fails twice", "z");
        container("batch").start();

        assertBookedOnce("batch", 4, "a", "b", "fails twice", "z");
        assertThat(Listeners.ATTEMPTS).containsEntry("batch a", 3);
    }

    @Test
    void aFailedBatchIsRepeatedWithUnchangedPayloads() {
        for (String id : List.of("changed", "changed-split")) {
            send(id, "a", "b", "fails twice", "z");
            container(id).start();

            assertBookedOnce(id, 4, "a", "b", "fails twice", "z");
        }
    }

    @Test
    void onlyTheBadRecordsOfABatchBecomeDeadLetters() {
        send(
                "split",
                "first always fails",
                "hides an error",
                "a",
                "b",
                "always fails",
                "fails once",
                "disconnects",
                "z",
                "last always fails");
        container("split").start();

        assertBookedOnce("split", 9, "a", "b", "fails once", "disconnects", "z");
        assertThat(TestApplication.readUntil(broker, "split-dlt", "split last always fails"::equals))
                .extracting(ConsumerRecord::value)
                .containsExactly(
                        "split first always fails",
                        "split hides an error",
                        "split always fails",
                        "split last always fails");
    }

    @Test
    void waitingRecordsShareTransactionsAndOnlyTheBadOnesBecomeDeadLetters() {
        jdbc.execute("""
                CREATE FUNCTION reject_late() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE EXCEPTION 'Too late'; END $$;
                CREATE CONSTRAINT TRIGGER late AFTER INSERT ON booked INITIALLY DEFERRED
                FOR EACH ROW WHEN (NEW.value = 'grouped fails at the commit') EXECUTE FUNCTION reject_late()
                """);
        List<String> bad = List.of("always fails", "hides an error", "fails at the commit", "last always fails");
        List<String> good = new ArrayList<>();
        for (String failure : bad) {
            for (int i = 0; i < 20; i++) {
                good.add(failure.startsWith("last") && i == 10 ? "disconnects" : Integer.toString(good.size()));
                send("grouped", good.get(good.size() - 1));
            }
            send("grouped", failure);
        }
        good.add("z");
        send("grouped", "z");
        container("grouped").start();

        assertBookedOnce("grouped", good.size() + bad.size(), good.toArray(String[]::new));
        assertThat(TestApplication.readUntil(broker, "grouped-dlt", "grouped last always fails"::equals))
                .extracting(ConsumerRecord::value)
                .isEqualTo(bad.stream().map("grouped "::concat).toList());
        assertThat(jdbc.queryForList("SELECT DISTINCT xmin::text FROM booked WHERE value LIKE 'grouped %'"))
                .hasSizeLessThan(good.size());
    }

    @Test
    void badRecordDoesNotAffectTheOtherPartitionsOfItsBatch() {
        List<String> topics = List.of("left", "right");
        topics.forEach(topic -> send(topic, "a", "always fails", "b", "z", "last always fails"));
        container("wide").start();

        for (String topic : topics) {
            assertThat(TestApplication.readUntil(broker, topic + "-dlt", (topic + " last always fails")::equals))
                    .extracting(ConsumerRecord::value)
                    .containsExactly(topic + " always fails", topic + " last always fails");
            assertEffects(topic, "a", "b", "z");
        }
    }

    @Test
    void recordsThatAFailedErrorHandlerLeftBehindAreReadAgain() {
        send("careless", "fails twice");
        Wait.until("the first attempt", () -> Listeners.ATTEMPTS.containsKey("careless fails twice"));
        send("careless", "b");
        Wait.until("the second attempt", () -> Listeners.ATTEMPTS.getOrDefault("careless fails twice", 0) >= 2);
        send("careless", "z");

        assertBookedOnce("careless", 3, "fails twice", "b", "z");
    }

    @Test
    void handlersOfAClassAreExactlyOnce() {
        send("handlers", "a", "z");

        assertBookedOnce("handlers", 2, "a", "z");
    }

    @Test
    void positionPassesARecordThatTheErrorHandlerHasRecovered() {
        send("dead", "always fails", "hides an error", "z", "last always fails");

        assertBookedOnce("dead", 4, "z");
        assertThat(TestApplication.readUntil(broker, "dead-dlt", "dead last always fails"::equals))
                .extracting(ConsumerRecord::value)
                .containsExactly("dead always fails", "dead hides an error", "dead last always fails");
    }

    @Test
    void errorHandlerNeverSeesAFailureOfTheDatabase() {
        send("outage", "a");
        awaitCommitted("outage", 1);
        jdbc.execute("""
                CREATE SEQUENCE rejections;
                CREATE FUNCTION reject_twice() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    IF nextval('public.rejections') <= 2 THEN RAISE EXCEPTION 'No position now'; END IF;
                    RETURN NEW;
                END $$;
                CREATE TRIGGER outage BEFORE UPDATE ON rowlock.consumer_position
                FOR EACH ROW WHEN (NEW.group_id = 'outage') EXECUTE FUNCTION reject_twice()
                """);

        send("outage", "b", "disconnects", "z");

        assertBookedOnce("outage", 4, "a", "b", "disconnects", "z");
    }

    @Test
    void recordsThatAnotherConsumerHasProcessedAreSkipped() {
        send("overtaken", "a");
        awaitCommitted("overtaken", 1);
        jdbc.execute("SELECT rowlock.consume('overtaken', 'overtaken', 0, 2)");

        send("overtaken", "b", "c", "z");

        assertBookedOnce("overtaken", 4, "a", "z");
    }

    @Test
    void followsResetsByKafkasToolsAndInSql() throws Exception {
        send("reset", "a", "b");
        awaitCommitted("reset", 2);
        container("reset").stop();
        awaitEmpty("reset");
        admin.alterConsumerGroupOffsets("reset", Map.of(new TopicPartition("reset", 0), new OffsetAndMetadata(1)))
                .all()
                .get();
        container("reset").start();
        awaitCommitted("reset", 2);

        jdbc.execute("SELECT rowlock.reset_position('reset', 'reset', 0, 0)");
        send("reset", "z");

        assertBookedOnce("reset", 3, "a", "b", "b", "a", "b", "z");
    }

    @Test
    void aRewindRebuildsATableWithoutSendingAgain() {
        for (String id : List.of("rewound", "rewound-batch")) {
            send(id, "a", "b", "fails once");
            container(id).start();
            awaitCommitted(id, 3);
            String rewind = "SELECT rowlock.rewind('%1$s', '%1$s'); DELETE FROM booked WHERE value LIKE '%1$s %%'"
                    .formatted(id);

            jdbc.execute(rewind);
            Wait.until("the idle partition is replayed", () -> position(id).equals(List.of(3L)));
            jdbc.execute(rewind);
            send(id, "z");

            assertBookedOnce(id, 4, "a", "b", "fails once", "z");

            // A promoted standby lacks the last commit.
            jdbc.execute(
                    "UPDATE rowlock.consumer_position SET next_offset = 3 WHERE group_id = '%1$s'; DELETE FROM booked WHERE value = '%1$s z'"
                            .formatted(id));
            Wait.until(
                    "the idle partition repeats the lost record",
                    () -> position(id).equals(List.of(4L)));
            assertThat(jdbc.queryForList("SELECT value FROM booked WHERE value = ?", id + " z"))
                    .hasSize(1);
            container(id).stop();
        }
    }

    /** It writes the copies as a redrive does. The replay has processed the original of the first. */
    @Test
    void aListenerReadsItsRedriveTopic() {
        send("redriven", "fails once", "a");
        container("redriven").start();
        awaitCommitted("redriven", 2);
        jdbc.execute("SELECT rowlock.rewind('redriven', 'redriven'); DELETE FROM booked WHERE value LIKE 'redriven %'");
        send("redriven", "later fails once");
        awaitCommitted("redriven", 3);

        broker.createTopic("redrive.redriven.redriven", 1);
        Map.of(0, "fails once", 2, "later fails once").entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(letter -> {
                    ProducerRecord<String, String> copy =
                            new ProducerRecord<>("redrive.redriven.redriven", "redriven " + letter.getValue());
                    Map.of("topic", "redriven", "partition", 0, "offset", letter.getKey())
                            .forEach((name, value) -> copy.headers()
                                    .add("redrive-" + name, value.toString().getBytes(StandardCharsets.UTF_8)));
                    kafka.send(copy).join();
                });
        Wait.until("both copies are passed", () -> position("redriven").contains(2L));
        send("redriven", "z");
        awaitCommitted("redriven", 4);

        assertThat(jdbc.queryForList(
                        "SELECT value FROM booked WHERE value LIKE 'redriven %' ORDER BY id", String.class))
                .containsExactly("redriven fails once", "redriven a", "redriven later fails once", "redriven z");
        assertThat(TestApplication.readUntil(broker, "receipts", "redriven z"::equals))
                .extracting(ConsumerRecord::value)
                .filteredOn(value -> value.startsWith("redriven "))
                .containsExactly("redriven a", "redriven fails once", "redriven later fails once", "redriven z");
        container("redriven").stop();
    }

    @Test
    void topicThatIsRecreatedUnderARunningConsumerContinuesItsOffsets(@Autowired ConfigurableApplicationContext context)
            throws Exception {
        broker.createTopic("recreated", 1);
        sendWithNewProducer("recreated", "old");
        container("recreated").start();
        awaitCommitted("recreated", 1);
        recreateBetweenTwoPolls(context, "recreated", "a", "b", "z");

        assertBookedOnce("recreated", 4, "old", "a", "b", "z");
    }

    /** The cluster's database deletes a position with its topic. */
    @Test
    void recreatedTopicWithoutAPositionIsReadFromItsStart(@Autowired ConfigurableApplicationContext context)
            throws Exception {
        broker.createTopic("replaced", 1);
        sendWithNewProducer("replaced", "old");
        container("replaced").start();
        awaitCommitted("replaced", 1);
        jdbc.execute("DELETE FROM rowlock.consumer_position WHERE group_id = 'replaced'");

        recreateBetweenTwoPolls(context, "replaced", "a", "b", "z");

        assertBookedOnce("replaced", 4, "old", "a", "b", "z");
    }

    @Test
    void positionOfAnotherClustersTopicWaitsUntilItIsMoved(@Autowired CapturedLog log) throws Exception {
        jdbc.execute("SELECT rowlock.consume('promoted', 'promoted', 0, 1, topic_id => gen_random_uuid())");
        send("promoted", "copied", "a", "z");
        container("promoted").start();

        Wait.until(
                "the error",
                () -> !log.linesWith("ERROR Group promoted cannot continue").isEmpty());
        assertThat(position("promoted")).containsExactly(2L);

        Uuid id = admin.describeTopics(List.of("promoted"))
                .allTopicNames()
                .get()
                .values()
                .iterator()
                .next()
                .topicId();
        jdbc.queryForList(
                "SELECT * FROM rowlock.move_positions('promoted', ?, '{1}')",
                new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()));
        assertBookedOnce("promoted", 3, "a", "z");
    }

    @Test
    void otherListenersOfTheSameFactoryCommitOffsetsAsUsual() {
        for (String id : List.of("plain", "off")) {
            send(id, "z");
            assertThat(awaitCommitted(id, 1).metadata()).isEmpty();
            assertThat(position(id)).isEmpty();
        }
    }

    private MessageListenerContainer container(String id) {
        return Objects.requireNonNull(registry.getListenerContainer(id));
    }

    private void send(String topic, String... values) {
        for (String value : values) {
            kafka.send(topic, topic + " " + value).join();
        }
    }

    /** Blocks the consumer's thread meanwhile. It would otherwise notice the deletion, and load its position after a rebalance. */
    private void recreateBetweenTwoPolls(ConfigurableApplicationContext context, String id, String... values)
            throws Exception {
        AtomicBoolean isBlocked = new AtomicBoolean();
        CompletableFuture<Boolean> recreated = new CompletableFuture<>();
        ApplicationListener<ApplicationEvent> blocker = event -> {
            if (event instanceof ConsumerPausedEvent paused
                    && paused.getPartitions().contains(new TopicPartition(id, 0))) {
                isBlocked.set(true);
                recreated.join();
            }
        };
        context.addApplicationListener(blocker);
        try {
            container(id).pause();
            Wait.until("the consumer is blocked", isBlocked::get);
            admin.deleteTopics(List.of(id)).all().get();
            broker.createTopic(id, 1);
            sendWithNewProducer(id, values);
        } finally {
            context.removeApplicationListener(blocker);
            container(id).resume();
            recreated.complete(true);
        }
    }

    /** The shared producer could create a deleted topic again when it updates its metadata. */
    private void sendWithNewProducer(String topic, String... values) throws Exception {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(broker.clientProperties(), new StringSerializer(), new StringSerializer())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(topic, topic + " " + value)).get();
            }
        }
    }

    private OffsetAndMetadata awaitCommitted(String id, long offset) {
        return Wait.await("group " + id + " has committed " + offset)
                .until(
                        () -> admin.listConsumerGroupOffsets(id)
                                .partitionsToOffsetAndMetadata()
                                .get()
                                .get(new TopicPartition(id, 0)),
                        committed -> committed != null && committed.offset() == offset);
    }

    private void awaitEmpty(String id) {
        Wait.until(
                "group " + id + " is empty",
                () -> admin.describeConsumerGroups(List.of(id)).all().get().values().stream()
                        .allMatch(group -> group.members().isEmpty()));
    }

    private List<Long> position(String id) {
        return jdbc.query(
                "SELECT next_offset FROM rowlock.v_positions WHERE group_id = ?", (row, number) -> row.getLong(1), id);
    }

    private void assertBookedOnce(String id, long position, String... values) {
        awaitCommitted(id, position);
        assertThat(position(id)).containsExactly(position);
        assertEffects(id, values);
    }

    private void assertEffects(String id, String... values) {
        List<String> expected =
                List.of(values).stream().map(value -> id + " " + value).toList();
        assertThat(jdbc.queryForList(
                        "SELECT value FROM booked WHERE value LIKE ? ORDER BY id", String.class, id + " %"))
                .isEqualTo(expected);
        assertThat(TestApplication.readUntil(broker, "receipts", (id + " z")::equals))
                .extracting(ConsumerRecord::value)
                .filteredOn(value -> value.startsWith(id + " "))
                .isEqualTo(expected);
    }
}
