package io.rowlock.bench.transaction;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.comparison.Load;
import io.rowlock.systemtest.process.KafkaTool;
import io.rowlock.systemtest.streams.CountingApp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Runs {@link CountingApp}. The input of a run is written in one transaction, whose commit starts the measurement. The run
 * ends when a {@code read_committed} consumer has all results.
 */
final class StreamsCounts implements Load {

    private static final int PARTITIONS = 3;
    private static final int RECORDS = 300_000;
    private static final int KEYS = 1_000;
    private static final String VALUE = "v".repeat(100);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path log;
    private final Process application;
    private final Producer<String, String> producer;
    private final Consumer<String, String> results;

    StreamsCounts(BenchTarget target) {
        target.createTopic(CountingApp.INPUT, PARTITIONS);
        target.createTopic(CountingApp.OUTPUT, PARTITIONS);
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", target.bootstrap(), "transactional.id", "input", "batch.size", 1 << 19),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        results = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers", target.bootstrap(),
                        "isolation.level", "read_committed",
                        "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer());
        results.assign(IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(CountingApp.OUTPUT, partition))
                .toList());
        Path state = target.server().dataDirectory().resolveSibling("streams");
        log = state.resolveSibling("streams.log");
        try {
            application = new ProcessBuilder(
                            KafkaTool.application(CountingApp.class, List.of(target.bootstrap(), state.toString())))
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start Kafka Streams", e);
        }
    }

    @Override
    public void prepare() {
        producer.beginTransaction();
        for (int i = 0; i < RECORDS; i++) {
            // A failed send makes the commit throw.
            Future<?> unused = producer.send(new ProducerRecord<>(CountingApp.INPUT, "key-" + i % KEYS, VALUE));
        }
        producer.flush();
    }

    @Override
    public long run() {
        producer.commitTransaction();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        long read = 0;
        while (read < RECORDS && System.nanoTime() - deadline < 0) {
            read += results.poll(Duration.ofMillis(100)).count();
        }
        if (read != RECORDS) {
            throw new IllegalStateException("Kafka Streams wrote " + read + " of " + RECORDS + " results. See " + log);
        }
        return read;
    }

    @Override
    public void close() {
        application.destroyForcibly().onExit().join();
        producer.close(Duration.ZERO);
        results.close();
    }
}
