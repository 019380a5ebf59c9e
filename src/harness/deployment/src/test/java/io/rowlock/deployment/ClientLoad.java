package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.wait.Wait;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * A stock producer, and a stock consumer that commits after each poll. Both use their default timeouts and retries. Records every
 * failure, the offset of each acknowledged and each received record, and the slowest acknowledgement and commit.
 */
final class ClientLoad implements AutoCloseable {
    private static final int PARTITIONS = 6;
    private static final Duration PAUSE = Duration.ofMillis(1);
    private static final Duration POLL = Duration.ofMillis(100);

    private final Map<String, Object> settings;
    private final String topic;
    /** The number of each record, by its partition and offset. */
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

    private final Map<String, Long> received = new ConcurrentHashMap<>();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final AtomicLong commits = new AtomicLong();
    private final AtomicLong slowestAckNanos = new AtomicLong();
    private final AtomicLong slowestCommitNanos = new AtomicLong();
    private final KafkaProducer<byte[], byte[]> sender;
    private final Thread producer = new Thread(this::produce, "load-producer");
    private final Thread consumer = new Thread(this::consume, "load-consumer");
    private volatile boolean produced;
    private volatile boolean ended;

    ClientLoad(String bootstrap, String topic) {
        this(Map.of("bootstrap.servers", bootstrap), topic);
    }

    /** Creates the topic with the nodes' default replication factor unless it exists, and starts the clients. */
    ClientLoad(Map<String, Object> settings, String topic) {
        this.settings = settings;
        this.topic = topic;
        try (Admin admin = Admin.create(settings)) {
            Wait.await("the topic is created")
                    .atMost(Machine.PATIENCE)
                    .pollInterval(Machine.PAUSE)
                    .until(() -> isCreated(admin, topic));
        }
        sender = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        producer.start();
        consumer.start();
        awaitProgress();
    }

    /** False while the node knows fewer nodes than the replication factor needs. */
    private static boolean isCreated(Admin admin, String topic) {
        try {
            admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) -1)))
                    .all()
                    .get();
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof InvalidReplicationFactorException) {
                return false;
            }
            if (e.getCause() instanceof TopicExistsException) {
                return true;
            }
            throw new AssertionError("Cannot create the topic " + topic, e);
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }

    private void produce() {
        try (sender) {
            for (long n = 0; !produced; n++) {
                long number = n;
                byte[] value = ByteBuffer.allocate(100).putLong(number).array();
                long sent = System.nanoTime();
                var unused = sender.send(
                        new ProducerRecord<>(topic, (int) (n % PARTITIONS), null, value), (metadata, failure) -> {
                            if (failure == null) {
                                slowestAckNanos.accumulateAndGet(System.nanoTime() - sent, Math::max);
                                if (acknowledged.put(metadata.toString(), number) != null) {
                                    failures.add(new AssertionError("Two records were acknowledged at " + metadata));
                                }
                            } else {
                                failures.add(failure);
                            }
                        });
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        } catch (RuntimeException e) {
            failures.add(e);
        }
    }

    private KafkaConsumer<byte[], byte[]> newConsumer() {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(Map.of("group.id", topic, "auto.offset.reset", "earliest", "enable.auto.commit", false));
        return new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** Adds the polled records to the map, and returns whether there were any. */
    private boolean poll(KafkaConsumer<byte[], byte[]> client, Map<String, Long> numbers) {
        var records = client.poll(POLL);
        records.forEach(record -> numbers.put(
                topic + "-" + record.partition() + "@" + record.offset(),
                ByteBuffer.wrap(record.value()).getLong()));
        return !records.isEmpty();
    }

    private void consume() {
        try (var client = newConsumer()) {
            client.subscribe(List.of(topic));
            while (!ended) {
                if (poll(client, received)) {
                    long start = System.nanoTime();
                    client.commitSync();
                    slowestCommitNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
                    commits.incrementAndGet();
                }
            }
        } catch (RuntimeException e) {
            failures.add(e);
        }
    }

    /** Returns when records were acknowledged, read and committed since it was called. */
    void awaitProgress() {
        int written = acknowledged.size();
        int read = received.size();
        long committed = commits.get();
        Wait.await("records are written, read and committed")
                .atMost(Machine.PATIENCE)
                .pollInterval(Machine.PAUSE)
                .until(() -> {
                    assertThat(failures).isEmpty();
                    return acknowledged.size() > written + 100
                            && received.size() > read + 100
                            && commits.get() > committed;
                });
    }

    /** Waits for all records sent so far. Describes the slowest acknowledgement and commit since the previous call. */
    String takeSlowest() {
        sender.flush();
        awaitProgress();
        return "slowest acknowledgement %d ms, slowest commit %d ms"
                .formatted(slowestAckNanos.getAndSet(0) / 1_000_000, slowestCommitNanos.getAndSet(0) / 1_000_000);
    }

    /**
     * Stops the producer, and returns a summary. Fails unless the log holds exactly the acknowledged records at their offsets, and the
     * consumer received those.
     */
    String finish() throws InterruptedException {
        produced = true;
        producer.join();
        assertThat(failures).isEmpty();
        Map<String, Long> stored = readLog();
        String summary = "%d records acknowledged, %d lost, %d duplicated"
                .formatted(acknowledged.size(), missing(acknowledged, stored), missing(stored, acknowledged));
        assertThat(stored.equals(acknowledged)).as(summary).isTrue();
        Wait.await("the consumer has received every acknowledged record")
                .atMost(Machine.PATIENCE)
                .pollInterval(Machine.PAUSE)
                .until(() -> {
                    assertThat(failures).isEmpty();
                    return received.size() >= acknowledged.size();
                });
        assertThat(received).isEqualTo(acknowledged);
        return summary;
    }

    private static long missing(Map<String, Long> expected, Map<String, Long> actual) {
        return expected.entrySet().stream()
                .filter(record -> !record.getValue().equals(actual.get(record.getKey())))
                .count();
    }

    /** Reads the topic again, because a record can be lost after the consumer has received it. */
    private Map<String, Long> readLog() {
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
        Map<String, Long> stored = new HashMap<>();
        try (var client = newConsumer()) {
            client.assign(partitions);
            client.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = client.endOffsets(partitions);
            Wait.await("the topic is read to its end").atMost(Machine.PATIENCE).until(() -> {
                poll(client, stored);
                return ends.entrySet().stream().allMatch(end -> client.position(end.getKey()) >= end.getValue());
            });
        }
        return stored;
    }

    @Override
    public void close() throws InterruptedException {
        produced = true;
        ended = true;
        producer.join();
        consumer.join();
    }
}
