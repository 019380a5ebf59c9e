package io.rowlock.connector;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.connector.serde.RecordDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where a message comes from. Immutable. */
public final class IncomingKafkaRecordMetadata<K, T> {

    private final IncomingRecord source;
    private final String channel;
    private final RecordDecoder decoder;
    private final @Nullable K key;
    private final @Nullable T value;

    public IncomingKafkaRecordMetadata(
            IncomingRecord source, String channel, RecordDecoder decoder, @Nullable K key, @Nullable T value) {
        this.source = source;
        this.channel = channel;
        this.decoder = decoder;
        this.key = key;
        this.value = value;
    }

    public String getTopic() {
        return source.topic();
    }

    public int getPartition() {
        return source.partition();
    }

    public long getOffset() {
        return source.offset();
    }

    /** As {@code key.deserializer} has it, whatever the message was converted to. */
    public @Nullable K getKey() {
        return key;
    }

    /** Key and payload as the deserializers have them, whatever the message was converted to. */
    public Record<K, T> getRecord() {
        return Record.of(key, value);
    }

    public Instant getTimestamp() {
        return Instant.ofEpochMilli(source.timestampMillis());
    }

    public List<RecordHeader> getHeaders() {
        return source.headers();
    }

    /** The content of the last header of this name as text (UTF-8); null if there is none, or none in it. */
    public @Nullable String getHeader(String name) {
        String text = null;
        for (RecordHeader header : getHeaders()) {
            if (header.name().equals(name)) {
                text = header.value() == null ? null : new String(header.value(), StandardCharsets.UTF_8);
            }
        }
        return text;
    }

    public String getChannel() {
        return channel;
    }

    /** As it is kept. */
    public IncomingRecord source() {
        return source;
    }

    public RecordDecoder decoder() {
        return decoder;
    }
}
