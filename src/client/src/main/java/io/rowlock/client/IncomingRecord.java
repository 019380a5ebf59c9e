package io.rowlock.client;

import io.rowlock.protocol.record.TimestampType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A record as it was read. Its bytes are the application's. */
public final class IncomingRecord {

    private final TopicPartition partition;
    private final long offset;
    private final int leaderEpoch;
    private final long timestampMillis;
    private final TimestampType timestampType;
    private final byte @Nullable [] key;
    private final byte @Nullable [] value;
    private final List<RecordHeader> headers;

    public IncomingRecord(
            TopicPartition partition,
            long offset,
            int leaderEpoch,
            long timestampMillis,
            TimestampType timestampType,
            byte @Nullable [] key,
            byte @Nullable [] value,
            List<RecordHeader> headers) {
        this.partition = partition;
        this.offset = offset;
        this.leaderEpoch = leaderEpoch;
        this.timestampMillis = timestampMillis;
        this.timestampType = timestampType;
        this.key = key;
        this.value = value;
        this.headers = headers;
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

    public long offset() {
        return offset;
    }

    /** Of the leader that wrote the record; -1 if the log does not say. */
    public int leaderEpoch() {
        return leaderEpoch;
    }

    public long timestampMillis() {
        return timestampMillis;
    }

    /** Whose time the timestamp is. */
    public TimestampType timestampType() {
        return timestampType;
    }

    public byte @Nullable [] key() {
        return key;
    }

    /** Null for a tombstone. */
    public byte @Nullable [] value() {
        return value;
    }

    /** In the order in which they were sent; unmodifiable. */
    public List<RecordHeader> headers() {
        return headers;
    }

    /** The same record with another value and other headers, for whoever unwraps records. */
    public IncomingRecord with(byte @Nullable [] otherValue, List<RecordHeader> otherHeaders) {
        return new IncomingRecord(
                partition,
                offset,
                leaderEpoch,
                timestampMillis,
                timestampType,
                key,
                otherValue,
                List.copyOf(otherHeaders));
    }

    @Override
    public String toString() {
        return partition + "@" + offset;
    }
}
