package io.rowlock.connector;

import io.rowlock.client.RecordHeader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Metadata that sets the topic, key, partition, timestamp or headers of an outgoing message's record. It overrides the
 * channel's attributes. Immutable.
 */
public final class OutgoingKafkaRecordMetadata<K extends @Nullable Object> {

    private final @Nullable String topic;
    private final @Nullable K key;
    private final int partition;
    private final @Nullable Instant timestamp;
    private final List<RecordHeader> headers;

    private OutgoingKafkaRecordMetadata(Builder<K> from) {
        topic = from.topic;
        key = from.key;
        partition = from.partition;
        timestamp = from.timestamp;
        headers = List.copyOf(from.headers);
    }

    public static <K extends @Nullable Object> Builder<K> builder() {
        return new Builder<>();
    }

    /** Returns a builder with all values of {@code other}. */
    public static <K extends @Nullable Object> Builder<K> from(OutgoingKafkaRecordMetadata<K> other) {
        Builder<K> builder = new Builder<>();
        builder.topic = other.topic;
        builder.key = other.key;
        builder.partition = other.partition;
        builder.timestamp = other.timestamp;
        return builder.withHeaders(other.headers);
    }

    /** Returns the topic, or null to use the channel's topic. */
    public @Nullable String getTopic() {
        return topic;
    }

    /** Returns the key, or null to use the key of a {@link Record} payload or else the channel's key. */
    public @Nullable K getKey() {
        return key;
    }

    /** Returns the partition, or -1 to use the channel's partition or else to partition by key. */
    public int getPartition() {
        return partition;
    }

    /** Returns the timestamp, or null to use the time of sending. */
    public @Nullable Instant getTimestamp() {
        return timestamp;
    }

    public List<RecordHeader> getHeaders() {
        return headers;
    }

    /** Builds an {@link OutgoingKafkaRecordMetadata}. Not thread-safe. */
    public static final class Builder<K extends @Nullable Object> {

        private @Nullable String topic;
        private @Nullable K key;
        private int partition = -1;
        private @Nullable Instant timestamp;
        private final List<RecordHeader> headers = new ArrayList<>();

        private Builder() {}

        public Builder<K> withTopic(String name) {
            topic = name;
            return this;
        }

        public Builder<K> withKey(K recordKey) {
            key = recordKey;
            return this;
        }

        public Builder<K> withPartition(int number) {
            partition = number;
            return this;
        }

        /** Sets the timestamp, which is stored with millisecond precision. */
        public Builder<K> withTimestamp(Instant time) {
            timestamp = time;
            return this;
        }

        /** Replaces all headers that were set before. */
        public Builder<K> withHeaders(List<RecordHeader> all) {
            headers.clear();
            headers.addAll(all);
            return this;
        }

        public Builder<K> addHeaders(RecordHeader... further) {
            headers.addAll(Arrays.asList(further));
            return this;
        }

        public OutgoingKafkaRecordMetadata<K> build() {
            return new OutgoingKafkaRecordMetadata<>(this);
        }
    }
}
