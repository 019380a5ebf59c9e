package io.rowlock.systemtest.release;

import io.rowlock.testkit.wait.Wait;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Fills a broker with a little of every kind of data that the first release stored. */
final class SampleData {
    /** Broker settings under which the recorded offsets do not expire. */
    static final Map<String, String> BROKER_SETTINGS = Map.of("offsets.retention.minutes", "2147483647");

    static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    static final long ORDERS_END = 30;
    static final TopicPartition PRICES = new TopicPartition("prices", 0);

    private static final TopicPartition TRIMMED = new TopicPartition("trimmed", 0);
    private static final String STAMPED = "stamped";
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    /** The year 2100, so that no record counts as old. */
    private static final long START_TIME = 4_102_444_800_000L;

    private final String bootstrap;
    private final Admin admin;

    private SampleData(String bootstrap, Admin admin) {
        this.bootstrap = bootstrap;
        this.admin = admin;
    }

    /** Writes the sample to an empty broker, and returns its {@link BrokerContents}. */
    static List<String> write(String bootstrap) throws ExecutionException, InterruptedException {
        try (Admin admin = admin(bootstrap)) {
            SampleData sample = new SampleData(bootstrap, admin);
            sample.setBroker("", "log.cleaner.backoff.ms", "100");
            sample.setBroker("1", "message.max.bytes", "2000000");
            sample.createTopics();
            sample.writeEveryCodec();
            sample.writeWithAppendTime();
            sample.writeCompacted();
            sample.deleteRecords();
            sample.commitOffsets();
        }
        return BrokerContents.read(bootstrap);
    }

    private void setBroker(String broker, String name, String value) throws ExecutionException, InterruptedException {
        set(admin, new ConfigResource(ConfigResource.Type.BROKER, broker), name, value);
    }

    static void set(Admin admin, ConfigResource resource, String name, String value)
            throws ExecutionException, InterruptedException {
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(set))).all().get();
    }

    private void createTopics() throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(
                        topic(ORDERS.topic(), 3, Map.of("index.interval.bytes", "128", "segment.ms", "25000")),
                        topic(TRIMMED.topic(), 1, Map.of()),
                        topic(STAMPED, 1, Map.of("message.timestamp.type", "LogAppendTime")),
                        topic(
                                PRICES.topic(),
                                1,
                                Map.of(
                                        "cleanup.policy", "compact",
                                        "segment.ms", "25000",
                                        "min.cleanable.dirty.ratio", "0",
                                        "delete.retention.ms", "3000000000000"))))
                .all()
                .get();
    }

    static NewTopic topic(String name, int partitions, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("retention.ms", "-1");
        all.put("message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE));
        return new NewTopic(name, partitions, (short) 1).configs(all);
    }

    /** Timestamps are a second apart, so that {@code segment.ms} rolls segments. The last partition stays empty. */
    private void writeEveryCodec() throws ExecutionException, InterruptedException {
        int number = 0;
        for (String codec : CODECS) {
            try (Producer<String, String> producer = producer(bootstrap, Map.of("compression.type", codec))) {
                for (int i = 0; i < 12; i++, number++) {
                    String key = i % 4 == 0 ? null : "key-" + number;
                    String value = i % 5 == 0 ? null : codec + " größe " + number;
                    ProducerRecord<String, String> record =
                            new ProducerRecord<>(ORDERS.topic(), i % 2, time(number), key, value);
                    record.headers().add("codec", codec.getBytes(StandardCharsets.UTF_8));
                    producer.send(record).get();
                }
            }
        }
    }

    /** Without idempotence, because the broker's timestamp would let this producer expire. */
    private void writeWithAppendTime() throws ExecutionException, InterruptedException {
        try (Producer<String, String> producer = producer(bootstrap, Map.of("enable.idempotence", "false"))) {
            producer.send(new ProducerRecord<>(STAMPED, "stamped by the broker"))
                    .get();
        }
    }

    /** Two closed segments with 3 keys and a tombstone, and an active segment. Returns when the closed ones are compacted. */
    private void writeCompacted() throws ExecutionException, InterruptedException {
        try (Producer<String, String> producer = producer(bootstrap, Map.of("compression.type", "lz4"))) {
            for (int i = 0; i < 40; i++) {
                String value = i == 39 ? null : "price " + i;
                producer.send(new ProducerRecord<>(PRICES.topic(), 0, time(i), "item-" + i % 3, value))
                        .get();
            }
            producer.send(new ProducerRecord<>(PRICES.topic(), 0, time(100), "last", "price"))
                    .get();
        }
        try (Consumer<String, String> consumer = consumer("unused")) {
            consumer.assign(List.of(PRICES));
            List<ConsumerRecord<String, String>> records;
            do {
                consumer.seekToBeginning(List.of(PRICES));
                records = consumer.poll(Duration.ofSeconds(1)).records(PRICES);
            } while (records.isEmpty() || records.get(0).offset() < 37);
        }
    }

    private void deleteRecords() throws ExecutionException, InterruptedException {
        try (Producer<String, String> producer = producer(bootstrap, Map.of())) {
            for (int i = 0; i < 10; i++) {
                producer.send(new ProducerRecord<>(TRIMMED.topic(), 0, time(i), null, "line " + i))
                        .get();
            }
        }
        admin.deleteRecords(Map.of(TRIMMED, RecordsToDelete.beforeOffset(4)))
                .all()
                .get();
    }

    private void commitOffsets() throws ExecutionException, InterruptedException {
        admin.alterConsumerGroupOffsets("set-by-admin", Map.of(TRIMMED, new OffsetAndMetadata(6)))
                .all()
                .get();
        try (Consumer<String, String> consumer = consumer("billing")) {
            consumer.subscribe(List.of(ORDERS.topic()));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(100));
            }
            consumer.commitSync(Map.of(ORDERS, new OffsetAndMetadata(7, Optional.of(0), "größe")));
        }
    }

    static long time(int seconds) {
        return START_TIME + 1000L * seconds;
    }

    static Admin admin(String bootstrap) {
        return Admin.create(Map.of("bootstrap.servers", bootstrap));
    }

    /** Creates a topic with one partition, which retains its records. */
    static void createTopic(Admin admin, String name) throws ExecutionException, InterruptedException {
        createTopic(admin, name, Map.of());
    }

    static void createTopic(Admin admin, String name, Map<String, String> settings)
            throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(topic(name, 1, settings))).all().get();
    }

    static ProducerRecord<String, String> record(TopicPartition partition, String value) {
        return new ProducerRecord<>(partition.topic(), partition.partition(), time(0), null, value);
    }

    /** Writes each value in its own batch. */
    static void append(String bootstrap, TopicPartition partition, List<String> values)
            throws ExecutionException, InterruptedException {
        try (Producer<String, String> producer = producer(bootstrap, Map.of())) {
            for (String value : values) {
                producer.send(record(partition, value)).get();
            }
        }
    }

    /** The values that a {@code read_committed} consumer receives now. */
    static List<String> committedValues(String bootstrap, TopicPartition partition) {
        try (Consumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "isolation.level", "read_committed", "fetch.max.wait.ms", "10"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = BrokerContents.only(consumer.endOffsets(List.of(partition)));
            List<String> values = new ArrayList<>();
            Wait.until(partition + " is readable up to offset " + end, () -> {
                consumer.poll(Duration.ofMillis(10)).forEach(record -> values.add(record.value()));
                return consumer.position(partition) >= end;
            });
            return values;
        }
    }

    static void awaitValues(String bootstrap, TopicPartition partition, List<String> values) {
        Wait.await(partition + " has " + values).until(() -> committedValues(bootstrap, partition), values::equals);
    }

    static Producer<String, String> producer(String bootstrap, Map<String, String> settings) {
        Map<String, Object> config = new HashMap<>(settings);
        config.put("bootstrap.servers", bootstrap);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    private Consumer<String, String> consumer(String group) {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "group.id", group, "enable.auto.commit", "false"),
                new StringDeserializer(),
                new StringDeserializer());
    }
}
