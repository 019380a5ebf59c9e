package io.rowlock.bench.link;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.StockProducer;
import io.rowlock.bench.measure.ProcessMemory;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** A topic of the source with its records, and the measurement of its copy. */
record Backlog(String topic, int partitions, int records) {

    static final int RECORD_BYTES = 1_024;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** @param peakResidentBytes of the target's broker */
    record Copy(double megabytesPerSecond, double cpuSecondsPerGb, double peakResidentBytes) {}

    void writeTo(BenchTarget source) {
        source.createTopic(topic, partitions);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", source.bootstrap()));
                StockProducer producer = new StockProducer(source.bootstrap(), topic)) {
            // Kafka responds before it leads the new partitions, and would reject the first batches.
            Wait.await(topic + " has leaders")
                    .ignoreException(CompletionException.class)
                    .until(() -> ends(admin) == 0);
            producer.send(records, RECORD_BYTES);
        }
    }

    /** Starts a copy, and waits for its end. The time begins at the last poll that found no record. */
    Copy measure(BenchTarget target, Runnable start, DoubleSupplier cpuSeconds) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", target.bootstrap()))) {
            AtomicLong begin = new AtomicLong(System.nanoTime());
            AtomicLong peak = new AtomicLong();
            double cpuBefore = cpuSeconds.getAsDouble();
            start.run();
            Wait.await(target.name() + " has all of " + topic)
                    .pollInterval(POLL_INTERVAL)
                    .ignoreException(CompletionException.class)
                    .until(() -> {
                        long now = System.nanoTime();
                        peak.accumulateAndGet(
                                (long) ProcessMemory.resident(target.server().pid()), Math::max);
                        boolean exists = Wait.result(admin.listTopics().names().toCompletionStage())
                                .contains(topic);
                        long copied = exists ? ends(admin) : 0;
                        if (copied == 0) {
                            begin.set(now);
                        }
                        return copied >= records;
                    });
            double seconds = (System.nanoTime() - begin.get()) / 1e9;
            double bytes = (double) records * RECORD_BYTES;
            return new Copy(
                    bytes / 1e6 / seconds, (cpuSeconds.getAsDouble() - cpuBefore) / (bytes / 1e9), (double) peak.get());
        }
    }

    /** The sum of the end offsets. */
    private long ends(Admin admin) {
        Map<TopicPartition, OffsetSpec> all = new HashMap<>();
        IntStream.range(0, partitions).forEach(index -> all.put(new TopicPartition(topic, index), OffsetSpec.latest()));
        return Wait.result(admin.listOffsets(all).all().toCompletionStage()).values().stream()
                .mapToLong(ListOffsetsResultInfo::offset)
                .sum();
    }
}
