package io.rowlock.bench.security;

import io.rowlock.bench.measure.CpuTime;
import io.rowlock.systemtest.process.ServerProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Produces and consumes records of 1 KiB in a topic of one partition, with stock clients at their defaults.
 *
 * @param brokers each has a replica, and the costs are those of all
 * @param client the settings of every client
 */
record Transfers(List<? extends ServerProcess> brokers, Map<String, Object> client) {

    Transfers(ServerProcess broker, Map<String, Object> client) {
        this(List.of(broker), client);
    }

    static final String TOPIC_PREFIX = "transfer-";

    private static final int RECORD_BYTES = 1_024;

    /** The broker's CPU time and the wall time of one direction. */
    record Cost(double cpuSecondsPerGb, double megabytesPerSecond) {}

    record Costs(Cost produce, Cost consume) {}

    Costs run(int records, int reads) throws ExecutionException, InterruptedException {
        String topic = TOPIC_PREFIX + UUID.randomUUID();
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) brokers.size())
                            .configs(Map.of("file.delete.delay.ms", "0"))))
                    .all()
                    .get();
            Costs costs = new Costs(
                    measure(records, () -> produce(topic, records)),
                    measure(reads * records, () -> consume(topic, records, reads)));
            admin.deleteTopics(List.of(topic)).all().get();
            return costs;
        }
    }

    private Cost measure(int records, Runnable transfer) {
        double cpuBefore = cpuSeconds();
        long start = System.nanoTime();
        transfer.run();
        double bytes = (double) records * RECORD_BYTES;
        return new Cost((cpuSeconds() - cpuBefore) * 1e9 / bytes, bytes * 1e3 / (double) (System.nanoTime() - start));
    }

    private double cpuSeconds() {
        return brokers.stream()
                .mapToDouble(broker -> CpuTime.ofProcess(broker.pid()))
                .sum();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback reports failures.
    private void produce(String topic, int records) {
        AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic, new byte[RECORD_BYTES]);
        try (var producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < records; i++) {
                producer.send(record, (sent, e) -> failure.compareAndSet(null, e));
            }
        }
        if (failure.get() != null) {
            throw new IllegalStateException("The broker rejected a record", failure.get());
        }
    }

    private void consume(String topic, int records, int reads) {
        try (var consumer = new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            TopicPartition partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            for (int pass = 0; pass < reads; pass++) {
                consumer.seek(partition, 0);
                for (int read = 0; read < records; ) {
                    read += consumer.poll(Duration.ofSeconds(1)).count();
                }
            }
        }
    }
}
