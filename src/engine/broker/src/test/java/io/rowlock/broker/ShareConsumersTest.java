package io.rowlock.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's share consumer against a broker in this process. Each test has its own topic and group, with the same name. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings({"NullAway.Init", "FutureReturnValueIgnored"}) // A failed send shows as a missing record.
@SafetyTier
class ShareConsumersTest {
    private static final Duration POLL = Duration.ofMillis(20);

    private ClusterInProcess cluster;
    private Admin admin;
    private String name;
    private String group;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        cluster = new ClusterInProcess(
                data,
                1,
                Durability.ASYNC,
                Map.of(
                        "group.share.min.heartbeat.interval.ms", "100",
                        "group.share.heartbeat.interval.ms", "100",
                        "group.share.record.lock.duration.ms", "600000",
                        "group.share.max.record.lock.duration.ms", "600000"));
        admin = Admin.create(settings(Map.of()));
    }

    @AfterAll
    void stop() throws IOException {
        admin.close();
        cluster.close();
    }

    private void create(int partitions, Map<String, String> groupSettings) throws Exception {
        name = cluster.create(partitions, List.of(1), Map.of()).name();
        group = name;

        configure(groupSettings);
    }

    private void configure(Map<String, String> groupSettings) throws Exception {
        List<AlterConfigOp> changes = groupSettings.entrySet().stream()
                .map(each ->
                        new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), changes))
                .all()
                .get();
    }

    private Map<String, Object> settings(Map<String, Object> own) {
        Map<String, Object> all = new HashMap<>(own);
        all.put("bootstrap.servers", cluster.node(1).bootstrap());
        all.put("retry.backoff.ms", 10);
        all.put("fetch.max.wait.ms", 50);
        return all;
    }

    private KafkaProducer<String, String> producer(Map<String, Object> own) {
        return new KafkaProducer<>(settings(own), new StringSerializer(), new StringSerializer());
    }

    private void produce(int partitions, List<String> values) {
        try (var producer = producer(Map.of("batch.size", 1_000))) {
            for (int i = 0; i < values.size(); i++) {
                producer.send(new ProducerRecord<>(name, i % partitions, null, values.get(i)));
            }
        }
    }

    private KafkaShareConsumer<String, String> consumer(String mode) {
        var consumer = new KafkaShareConsumer<>(
                settings(Map.of("group.id", group, "client.id", name, "share.acknowledgement.mode", mode)),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of(name));
        return consumer;
    }

    private void awaitStartOffsets(long sum) {
        Wait.until(
                "the records are complete",
                () -> Wait.result(cluster.groups.shares().readGroups(Set.of(group))).stream()
                                .mapToLong(stored -> stored.state().startOffset())
                                .sum()
                        == sum);
    }

    @Test
    void workersWithImplicitAcknowledgementReceiveEachRecordOnce() throws Exception {
        create(2, Map.of());
        List<String> values =
                IntStream.range(0, 10_000).mapToObj(Integer::toString).toList();
        produce(2, values);
        List<String> received = new ArrayList<>();
        try (var first = consumer("implicit");
                var second = consumer("implicit");
                var third = consumer("implicit")) {
            Wait.until("all records arrive", () -> {
                Stream.of(first, second, third)
                        .forEach(each -> each.poll(POLL).forEach(record -> received.add(record.value())));
                return received.size() >= values.size();
            });
            Stream.of(first, second, third).forEach(KafkaShareConsumer::commitSync);
        }

        assertThat(received).hasSameSizeAs(values);
        assertThat(new HashSet<>(received)).isEqualTo(new HashSet<>(values));
        awaitStartOffsets(values.size());
    }

    @Test
    void explicitAcknowledgementsRenewReleaseAndCreateDeadLetters() throws Exception {
        create(
                1,
                Map.of(
                        "share.delivery.count.limit",
                        "2",
                        "errors.deadletterqueue.copy.record.enable",
                        "false",
                        "errors.deadletterqueue.topic.name",
                        "dlq.failed"));
        produce(1, List.of("ACCEPT", "RELEASE", "REJECT", "RENEW"));
        List<String> received = new ArrayList<>();
        try (var consumer = consumer("explicit")) {
            Wait.until("each record is settled", () -> {
                for (ConsumerRecord<String, String> record : consumer.poll(POLL)) {
                    String delivery = record.value() + record.deliveryCount().orElseThrow();
                    boolean renewed = received.contains(delivery);
                    received.add(delivery);
                    consumer.acknowledge(
                            record, renewed ? AcknowledgeType.ACCEPT : AcknowledgeType.valueOf(record.value()));
                }
                assertThat(consumer.commitSync().values()).allMatch(Optional::isEmpty);
                return received.size() >= 6;
            });
        }

        assertThat(received)
                .containsExactlyInAnyOrder("ACCEPT1", "RELEASE1", "RELEASE2", "REJECT1", "RENEW1", "RENEW1");
        awaitStartOffsets(4);
        List<String> letters = new ArrayList<>();
        try (var reader = new KafkaConsumer<>(
                settings(Map.of("auto.offset.reset", "earliest")),
                new StringDeserializer(),
                new StringDeserializer())) {
            reader.assign(List.of(new TopicPartition("dlq.failed", 0)));
            Wait.until("the dead letters arrive", () -> {
                reader.poll(POLL).forEach(record -> {
                    assertThat(Long.valueOf(header(record, "timestamp"))).isPositive();
                    letters.add(record.value() + " " + header(record, "offset") + " " + header(record, "message"));
                });
                return letters.size() >= 2;
            });
        }
        assertThat(letters)
                .containsExactlyInAnyOrder(
                        "null 2 Offset rejected by client.", "null 1 Offset delivery count exceeded the threshold.");
    }

    @Test
    void anAutoCreatedDeadLetterTopicHasRoomForTheLargestRecord() throws Exception {
        create(
                1,
                Map.of(
                        "errors.deadletterqueue.topic.name",
                        "dlq.largest",
                        "errors.deadletterqueue.copy.record.enable",
                        "true"));
        String largest = "x".repeat(1_048_480);
        produce(1, List.of(largest));
        reject(1);

        assertThat(firstRecord("dlq.largest").serializedValueSize()).isEqualTo(largest.length());
    }

    /** Rejects the next record, and waits until the group has finished that many. */
    private void reject(long finished) {
        try (var consumer = consumer("explicit")) {
            Wait.until("the record is rejected", () -> {
                var records = consumer.poll(POLL);
                records.forEach(record -> consumer.acknowledge(record, AcknowledgeType.REJECT));
                return !records.isEmpty();
            });
            assertThat(consumer.commitSync().values()).allMatch(Optional::isEmpty);
        }
        awaitStartOffsets(finished);
    }

    private ConsumerRecord<String, String> firstRecord(String topic) {
        try (var reader = new KafkaConsumer<>(
                settings(Map.of("auto.offset.reset", "earliest")),
                new StringDeserializer(),
                new StringDeserializer())) {
            reader.assign(List.of(new TopicPartition(topic, 0)));
            return Wait.await("a record arrives")
                    .pollInSameThread()
                    .until(() -> reader.poll(POLL), records -> !records.isEmpty())
                    .iterator()
                    .next();
        }
    }

    private String retentionOf(String topic) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return admin.describeConfigs(List.of(resource))
                .all()
                .get()
                .values()
                .iterator()
                .next()
                .get("retention.ms")
                .value();
    }

    @Test
    void atTheDefaultsTheWholeRecordIsCopiedToATopicWithoutATimeLimit() throws Exception {
        create(1, Map.of());
        try (var producer = producer(Map.of())) {
            ProducerRecord<String, String> record = new ProducerRecord<>(name, "key", "value");
            record.headers().add("tenant", new byte[] {7});
            producer.send(record);
        }

        reject(1);

        ConsumerRecord<String, String> letter = firstRecord("dlq." + name);
        assertThat(letter.key() + " " + letter.value() + " " + header(letter, "group"))
                .isEqualTo("key value " + name);
        assertThat(letter.headers().lastHeader("tenant").value()).containsExactly(7);
        assertThat(retentionOf("dlq." + name)).isEqualTo("-1");
    }

    @Test
    void everyGroupIdHasItsOwnDeadLetterTopic() throws Exception {
        create(1, Map.of());
        produce(1, List.of("job"));
        // The first two are no topic names, and the names of the last two collide.
        List<String> groups = List.of("odd/id", "odd " + "x".repeat(300), "odd.id", "odd_id");
        for (String id : groups) {
            group = id;
            reject(1);
        }

        assertThat(admin.listTopics().names().get())
                .filteredOn(topic -> topic.startsWith("dlq.odd"))
                .extracting(topic -> header(firstRecord(topic), "group"))
                .containsExactlyInAnyOrderElementsOf(groups);
    }

    @Test
    void aDeadLetterTopicThatItsReaderHasCreatedReceivesLettersAndHasNoTimeLimit() throws Exception {
        create(1, Map.of());
        String letters = "dlq." + name;
        try (var reader = new KafkaConsumer<>(settings(Map.of()), new StringDeserializer(), new StringDeserializer())) {
            Wait.until("the topic exists", () -> !reader.partitionsFor(letters).isEmpty());
        }
        produce(1, List.of("job"));

        reject(1);

        assertThat(firstRecord(letters).value()).isEqualTo("job");
        assertThat(retentionOf(letters)).isEqualTo("-1");
    }

    @Test
    void anotherApplicationsTopicWithTheDefaultNameReceivesNoLetter() throws Exception {
        create(1, Map.of());
        String taken = "dlq." + name;
        admin.createTopics(List.of(new NewTopic(taken, 1, (short) 1))).all().get();
        produce(1, List.of("job"));

        reject(1);

        assertThat(admin.listTopics().names().get())
                .filteredOn(topic -> topic.startsWith(taken + "-"))
                .extracting(topic -> firstRecord(topic).value())
                .containsExactly("job");
    }

    @Test
    void aFailingRecordDoesNotHoldUpTheOthers() throws Exception {
        create(1, Map.of());
        produce(1, IntStream.range(0, 10_000).mapToObj(Integer::toString).toList());
        Set<String> done = new HashSet<>();

        try (var consumer = consumer("explicit")) {
            Wait.until("all other records are done", () -> {
                for (ConsumerRecord<String, String> record : consumer.poll(POLL)) {
                    boolean succeeds = record.offset() > 0 && done.add(record.value());
                    consumer.acknowledge(record, succeeds ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
                }
                return done.size() == 9_999;
            });
        }

        assertThat(admin.listTopics().names().get()).doesNotContain("dlq." + name);
    }

    @Test
    void closingAConsumerIsNoAttempt() throws Exception {
        create(1, Map.of("share.delivery.count.limit", "2"));
        produce(1, List.of("job"));

        for (int stops = 0; stops < 4; stops++) {
            try (var consumer = consumer("explicit")) {
                Wait.until("the record arrives", () -> !consumer.poll(POLL).isEmpty());
            }
        }

        assertThat(admin.listTopics().names().get()).doesNotContain("dlq." + name);
    }

    private static String header(ConsumerRecord<?, ?> record, String suffix) {
        return new String(record.headers().lastHeader("__dlq.errors." + suffix).value(), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "read_uncommitted"})
    void theIsolationLevelDecidesAboutAbortedRecords(String level) throws Exception {
        create(1, level.equals("default") ? Map.of() : Map.of("share.isolation.level", level));
        try (var producer = producer(Map.of("transactional.id", name))) {
            producer.initTransactions();
            for (String value : List.of("first", "aborted", "last")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(name, value)).get();
                Runnable end = value.equals("aborted") ? producer::abortTransaction : producer::commitTransaction;
                end.run();
            }
        }
        List<String> received = new ArrayList<>();
        try (var consumer = consumer("implicit")) {
            Wait.until("the last record arrives", () -> {
                consumer.poll(POLL).forEach(record -> received.add(record.value()));
                return received.contains("last");
            });
        }

        assertThat(received)
                .isEqualTo(level.equals("default") ? List.of("first", "last") : List.of("first", "aborted", "last"));
    }

    @Test
    void theConsumerQuotaThrottlesShareFetches() throws Exception {
        create(1, Map.of());
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of("client-id", name)),
                        List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", 50_000.0)))))
                .all()
                .get();
        produce(1, Collections.nCopies(100, "x".repeat(60_000)));
        try (var consumer = consumer("implicit")) {
            Wait.until("a fetch is throttled", () -> {
                assertThat(consumer.poll(POLL).count()).isLessThan(2);
                return consumer.metrics().entrySet().stream()
                        .anyMatch(each -> each.getKey().name().equals("fetch-throttle-time-max")
                                && (double) each.getValue().metricValue() > 0);
            });
        }
    }

    @Test
    void aReleasedRecordReturnsAfterItsBackoff() throws Exception {
        create(1, Map.of("share.retry.backoff.ms", "400"));
        produce(1, List.of("failing"));
        List<Long> receivedAtNanos = new ArrayList<>();
        try (var consumer = consumer("explicit")) {
            Wait.until("the third delivery", () -> {
                for (ConsumerRecord<String, String> record : consumer.poll(POLL)) {
                    receivedAtNanos.add(System.nanoTime());
                    consumer.acknowledge(record, AcknowledgeType.RELEASE);
                }
                return receivedAtNanos.size() == 3;
            });
        }
        assertThat(Duration.ofNanos(receivedAtNanos.get(1) - receivedAtNanos.get(0)))
                .isGreaterThanOrEqualTo(Duration.ofMillis(400));
        assertThat(Duration.ofNanos(receivedAtNanos.get(2) - receivedAtNanos.get(1)))
                .isGreaterThanOrEqualTo(Duration.ofMillis(800));
    }
}
