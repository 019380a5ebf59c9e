package io.rowlock.connector;

import io.rowlock.client.TopicPartition;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The records of one message on a channel with {@code batch=true}. The records of each partition are in offset order.
 * Immutable.
 */
public final class ConsumerRecords<K extends @Nullable Object, V extends @Nullable Object>
        implements Iterable<ConsumerRecord<K, V>> {

    private final List<ConsumerRecord<K, V>> records;

    /** Creates a batch, for example to test a method that takes one. */
    public ConsumerRecords(List<ConsumerRecord<K, V>> records) {
        this.records = List.copyOf(records);
    }

    @Override
    public Iterator<ConsumerRecord<K, V>> iterator() {
        return records.iterator();
    }

    public int count() {
        return records.size();
    }

    public boolean isEmpty() {
        return records.isEmpty();
    }

    /** Returns the partitions that have records in this batch. */
    public Set<TopicPartition> partitions() {
        Set<TopicPartition> partitions = new LinkedHashSet<>();
        records.forEach(record -> partitions.add(new TopicPartition(record.topic(), record.partition())));
        return partitions;
    }

    /** Returns the records of one partition, or an empty list if this batch has none. */
    public List<ConsumerRecord<K, V>> records(TopicPartition partition) {
        return records.stream()
                .filter(record -> record.partition() == partition.partition()
                        && record.topic().equals(partition.topic()))
                .toList();
    }
}
