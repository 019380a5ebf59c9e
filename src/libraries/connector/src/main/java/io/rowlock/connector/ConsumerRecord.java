package io.rowlock.connector;

import io.rowlock.client.RecordHeader;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A consumed record with its deserialized key and value. A method of an incoming channel can take it as its parameter,
 * or take {@link ConsumerRecords} with {@code batch=true}. The names follow Kafka's class. Immutable if the key and the
 * value are.
 *
 * @param partition the partition number, starting at 0
 * @param timestamp milliseconds since the epoch
 * @param key null if the record has no key
 * @param value null for a tombstone
 * @param headers in the order in which they were sent
 */
public record ConsumerRecord<K extends @Nullable Object, V extends @Nullable Object>(
        String topic,
        int partition,
        long offset,
        long timestamp,
        @Nullable K key,
        @Nullable V value,
        Headers<RecordHeader> headers) {

    public ConsumerRecord {
        Objects.requireNonNull(headers, "headers");
    }

    public ConsumerRecord(
            String topic,
            int partition,
            long offset,
            long timestamp,
            @Nullable K key,
            @Nullable V value,
            List<RecordHeader> headers) {
        this(topic, partition, offset, timestamp, key, value, new Headers<>(headers));
    }
}
