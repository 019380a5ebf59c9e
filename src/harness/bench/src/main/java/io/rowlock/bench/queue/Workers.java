package io.rowlock.bench.queue;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.Parallel;
import io.rowlock.bench.client.StockProducer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Kafka's share consumers at their defaults, which drain one partition and accept every record. */
final class Workers implements AutoCloseable {
    private static final String NAME = "queue";
    private static final int RECORD_BYTES = 100;
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final StockProducer producer;
    private final List<ShareConsumer<byte[], byte[]>> consumers = new ArrayList<>();

    Workers(BenchTarget target, int count) {
        target.createTopic(NAME, 1);
        target.setGroupConfig(NAME, "share.auto.offset.reset", "earliest");
        producer = new StockProducer(target.bootstrap(), NAME);
        Map<String, Object> config = Map.of("bootstrap.servers", target.bootstrap(), "group.id", NAME);
        for (int i = 0; i < count; i++) {
            ShareConsumer<byte[], byte[]> consumer =
                    new KafkaShareConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
            consumer.subscribe(List.of(NAME));
            consumers.add(consumer);
        }
    }

    /** Fills the queue, and returns the records per second at which the workers then receive them. */
    double drain(int records) {
        producer.send(records, RECORD_BYTES);
        AtomicLong left = new AtomicLong(records);
        AtomicLong lastReceived = new AtomicLong();
        long begin = System.nanoTime();
        Parallel.seconds(consumers.stream()
                .<Callable<Void>>map(consumer -> () -> {
                    work(consumer, left, lastReceived);
                    return null;
                })
                .toList());
        return records * 1e9 / (lastReceived.get() - begin);
    }

    private static void work(ShareConsumer<byte[], byte[]> consumer, AtomicLong left, AtomicLong lastReceived) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (left.get() > 0) {
            int count = consumer.poll(POLL).count();
            if (count > 0 && left.addAndGet(-count) <= 0) {
                lastReceived.set(System.nanoTime());
            }
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException(left + " records are left after " + TIMEOUT.toSeconds() + " s");
            }
        }
        consumer.commitSync()
                .values()
                .forEach(failure -> failure.ifPresent(e -> {
                    throw e;
                }));
    }

    @Override
    public void close() {
        Parallel.seconds(consumers.stream()
                .<Callable<Void>>map(consumer -> () -> {
                    consumer.close();
                    return null;
                })
                .toList());
        producer.close();
    }
}
