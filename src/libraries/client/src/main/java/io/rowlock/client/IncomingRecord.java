package io.rowlock.client;

import io.rowlock.protocol.record.TimestampType;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A record that a consumer has read. The application owns its byte arrays. */
public final class IncomingRecord {

    private final TopicPartition partition;
    private final @Nullable UUID topicId;
    private final long offset;
    private final int leaderEpoch;
    private final long timestampMillis;
    private final TimestampType timestampType;
    private final byte @Nullable [] key;
    private final byte @Nullable [] value;
    private final List<RecordHeader> headers;
    private final int deliveryCount;

    IncomingRecord(
            TopicPartition partition,
            @Nullable UUID topicId,
            long offset,
            int leaderEpoch,
            long timestampMillis,
            TimestampType timestampType,
            byte @Nullable [] key,
            byte @Nullable [] value,
            List<RecordHeader> headers,
            int deliveryCount) {
        this.partition = partition;
        this.topicId = topicId;
        this.offset = offset;
        this.leaderEpoch = leaderEpoch;
        this.timestampMillis = timestampMillis;
        this.timestampType = timestampType;
        this.key = key;
        this.value = value;
        this.headers = headers;
        this.deliveryCount = deliveryCount;
    }

    /** Returns a record that was stored outside its topic, as in an inbox. It has a creation time, and no topic id or leader epoch. */
    public static IncomingRecord of(
            TopicPartition partition,
            long offset,
            long timestampMillis,
            byte @Nullable [] key,
            byte @Nullable [] value,
            List<RecordHeader> headers,
            int deliveryCount) {
        return new IncomingRecord(
                partition,
                null,
                offset,
                -1,
                timestampMillis,
                TimestampType.CREATE_TIME,
                key,
                value,
                List.copyOf(headers),
                deliveryCount);
    }

    public String topic() {
        return partition.topic();
    }

    public int partition() {
        return partition.partition();
    }

    public TopicPartition topicPartition() {
        return partition;
    }

    /** Returns the id of the topic, which changes if the topic is re-created, or null if the broker reports none. */
    public @Nullable UUID topicId() {
        return topicId;
    }

    public long offset() {
        return offset;
    }

    /** Returns the epoch of the leader that wrote the record, or -1 if it is unknown. */
    public int leaderEpoch() {
        return leaderEpoch;
    }

    public long timestampMillis() {
        return timestampMillis;
    }

    /** Returns whether the producer or the broker set the timestamp. */
    public TimestampType timestampType() {
        return timestampType;
    }

    public byte @Nullable [] key() {
        return key;
    }

    /** Returns the value, or null for a tombstone. */
    public byte @Nullable [] value() {
        return value;
    }

    /** Returns the headers in the order in which they were sent. The list is unmodifiable. */
    public List<RecordHeader> headers() {
        return headers;
    }

    /** Returns how often a share group has acquired the record, including this time. For an inbox, it is the number of the attempt, and otherwise 1. */
    public int deliveryCount() {
        return deliveryCount;
    }

    /** Returns the approximate size of the key, the value and the headers. */
    public long sizeInBytes() {
        long bytes = length(key) + length(value);
        for (RecordHeader header : headers) {
            bytes += header.name().length() + length(header.value());
        }
        return bytes;
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /** Returns a copy with another value and other headers, for example after unwrapping an envelope. */
    public IncomingRecord with(byte @Nullable [] otherValue, List<RecordHeader> otherHeaders) {
        return new IncomingRecord(
                partition,
                topicId,
                offset,
                leaderEpoch,
                timestampMillis,
                timestampType,
                key,
                otherValue,
                List.copyOf(otherHeaders),
                deliveryCount);
    }

    @Override
    public String toString() {
        return partition + "@" + offset;
    }
}
