package io.rowlock.client;

import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.IntegerDeserializer;

/** A group member that uses Kafka's consumer with default settings. */
final class StockMember {

    private final CompletableFuture<List<Integer>> reading;
    private volatile int partitions;
    private volatile boolean enough;

    StockMember(String bootstrap, String group, String topic, Map<String, Object> configs) {
        Map<String, Object> all = new HashMap<>(configs);
        all.put("bootstrap.servers", bootstrap);
        all.put("group.id", group);
        all.put("auto.offset.reset", "earliest");
        this.reading = CompletableFuture.supplyAsync(() -> read(all, topic), task -> new Thread(task).start());
    }

    private List<Integer> read(Map<String, Object> configs, String topic) {
        List<Integer> numbers = new ArrayList<>();
        try (KafkaConsumer<byte[], Integer> consumer =
                new KafkaConsumer<>(configs, new ByteArrayDeserializer(), new IntegerDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (!enough) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> numbers.add(record.value()));
                partitions = consumer.assignment().size();
            }
        }
        return numbers;
    }

    void awaitPartitions(int count) {
        Wait.until("a stock member has " + count + " partitions", () -> {
            if (reading.isCompletedExceptionally()) {
                reading.join();
            }
            return partitions == count;
        });
    }

    /** Leaves the group, and returns the received numbers of a {@link SteadyStream}. */
    List<Integer> close() {
        enough = true;
        return reading.join();
    }
}
