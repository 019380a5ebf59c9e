package io.rowlock.bench.failover;

import io.rowlock.bench.comparison.SideBySide;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a Kafka producer that continuously sends to all partitions of a topic, and a consumer that commits, each on its
 * own thread.
 */
final class FailoverClients implements AutoCloseable {
    private static final long PAUSE_MILLIS = 5;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String COMMITS = "commits";
    private static final String SHORT_REQUEST_TIMEOUT_MS = "500";

    /**
     * Something that succeeded, in monotonic nanoseconds.
     *
     * @param begun when it was sent
     * @param done when it was acknowledged
     */
    private record Success(long begun, long done) {}

    private final String topic;
    private final int partitions;
    private final KafkaProducer<byte[], byte[]> producer;
    private final KafkaConsumer<byte[], byte[]> consumer;
    /**
     * By partition, and for commits: the first success sent after {@link #since}, or an older one until there is one.
     */
    private final Map<String, Success> firsts = new ConcurrentHashMap<>();

    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final List<Thread> threads;
    private volatile long since = System.nanoTime();
    private volatile boolean closed;

    /** @param patient whether the clients' limits of time are the defaults */
    FailoverClients(String bootstrap, String topic, int partitions, String group, boolean patient) {
        this.topic = topic;
        this.partitions = partitions;
        Map<String, Object> config = new HashMap<>(Map.of("bootstrap.servers", bootstrap));
        if (!patient) {
            config.put("request.timeout.ms", SHORT_REQUEST_TIMEOUT_MS);
            config.put("retry.backoff.max.ms", "100");
            config.put("reconnect.backoff.max.ms", "100");
            config.put("default.api.timeout.ms", "600000");
        }
        producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
        config.put("group.id", group);
        consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        threads = List.of(new Thread(this::produce, "producer"), new Thread(this::commit, "committer"));
        threads.forEach(Thread::start);
    }

    private void produce() {
        try {
            while (!closed) {
                for (int partition = 0; partition < partitions; partition++) {
                    String name = Integer.toString(partition);
                    long begun = System.nanoTime();
                    var unused = producer.send(
                            new ProducerRecord<>(topic, partition, null, new byte[100]),
                            (metadata, refused) -> onCompletion(name, begun, refused));
                }
                SideBySide.sleep(PAUSE_MILLIS);
            }
        } catch (RuntimeException e) {
            failure.compareAndSet(null, e);
        }
    }

    private void commit() {
        Map<TopicPartition, OffsetAndMetadata> offsets = Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0));
        try {
            while (!closed) {
                long begun = System.nanoTime();
                consumer.commitSync(offsets);
                onCompletion(COMMITS, begun, null);
                SideBySide.sleep(PAUSE_MILLIS);
            }
        } catch (RuntimeException e) {
            failure.compareAndSet(null, e);
        }
    }

    private void onCompletion(String what, long begun, @Nullable Exception refused) {
        long done = System.nanoTime();
        if (refused != null) {
            failure.compareAndSet(null, refused);
        } else {
            Success next = new Success(begun, done);
            firsts.merge(what, next, (known, after) -> isNew(known) ? known : after);
        }
    }

    private boolean isNew(@Nullable Success success) {
        return success != null && success.begun() - since >= 0;
    }

    /** Returns when every partition and the group have had something acknowledged. */
    void awaitAll() {
        await(() -> firsts.size() == partitions + 1);
    }

    /**
     * Waits until the partitions and the group recover from a fault.
     *
     * @param began when the fault injection began, in monotonic nanoseconds. Times are measured from here
     * @param happened when the fault was in effect. Only later requests count
     * @param led the partitions that the failed node led
     * @return the milliseconds until all partitions had acknowledged a record, and until a commit succeeded (at most 1
     *     minute)
     */
    double[] recovery(long began, long happened, Set<Integer> led) {
        since = happened;
        List<String> names =
                led.stream().map(partition -> Integer.toString(partition)).toList();
        await(() -> names.stream().allMatch(name -> isNew(firsts.get(name))));
        boolean commits = waitUntil(() -> isNew(firsts.get(COMMITS)));
        return new double[] {
            names.stream().mapToDouble(name -> millis(began, name)).max().orElseThrow(),
            commits ? millis(began, COMMITS) : TIMEOUT.toMillis()
        };
    }

    private double millis(long began, String name) {
        Success success = firsts.get(name);
        if (success == null) {
            throw new IllegalStateException("nothing of " + name + " was acknowledged");
        }
        return (success.done() - began) / 1e6;
    }

    private void await(BooleanSupplier condition) {
        if (!waitUntil(condition)) {
            throw new IllegalStateException("the clients did not recover within " + TIMEOUT + ": " + firsts);
        }
    }

    private boolean waitUntil(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (failure.get() != null) {
                throw new IllegalStateException("a client failed", failure.get());
            }
            if (System.nanoTime() > deadline) {
                return false;
            }
            SideBySide.sleep(1);
        }
        return true;
    }

    @Override
    public void close() {
        closed = true;
        for (Thread thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted", e);
            }
        }
        producer.close();
        consumer.close();
    }
}
