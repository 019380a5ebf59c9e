package io.rowlock.bench.bucket;

import io.rowlock.bench.client.ConsumeAll;
import io.rowlock.bench.client.OpenLoop;
import io.rowlock.bench.client.StockProducer;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** A topic whose one partition starts on node 1. */
record LargePartition(Admin admin, String bootstrap, String topic, int records) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    void fill(Map<String, String> configs) {
        result(admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(1))).configs(configs)))
                .all());
        try (StockProducer producer = new StockProducer(bootstrap, topic)) {
            producer.send(records, OpenLoop.RECORD_BYTES);
        }
    }

    void awaitEviction(long localBytes) {
        Wait.await(topic + " is evicted").pollInterval(Duration.ofMillis(250)).until(() -> {
            long start = result(admin.listOffsets(Map.of(id(), OffsetSpec.earliestLocal()))
                            .partitionResult(id()))
                    .offset();
            return (records - start) * OpenLoop.RECORD_BYTES <= localBytes;
        });
    }

    double readMegabytesPerSecond() {
        return records * (OpenLoop.RECORD_BYTES / 1e6) / ConsumeAll.seconds(bootstrap, topic, 1, records);
    }

    /** Adds a replica on node 2, and returns the seconds until it is in the ISR. */
    double addReplica() {
        long begin = System.nanoTime();
        result(admin.alterPartitionReassignments(Map.of(id(), Optional.of(new NewPartitionReassignment(List.of(1, 2)))))
                .all());
        Wait.await("node 2 joins the ISR of " + topic)
                .atMost(Duration.ofMinutes(20))
                .pollInterval(POLL_INTERVAL)
                .until(() -> result(admin.describeTopics(List.of(topic)).allTopicNames()).values().stream()
                        .allMatch(description ->
                                description.partitions().get(0).isr().size() == 2));
        return (System.nanoTime() - begin) / 1e9;
    }

    private TopicPartition id() {
        return new TopicPartition(topic, 0);
    }

    private static <T> T result(KafkaFuture<T> future) {
        return Wait.result(future.toCompletionStage());
    }
}
