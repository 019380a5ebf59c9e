package io.rowlock.connector;

import io.rowlock.client.RecordHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A payload that specifies its whole record. It overrides the message's metadata and the channel's attributes, except
 * that the metadata's headers are appended. The names follow Kafka's class. Immutable if the key and the value are.
 *
 * @param partition the partition number, or null to partition by key
 * @param timestamp milliseconds since the epoch, or null for the time of sending
 * @param key null for a record without a key
 * @param value null for a tombstone
 */
public record ProducerRecord<K extends @Nullable Object, V extends @Nullable Object>(
        String topic,
        @Nullable Integer partition,
        @Nullable Long timestamp,
        @Nullable K key,
        @Nullable V value,
        List<RecordHeader> headers) {

    public ProducerRecord {
        headers = List.copyOf(headers);
    }

    /** Creates a record that is partitioned by its key. */
    public ProducerRecord(String topic, @Nullable K key, @Nullable V value) {
        this(topic, null, null, key, value, List.of());
    }

    /** Creates a record without a key. */
    public ProducerRecord(String topic, @Nullable V value) {
        this(topic, null, value);
    }

    /** Creates a record for a partition. */
    public ProducerRecord(String topic, @Nullable Integer partition, @Nullable K key, @Nullable V value) {
        this(topic, partition, null, key, value, List.of());
    }
}
