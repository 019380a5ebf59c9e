package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.wait.Wait;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * A stock producer, and a stock consumer that commits after each poll, both with their default limits and retries, until this is ended. Whatever fails at either
 * of them is kept, and so is where each record was acknowledged and where it was read.
 */
final class ClientLoad implements AutoCloseable {
    private static final int PARTITIONS = 6;
    private static final Duration PAUSE = Duration.ofMillis(1);
    private static final Duration POLL = Duration.ofMillis(100);

    private final String bootstrap;
    private final String topic;
    /** The number of each record by its partition and offset. */
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

    private final Map<String, Long> received = new ConcurrentHashMap<>();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final AtomicLong commits = new AtomicLong();
    private final Thread producer = new Thread(this::produce, "load-producer");
    private final Thread consumer = new Thread(this::consume, "load-consumer");
    private volatile boolean produced;
    private volatile boolean ended;

    /** Creates the topic, with as many replicas as the nodes have by default, and begins. */
    ClientLoad(String bootstrap, String topic) {
        this.bootstrap = bootstrap;
        this.topic = topic;
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            Wait.await("the topic is there")
                    .atMost(Machine.PATIENCE)
                    .pollInterval(Machine.PAUSE)
                    .until(() -> isCreated(admin, topic));
        }
        producer.start();
        consumer.start();
        awaitProgress();
    }

    /** Not while the node that is asked has yet to hear of the others: then there are too few for all replicas. */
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
            throw new AssertionError("no topic", e);
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }

    private void produce() {
        try (var client = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (long n = 0; !produced; n++) {
                long number = n;
                byte[] value = ByteBuffer.allocate(100).putLong(number).array();
                var unused = client.send(
                        new ProducerRecord<>(topic, (int) (n % PARTITIONS), null, value), (metadata, failure) -> {
                            if (failure == null) {
                                acknowledged.put(metadata.toString(), number);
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

    private void consume() {
        try (var client = new KafkaConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        bootstrap,
                        "group.id",
                        topic,
                        "auto.offset.reset",
                        "earliest",
                        "enable.auto.commit",
                        false),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            client.subscribe(List.of(topic));
            while (!ended) {
                var records = client.poll(POLL);
                records.forEach(record -> received.put(
                        topic + "-" + record.partition() + "@" + record.offset(),
                        ByteBuffer.wrap(record.value()).getLong()));
                if (!records.isEmpty()) {
                    client.commitSync();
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

    /** Ends the producer and compares: every record that was acknowledged is read once, in its place. Returns how many there were. */
    int finish() throws InterruptedException {
        produced = true;
        producer.join();
        Wait.await("all that was acknowledged is read")
                .atMost(Machine.PATIENCE)
                .pollInterval(Machine.PAUSE)
                .until(() -> {
                    assertThat(failures).isEmpty();
                    return received.size() >= acknowledged.size();
                });
        assertThat(received).isEqualTo(acknowledged);
        return acknowledged.size();
    }

    @Override
    public void close() throws InterruptedException {
        produced = true;
        ended = true;
        producer.join();
        consumer.join();
    }
}
