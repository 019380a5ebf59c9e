package io.rowlock.bench.client;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * A load client that measures the latency from a Kafka producer to consumers in the same process, or to the acknowledgement. Each record
 * carries its scheduled send time instead of the actual one, which avoids coordinated omission.
 */
public final class OpenLoop {
    public static final String CLIENT_ID = "open-loop";
    public static final int RECORD_BYTES = 1_024;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final String bootstrap;
    private final String topic;
    private final long nanosBetween;
    private final int records;
    private final Latencies latencies;
    private final AtomicReference<@Nullable Exception> sendFailure = new AtomicReference<>();

    private OpenLoop(String bootstrap, String topic, int rate, int warmUp, int records) {
        this.bootstrap = bootstrap;
        this.topic = topic;
        this.nanosBetween = 1_000_000_000L / rate;
        this.records = records;
        this.latencies = new Latencies(rate, warmUp, records);
    }

    /**
     * Runs the clients in this JVM, and returns the latencies of all but the first {@code warmUp} records.
     *
     * @param consumers with 0, a latency ends with the acknowledgement
     */
    public static Latencies latencies(
            String bootstrap, String topic, int rate, int warmUp, int records, int consumers) {
        try {
            return new OpenLoop(bootstrap, topic, rate, warmUp, records).run(consumers);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a client of " + topic + " failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private Latencies run(int consumers) throws InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<?>> readers = new ArrayList<>();
            for (int i = 0; i < consumers; i++) {
                Consumer<byte[], byte[]> consumer = consumer();
                readers.add(threads.submit(() -> read(consumer)));
            }
            send(consumers == 0);
            for (Future<?> each : readers) {
                each.get();
            }
            return latencies;
        } finally {
            threads.shutdownNow();
        }
    }

    private void send(boolean timesAcks) throws ExecutionException {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "acks", "all", "client.id", CLIENT_ID);
        try (Producer<byte[], byte[]> producer =
                new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.partitionsFor(topic);
            // The producer copies it at once. A new one for each record would add pauses of this JVM's collector.
            ByteBuffer value = ByteBuffer.allocate(RECORD_BYTES);
            long begin = System.nanoTime();
            for (int i = 0; i < records; i++) {
                int record = i;
                long due = begin + i * nanosBetween;
                for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
                    LockSupport.parkNanos(left);
                }
                value.putInt(0, i).putLong(Integer.BYTES, due);
                Future<RecordMetadata> unused =
                        producer.send(new ProducerRecord<>(topic, value.array()), (metadata, e) -> {
                            if (e != null) {
                                sendFailure.set(e);
                            } else if (timesAcks) {
                                latencies.add(record, System.nanoTime() - due);
                            }
                        });
            }
            producer.flush();
        }
        if (sendFailure.get() != null) {
            throw new ExecutionException("the broker rejected a record", sendFailure.get());
        }
    }

    /** Creates a consumer whose position is already resolved. */
    private Consumer<byte[], byte[]> consumer() {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "enable.auto.commit", false);
        Consumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                .map(info -> new TopicPartition(topic, info.partition()))
                .toList();
        consumer.assign(partitions);
        consumer.seekToEnd(partitions);
        partitions.forEach(consumer::position);
        return consumer;
    }

    private void read(Consumer<byte[], byte[]> from) {
        try (Consumer<byte[], byte[]> consumer = from) {
            long lastReceived = System.nanoTime();
            for (int read = 0; read < records; ) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(1))) {
                    lastReceived = System.nanoTime();
                    ByteBuffer value = ByteBuffer.wrap(record.value());
                    latencies.add(value.getInt(), lastReceived - value.getLong());
                    read++;
                }
                if (System.nanoTime() - lastReceived > TIMEOUT.toNanos()) {
                    throw new IllegalStateException(
                            "nothing for " + TIMEOUT + " after " + read + " of " + records + " records");
                }
            }
        }
    }
}
