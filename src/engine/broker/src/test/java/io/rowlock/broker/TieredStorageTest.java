package io.rowlock.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.Metric;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's clients on tiered topics. Record n has the value n and a timestamp n seconds after the first, and a segment spans 10 s. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@SafetyTier
class TieredStorageTest {

    private static final Duration POLL = Duration.ofMillis(20);
    private static final long FIRST_TIMESTAMP = 1_700_000_000_000L;
    private static final int RECORDS = 100;
    private static final int LAST_SEGMENT = 90;
    private static final Map<String, String> TIERED =
            Map.of("remote.storage.enable", "true", "local.retention.bytes", "1");

    private final BucketInProcess bucket = new BucketInProcess();
    private ClusterInProcess cluster;
    private Admin admin;
    private int topics;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        Map<String, String> settings = Map.of(
                "log.initial.task.delay.ms", "0",
                "log.retention.check.interval.ms", "50",
                "log.retention.ms", "-1",
                "log.roll.ms", "9500",
                "replica.fetch.wait.max.ms", "50",
                "group.share.min.heartbeat.interval.ms", "100",
                "group.share.heartbeat.interval.ms", "100");
        cluster = new ClusterInProcess(data, 2, Durability.ASYNC, settings, bucket.config());
        cluster.awaitServed();
        admin = Admin.create(settings(Map.of()));
    }

    @AfterEach
    void recoverTheBucket() {
        bucket.recover();
    }

    @AfterAll
    void stop() throws IOException {
        try (bucket) {
            admin.close();
            cluster.close();
        }
    }

    @Test
    void aConsumerReadsEvictedRecordsAndFindsThemByTime() {
        TopicPartition partition = evicted(1, 2);

        assertThat(read(partition, "read_uncommitted")).isEqualTo(numbers(0, RECORDS));
        assertThat(offset(partition, OffsetSpec.forTimestamp(timestamp(37) - 1)))
                .isEqualTo(37);
        assertThat(offset(partition, OffsetSpec.forTimestamp(timestamp(95)))).isEqualTo(95);
        assertThat(offset(partition, OffsetSpec.forTimestamp(timestamp(RECORDS))))
                .isEqualTo(-1);
        assertThat(offset(partition, OffsetSpec.earliest())).isZero();
        assertThat(offset(partition, OffsetSpec.latest())).isEqualTo(RECORDS);
        assertThat(offset(partition, OffsetSpec.maxTimestamp())).isEqualTo(RECORDS - 1);
        awaitOffset(partition, OffsetSpec.latestTiered(), RECORDS - 1);
        assertThat(offset(partition, OffsetSpec.earliestPendingUpload())).isEqualTo(RECORDS);
    }

    @Test
    void readCommittedSkipsAnEvictedAbortedTransaction() {
        TopicPartition partition = create(TIERED, 1);
        try (var producer = producer(Map.of("transactional.id", partition.topic()))) {
            producer.initTransactions();
            producer.beginTransaction();
            write(producer, partition, 0, 30);
            producer.abortTransaction();
            producer.beginTransaction();
            write(producer, partition, 30, 60);
            producer.commitTransaction();
        }
        awaitOffset(partition, OffsetSpec.latest(), 62);
        // Markers have the current time, so only a later record starts a new segment.
        try (var producer = producer(Map.of())) {
            long later = System.currentTimeMillis() + 600_000;
            assertThat(producer.send(new ProducerRecord<>(partition.topic(), 0, later, null, 60)))
                    .succeedsWithin(Wait.TIMEOUT);
        }
        Wait.until("both markers are evicted", () -> offset(partition, OffsetSpec.earliestLocal()) >= 62);

        assertThat(read(partition, "read_committed")).isEqualTo(numbers(30, 61));
        assertThat(read(partition, "read_uncommitted")).isEqualTo(numbers(0, 61));
    }

    @Test
    void aShareGroupReceivesEvictedRecords() {
        TopicPartition partition = evicted(1);
        set(ConfigResource.Type.GROUP, "workers", "share.auto.offset.reset", "earliest");
        List<Integer> received = new ArrayList<>();
        try (var consumer = new KafkaShareConsumer<>(
                settings(Map.of("group.id", "workers")), new IntegerDeserializer(), new IntegerDeserializer())) {
            consumer.subscribe(List.of(partition.topic()));
            Wait.until("all records arrive", () -> {
                consumer.poll(POLL).forEach(record -> received.add(record.value()));
                return received.size() >= RECORDS;
            });
        }
        assertThat(received).containsExactlyInAnyOrderElementsOf(numbers(0, RECORDS));
    }

    /** The bucket stalls, so the new leader cannot learn of the deletion from a manifest. */
    @Test
    void deletedRecordsStayDeletedAfterALeaderChange() {
        TopicPartition partition = evicted(1, 2);
        bucket.stall();
        done(admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(25)))
                .all());
        moveTo(partition, 2);

        assertThat(offset(partition, OffsetSpec.earliest())).isEqualTo(25);
        try (var consumer = consumer(partition, "read_uncommitted")) {
            consumer.seek(partition, 24);
            assertThatThrownBy(() -> consumer.poll(Wait.TIMEOUT)).isInstanceOf(OffsetOutOfRangeException.class);
        }
        bucket.recover();
        assertThat(read(partition, "read_uncommitted")).isEqualTo(numbers(25, RECORDS));
    }

    @Test
    void aNewReplicaCopiesOnlyTheTailAndServesAllRecords() {
        TopicPartition partition = evicted(1);
        double before = replicatedBytes(2);
        moveTo(partition, 2);

        // A batch with one record has about 70 bytes.
        assertThat(replicatedBytes(2) - before).isBetween(1.0, 100.0 * (RECORDS - LAST_SEGMENT));
        assertThat(offset(partition, OffsetSpec.earliestLocal())).isEqualTo(LAST_SEGMENT);
        assertThat(read(partition, "read_committed")).isEqualTo(numbers(0, RECORDS));
    }

    @Test
    void aStalledBucketDelaysNoProducerOrTailConsumerAndStopsEviction() {
        TopicPartition partition = evicted(1, 2);
        bucket.stall();
        write(partition, RECORDS, 2 * RECORDS);
        try (var consumer = consumer(partition, "read_committed")) {
            consumer.seek(partition, RECORDS);
            assertThat(pollUntil(consumer, partition, 2 * RECORDS)).isEqualTo(numbers(RECORDS, 2 * RECORDS));
        }
        // Each deletion needs another retention check, so a whole check has seen the new segments after the third.
        TopicPartition canary = create(Map.of("retention.bytes", "1"), 1);
        for (int end = 20; end <= 60; end += 20) {
            write(canary, end - 20, end);
            awaitOffset(canary, OffsetSpec.earliest(), end - 10);
        }
        assertThat(offset(partition, OffsetSpec.earliestLocal())).isLessThanOrEqualTo(RECORDS);

        bucket.recover();
        awaitOffset(partition, OffsetSpec.earliestLocal(), RECORDS + LAST_SEGMENT);
        assertThat(read(partition, "read_committed")).isEqualTo(numbers(0, 2 * RECORDS));
    }

    @Test
    void aDamagedChunkGivesARetriableError() throws IOException {
        TopicPartition partition = evicted(1);
        String chunk = chunks(partition).get(0);
        bucket.objects.damage(chunk, 65);
        FetchRequest fetch = new FetchRequest()
                .setMaxWaitMs(1_000)
                .setMinBytes(1)
                .setTopics(List.of(new FetchRequest.FetchTopic()
                        .setTopic(partition.topic())
                        .setPartitions(List.of(new FetchRequest.FetchPartition().setPartitionMaxBytes(1 << 20)))));
        try (var consumer = consumer(partition, "read_uncommitted");
                BrokerClient client = new BrokerClient(cluster.node(1))) {
            Wait.await("a fetch fails").untilAsserted(() -> {
                assertThat(consumer.poll(POLL)).isEmpty();
                FetchResponse response = (FetchResponse) client.ask(ApiKey.FETCH, 12, fetch);
                assertThat(ErrorCode.forCode(
                                response.responses().get(0).partitions().get(0).errorCode()))
                        .isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
            });

            // Flipping the bit again repairs the chunk.
            bucket.objects.damage(chunk, 65);
            assertThat(pollUntil(consumer, partition, RECORDS)).isEqualTo(numbers(0, RECORDS));
        }
    }

    @Test
    void retentionDeletionAndTurningTieringOffFreeTheBucket() {
        List<TopicPartition> all = List.of(create(TIERED, 1), create(TIERED, 2), create(TIERED, 1));
        all.forEach(partition -> write(partition, 0, RECORDS));
        all.forEach(partition -> awaitOffset(partition, OffsetSpec.earliestLocal(), LAST_SEGMENT));
        List<String> firstChunks =
                all.stream().map(partition -> chunks(partition).get(0)).toList();
        String deletedId = info(all.get(1)).id().toString();
        String disabled = all.get(2).topic();

        set(ConfigResource.Type.TOPIC, all.get(0).topic(), "retention.ms", "1000");
        done(admin.deleteTopics(List.of(all.get(1).topic())).all());
        assertThatThrownBy(() -> set(ConfigResource.Type.TOPIC, disabled, "remote.storage.enable", "false"))
                .hasCauseInstanceOf(InvalidConfigurationException.class);
        set(ConfigResource.Type.TOPIC, disabled, "remote.log.delete.on.disable", "true");
        set(ConfigResource.Type.TOPIC, disabled, "remote.storage.enable", "false");

        Wait.await("the objects are deleted").untilAsserted(() -> {
            assertThat(chunks(all.get(0))).isEmpty();
            assertThat(bucket.objects.keys())
                    .doesNotContainAnyElementsOf(firstChunks)
                    .noneMatch(key -> key.contains(deletedId));
        });
        assertThat(offset(all.get(0), OffsetSpec.earliest())).isEqualTo(RECORDS);
        assertThat(read(all.get(2), "read_uncommitted")).isEqualTo(numbers(LAST_SEGMENT, RECORDS));
    }

    private TopicPartition create(Map<String, String> configs, Integer... replicas) {
        String name = "events-" + topics++;
        done(admin.createTopics(List.of(new NewTopic(name, Map.of(0, List.of(replicas))).configs(configs)))
                .all());
        cluster.awaitServed();
        return new TopicPartition(name, 0);
    }

    /** A new partition, whose leader has evicted all segments but the last. */
    private TopicPartition evicted(Integer... replicas) {
        TopicPartition partition = create(TIERED, replicas);
        write(partition, 0, RECORDS);
        awaitOffset(partition, OffsetSpec.earliestLocal(), LAST_SEGMENT);
        return partition;
    }

    private void write(TopicPartition partition, int from, int to) {
        try (var producer = producer(Map.of())) {
            write(producer, partition, from, to);
        }
    }

    /** Each record is a batch of its own, so that the segments always begin at the same offsets. */
    private static void write(KafkaProducer<Integer, Integer> producer, TopicPartition partition, int from, int to) {
        for (int n = from; n < to; n++) {
            assertThat(producer.send(new ProducerRecord<>(partition.topic(), 0, timestamp(n), null, n)))
                    .succeedsWithin(Wait.TIMEOUT);
        }
    }

    private List<Integer> read(TopicPartition partition, String isolation) {
        try (var consumer = consumer(partition, isolation)) {
            return pollUntil(consumer, partition, offset(partition, OffsetSpec.latest()));
        }
    }

    private static List<Integer> pollUntil(
            KafkaConsumer<Integer, Integer> consumer, TopicPartition partition, long end) {
        List<Integer> values = new ArrayList<>();
        Wait.until("the consumer reaches offset " + end, () -> {
            for (ConsumerRecord<Integer, Integer> record : consumer.poll(POLL)) {
                values.add(record.value());
            }
            return consumer.position(partition) >= end;
        });
        return values;
    }

    private void moveTo(TopicPartition partition, int node) {
        done(admin.alterPartitionReassignments(
                        Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(node)))))
                .all());
        Wait.until(
                "node " + node + " leads",
                () -> info(partition).partitions().get(0).leader() == node);
        cluster.awaitServed();
    }

    private TopicInfo info(TopicPartition partition) {
        return Wait.result(cluster.store.changesSince(0)).topics().stream()
                .filter(topic -> topic.name().equals(partition.topic()))
                .findFirst()
                .orElseThrow();
    }

    private List<String> chunks(TopicPartition partition) {
        String id = info(partition).id().toString();
        return bucket.objects.keys().stream()
                .filter(key -> key.contains(id) && key.endsWith(".chunk"))
                .toList();
    }

    private double replicatedBytes(int node) {
        Metric metric = BrokerMetrics.REPLICATION_IN;
        return Wait.result(cluster.node(node).stats().read(node, List.of(metric)))
                .value(metric);
    }

    private long offset(TopicPartition partition, OffsetSpec spec) {
        return Wait.result(admin.listOffsets(Map.of(partition, spec))
                        .partitionResult(partition)
                        .toCompletionStage())
                .offset();
    }

    private void awaitOffset(TopicPartition partition, OffsetSpec spec, long expected) {
        Wait.await(spec.getClass().getSimpleName() + " of " + partition)
                .untilAsserted(() -> assertThat(offset(partition, spec)).isEqualTo(expected));
    }

    private void set(ConfigResource.Type type, String name, String key, String value) {
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        done(admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name), List.of(set)))
                .all());
    }

    private KafkaProducer<Integer, Integer> producer(Map<String, Object> own) {
        Map<String, Object> all = settings(own);
        all.put("linger.ms", 0);
        return new KafkaProducer<>(all, new IntegerSerializer(), new IntegerSerializer());
    }

    /** Starts at the log start, and fails if an offset is out of range. */
    private KafkaConsumer<Integer, Integer> consumer(TopicPartition partition, String isolation) {
        var consumer = new KafkaConsumer<>(
                settings(Map.of("isolation.level", isolation, "auto.offset.reset", "none")),
                new IntegerDeserializer(),
                new IntegerDeserializer());
        consumer.assign(List.of(partition));
        consumer.seekToBeginning(List.of(partition));
        return consumer;
    }

    private Map<String, Object> settings(Map<String, Object> own) {
        Map<String, Object> all = new HashMap<>(own);
        all.put("bootstrap.servers", cluster.node(1).bootstrap());
        all.put("retry.backoff.ms", 10);
        all.put("fetch.max.wait.ms", 50);
        return all;
    }

    private static void done(KafkaFuture<Void> future) {
        Wait.result(future.toCompletionStage());
    }

    private static long timestamp(int n) {
        return FIRST_TIMESTAMP + n * 1_000L;
    }

    private static List<Integer> numbers(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }
}
