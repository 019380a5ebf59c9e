package io.rowlock.bench.retained;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.OpenLoop;
import io.rowlock.bench.client.StockProducer;
import io.rowlock.bench.measure.PageCache;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** A broker with 1 GB of old records, and a topic whose newest records a consumer follows. */
public final class Replay {

    public static final List<String> MEASURES = List.of("end-to-end p99, ms", "the replay, MB/s");

    private static final int OLD_RECORDS = 1_000_000;
    private static final int RATE = 5_000;
    private static final TopicPartition OLD = new TopicPartition("old", 0);
    private static final String TAIL = "tail";

    private final BenchTarget target;

    public Replay(BenchTarget target) {
        this.target = target;
        target.createTopic(OLD.topic(), 1);
        target.createTopic(TAIL, 12);
        try (StockProducer producer = new StockProducer(target.bootstrap(), OLD.topic())) {
            producer.send(OLD_RECORDS, OpenLoop.RECORD_BYTES);
        }
        target.syncFileSystem();
    }

    public BenchTarget target() {
        return target;
    }

    /** Returns the {@link #MEASURES} during a replay. */
    public double[] measure() {
        AtomicBoolean measured = new AtomicBoolean();
        CompletableFuture<Double> replay = CompletableFuture.supplyAsync(() -> replayUntil(measured));
        double during;
        try {
            during = p99();
        } finally {
            measured.set(true);
        }
        return new double[] {during, replay.join()};
    }

    /** The tail's end-to-end p99 in milliseconds. */
    public double p99() {
        return OpenLoop.latencies(target.bootstrap(), TAIL, RATE, RATE, 4 * RATE, 1)
                .millisAt(99);
    }

    /** Reads the old records from the disk again and again, and returns the MB per second. */
    private double replayUntil(AtomicBoolean done) {
        try (Consumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", target.bootstrap()),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(List.of(OLD));
            long begin = System.nanoTime();
            long records = 0;
            while (!done.get()) {
                if (records == 0 || consumer.position(OLD) == OLD_RECORDS) {
                    dropCache();
                    consumer.seek(OLD, 0);
                }
                records += consumer.poll(Duration.ofSeconds(1)).count();
            }
            return records * OpenLoop.RECORD_BYTES * 1e3 / (System.nanoTime() - begin);
        }
    }

    void dropCache() {
        PageCache.drop(target.server().partitionDirectory(OLD.topic(), OLD.partition()));
    }

    public void deleteTopics() {
        target.deleteTopicAndFiles(OLD.topic());
        target.deleteTopicAndFiles(TAIL);
    }
}
