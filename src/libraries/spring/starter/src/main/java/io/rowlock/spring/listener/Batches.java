package io.rowlock.spring.listener;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.springframework.util.ClassUtils;

/** Converts batches. It creates {@link ConsumerRecords} with Kafka's client 4, and with the client 3.9 of Spring Boot 3.5. */
final class Batches {

    private static final boolean HAS_NEXT_OFFSETS =
            ClassUtils.hasConstructor(ConsumerRecords.class, Map.class, Map.class);

    private Batches() {}

    /** Returns the records that a container has passed to its listener. */
    @SuppressWarnings("unchecked")
    static List<ConsumerRecord<Object, Object>> asList(Object data) {
        List<ConsumerRecord<Object, Object>> records = new ArrayList<>();
        for (Object each : data instanceof Iterable<?> batch ? batch : List.of(data)) {
            records.add((ConsumerRecord<Object, Object>) each);
        }
        return records;
    }

    /** Returns some of the records of {@code data}, in the type of {@code data}. */
    static Object like(Object data, List<ConsumerRecord<Object, Object>> records) {
        if (data instanceof ConsumerRecords<?, ?> all) {
            return all.count() == records.size() ? all : of(byPartition(records));
        }
        return data instanceof List ? new ArrayList<>(records) : data;
    }

    static <K, V> Map<TopicPartition, List<ConsumerRecord<K, V>>> byPartition(List<ConsumerRecord<K, V>> records) {
        return records.stream()
                .collect(Collectors.groupingBy(GroupPositions::partitionOf, LinkedHashMap::new, Collectors.toList()));
    }

    @SuppressWarnings({"deprecation", "removal"})
    static <K, V> ConsumerRecords<K, V> of(Map<TopicPartition, List<ConsumerRecord<K, V>>> records) {
        return HAS_NEXT_OFFSETS ? new ConsumerRecords<>(records, Map.of()) : new ConsumerRecords<>(records);
    }
}
