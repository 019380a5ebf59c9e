package io.rowlock.bench.security;

import io.rowlock.bench.measure.CpuTime;
import io.rowlock.systemtest.process.ServerProcess;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Produces records of 1 KiB to a topic of one partition, with a stock producer at its defaults.
 *
 * @param brokers each has a replica
 * @param client the settings of every client
 */
record Transfers(List<? extends ServerProcess> brokers, Map<String, Object> client) {

    private static final int RECORD_BYTES = 1_024;

    /** Returns the CPU seconds of all brokers per GB. */
    double run(int records) throws ExecutionException, InterruptedException {
        String topic = "transfer-" + UUID.randomUUID();
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) brokers.size())
                            .configs(Map.of("file.delete.delay.ms", "0"))))
                    .all()
                    .get();
            double before = cpuSeconds();
            produce(topic, records);
            double seconds = cpuSeconds() - before;
            admin.deleteTopics(List.of(topic)).all().get();
            return seconds * 1e9 / ((double) records * RECORD_BYTES);
        }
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
}
