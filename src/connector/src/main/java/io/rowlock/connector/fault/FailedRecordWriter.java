package io.rowlock.connector.fault;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.Producer;
import io.rowlock.client.ProducerConfig;
import io.rowlock.client.RecordHeader;
import io.rowlock.client.RowlockClient;
import io.rowlock.connector.OutgoingKafkaRecordMetadata;
import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.serde.DefaultSerde;
import io.rowlock.connector.support.AuxiliaryTopics;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * Writes records that were not processed to other topics, byte for byte and with all their headers, and says in further headers why and
 * where they come from. Thread-safe.
 */
public final class FailedRecordWriter {

    private static final System.Logger LOG = System.getLogger(FailedRecordWriter.class.getName());

    private static final int RECORD_BYTES_MAX = 100 << 20;
    /** Of what an exception says: some carry all that was sent. */
    private static final int TEXT_MAX = 1_000;

    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(10);

    private final Producer producer;
    private final AuxiliaryTopics topics;

    FailedRecordWriter(RowlockClient client) {
        // How large a record may be is for the topic to say: it was not too large for the one that it comes from.
        this.producer = client.producer(
                ProducerConfig.defaults().withBufferBytes(RECORD_BYTES_MAX).withRecordBytesMax(RECORD_BYTES_MAX));
        this.topics = new AuxiliaryTopics(client.admin());
    }

    AuxiliaryTopics topics() {
        return topics;
    }

    /**
     * The headers of a record, and those that say what happened to it.
     *
     * @param prefix of their names; what a record has of these from before is replaced
     */
    static List<RecordHeader> failureHeaders(IncomingRecord record, String prefix, Throwable reason) {
        List<RecordHeader> headers = new ArrayList<>(record.headers());
        Throwable cause = reason.getCause();
        replaceHeader(
                headers, prefix + "exception-class-name", reason.getClass().getName());
        replaceHeader(headers, prefix + "reason", text(reason));
        replaceHeader(
                headers,
                prefix + "cause-class-name",
                cause == null ? null : cause.getClass().getName());
        replaceHeader(headers, prefix + "cause", cause == null ? null : text(cause));
        replaceHeader(headers, prefix + "topic", record.topic());
        replaceHeader(headers, prefix + "partition", Integer.toString(record.partition()));
        replaceHeader(headers, prefix + "offset", Long.toString(record.offset()));
        return headers;
    }

    static void replaceHeader(List<RecordHeader> headers, String name, @Nullable String value) {
        headers.removeIf(header -> header.name().equals(name));
        if (value != null) {
            headers.add(new RecordHeader(name, value.getBytes(UTF_8)));
        }
    }

    /** What a header says; null if there is none. */
    public static @Nullable String text(IncomingRecord record, String name) {
        return text(record.headers(), name);
    }

    public static @Nullable String text(List<RecordHeader> headers, String name) {
        for (RecordHeader header : headers) {
            byte[] value = header.value();
            if (value != null && header.name().equals(name)) {
                return new String(value, UTF_8);
            }
        }
        return null;
    }

    private static String text(Throwable failure) {
        String message = failure.getMessage();
        String text = message == null ? failure.toString() : message;
        return text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX) + "...";
    }

    /**
     * Completes when the record is kept there.
     *
     * @param metadata what the application said with the nack: {@link OutgoingKafkaRecordMetadata} goes before all else
     */
    Uni<Void> write(IncomingRecord record, String topic, List<RecordHeader> headers, Metadata metadata) {
        OutgoingKafkaRecordMetadata<?> wanted = ForeignTypes.outgoing(metadata);
        String target = wanted == null || wanted.getTopic() == null ? topic : wanted.getTopic();
        LOG.log(System.Logger.Level.WARNING, "{0} was not processed, and goes to {1}", record, target);
        return topics.ensureExists(target, record.topic())
                .chain(partitions -> producer.send(copy(
                        record, target, record.partition() < partitions ? record.partition() : -1, headers, wanted)))
                .replaceWithVoid();
    }

    private static OutgoingRecord copy(
            IncomingRecord record,
            String topic,
            int partition,
            List<RecordHeader> headers,
            @Nullable OutgoingKafkaRecordMetadata<?> wanted) {
        List<RecordHeader> all = new ArrayList<>(headers);
        Object key = null;
        Instant time = null;
        int place = partition;
        if (wanted != null) {
            all.addAll(wanted.getHeaders());
            key = wanted.getKey();
            time = wanted.getTimestamp();
            place = wanted.getPartition() < 0 ? partition : wanted.getPartition();
        }
        return new OutgoingRecord(
                topic,
                place < 0 ? null : place,
                time == null ? null : time.toEpochMilli(),
                key == null ? record.key() : DefaultSerde.write(key),
                record.value(),
                all);
    }

    Uni<Void> close() {
        return producer.close(CLOSE_LIMIT);
    }
}
