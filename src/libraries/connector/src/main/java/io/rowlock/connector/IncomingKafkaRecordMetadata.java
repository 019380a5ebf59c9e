package io.rowlock.connector;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.connector.serde.RecordDecoder;
import io.rowlock.connector.support.HeaderText;
import io.rowlock.connector.transaction.PartitionLeases.Lease;
import io.rowlock.positions.Original;
import io.rowlock.protocol.record.TimestampType;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Metadata of an incoming message: the topic, partition, offset, key, timestamp and headers of its record. Immutable.
 */
public final class IncomingKafkaRecordMetadata<K extends @Nullable Object, T extends @Nullable Object> {

    private final IncomingRecord source;
    private final @Nullable Original original;
    private final String channel;
    private final RecordDecoder decoder;
    private final @Nullable Lease lease;
    private final @Nullable K key;
    private final @Nullable T value;

    IncomingKafkaRecordMetadata(
            IncomingRecord source,
            String channel,
            RecordDecoder decoder,
            @Nullable Lease lease,
            @Nullable K key,
            @Nullable T value) {
        this.source = source;
        this.original = Original.ofRedriven(source.topic(), name -> HeaderText.first(source, name));
        this.channel = channel;
        this.decoder = decoder;
        this.lease = lease;
        this.key = key;
        this.value = value;
    }

    /** A redriven dead letter has the topic, the partition and the offset of its original. */
    public String getTopic() {
        return original == null ? source.topic() : original.topic();
    }

    public int getPartition() {
        return original == null ? source.partition() : original.partition();
    }

    public long getOffset() {
        return original == null ? source.offset() : original.offset();
    }

    /** Returns the key as {@code key.deserializer} read it, regardless of later conversions of the message. */
    public @Nullable K getKey() {
        return key;
    }

    /**
     * Returns the key and the payload as the deserializers read them, regardless of later conversions of the message.
     */
    public Record<K, T> getRecord() {
        return Record.of(key, value);
    }

    public Instant getTimestamp() {
        return Instant.ofEpochMilli(source.timestampMillis());
    }

    /** Returns whether the producer or the broker set the timestamp. */
    public TimestampType getTimestampType() {
        return source.timestampType();
    }

    public Headers<RecordHeader> getHeaders() {
        return new Headers<>(source.headers());
    }

    /**
     * Returns the value of the last header with this name as UTF-8 text, or null if the header or its value is missing.
     */
    public @Nullable String getHeader(String name) {
        String text = null;
        for (RecordHeader header : getHeaders()) {
            if (header.name().equals(name)) {
                text = header.value() == null ? null : new String(header.value(), StandardCharsets.UTF_8);
            }
        }
        return text;
    }

    /** Returns how often a queue has delivered the record, including this time. Always 1 on other channels. */
    public int getDeliveryCount() {
        return source.deliveryCount();
    }

    public String getChannel() {
        return channel;
    }

    IncomingRecord source() {
        return source;
    }

    @Nullable
    Lease lease() {
        return lease;
    }

    RecordDecoder decoder() {
        return decoder;
    }
}
