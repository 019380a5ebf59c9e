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
import io.rowlock.connector.sql.ExactlyOnce;
import io.rowlock.connector.support.AuxiliaryTopics;
import io.rowlock.positions.SqlFailures;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * Writes failed records to dead-letter and retry topics. It keeps their bytes and headers, and adds headers with the
 * reason and the origin. Thread-safe.
 */
final class FailedRecordWriter {

    private static final System.Logger LOG = System.getLogger(FailedRecordWriter.class.getName());

    private static final int RECORD_BYTES_MAX = 100 << 20;
    /** The maximum length of an exception message in a header. Some messages contain the whole payload. */
    private static final int TEXT_MAX = 1_000;

    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(10);

    private final @Nullable Producer producer;
    private final BiFunction<IncomingRecord, OutgoingRecord, Uni<Void>> sink;
    private final AuxiliaryTopics topics;

    private final @Nullable String group;

    /**
     * @param group null for a channel without a group
     * @param exactlyOnce if it is not null, the records go through the outbox
     */
    FailedRecordWriter(RowlockClient client, @Nullable String group, @Nullable ExactlyOnce exactlyOnce) {
        this.group = group;
        if (exactlyOnce == null) {
            // Leave the size limit to the target topic, because the source topic already accepted the record.
            Producer own = client.producer(
                    ProducerConfig.defaults().withBufferBytes(RECORD_BYTES_MAX).withRecordBytesMax(RECORD_BYTES_MAX));
            this.producer = own;
            this.sink = (failed, copy) -> own.send(copy).replaceWithVoid();
        } else {
            this.producer = null;
            this.sink = exactlyOnce::writeWithPosition;
        }
        this.topics = new AuxiliaryTopics(client.admin());
    }

    AuxiliaryTopics topics() {
        return topics;
    }

    /**
     * Returns the record's headers, followed by headers that describe the failure.
     *
     * @param prefix the prefix of the added header names. Existing headers with these names are replaced
     */
    List<RecordHeader> failureHeaders(IncomingRecord record, String prefix, Throwable reason) {
        List<RecordHeader> headers = new ArrayList<>(record.headers());
        Throwable cause = SqlFailures.causeOf(reason);
        replaceHeader(
                headers, prefix + "exception-class-name", reason.getClass().getName());
        replaceHeader(headers, prefix + "reason", text(reason));
        replaceHeader(
                headers,
                prefix + "cause-class-name",
                cause == null ? null : cause.getClass().getName());
        replaceHeader(headers, prefix + "cause", cause == null ? null : text(cause));
        replaceHeader(headers, prefix + "group", group);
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

    private static String text(Throwable failure) {
        String message = failure.getMessage();
        String text = message == null ? failure.toString() : message;
        return text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX) + "...";
    }

    /**
     * Writes the record, and completes when the broker has acknowledged it, or when it is ready for the outbox.
     *
     * @param metadata the nack's metadata. An {@link OutgoingKafkaRecordMetadata} in it overrides the defaults
     */
    Uni<Void> write(IncomingRecord record, String topic, List<RecordHeader> headers, Metadata metadata) {
        return write(record, topic, headers, metadata, topics::ensureExists);
    }

    /** Like {@link #write}, for a record that is given up. */
    Uni<Void> writeDeadLetter(IncomingRecord record, String topic, Throwable reason, Metadata metadata) {
        return write(
                record,
                topic,
                failureHeaders(record, "dead-letter-", reason),
                metadata,
                topics::ensureExistsForDeadLetters);
    }

    private Uni<Void> write(
            IncomingRecord record,
            String topic,
            List<RecordHeader> headers,
            Metadata metadata,
            BiFunction<String, String, Uni<Integer>> creation) {
        OutgoingKafkaRecordMetadata<?> overrides = ForeignTypes.outgoing(metadata);
        String target = overrides == null || overrides.getTopic() == null ? topic : overrides.getTopic();
        LOG.log(System.Logger.Level.WARNING, "Processing of {0} failed; writing it to topic {1}", record, target);
        return creation.apply(target, record.topic())
                .chain(partitions -> sink.apply(
                        record,
                        copy(
                                record,
                                target,
                                record.partition() < partitions ? record.partition() : -1,
                                headers,
                                overrides)));
    }

    private static OutgoingRecord copy(
            IncomingRecord record,
            String topic,
            int partition,
            List<RecordHeader> headers,
            @Nullable OutgoingKafkaRecordMetadata<?> overrides) {
        List<RecordHeader> all = new ArrayList<>(headers);
        Object key = null;
        Instant time = null;
        int targetPartition = partition;
        if (overrides != null) {
            all.addAll(overrides.getHeaders());
            key = overrides.getKey();
            time = overrides.getTimestamp();
            targetPartition = overrides.getPartition() < 0 ? partition : overrides.getPartition();
        }
        return new OutgoingRecord(
                topic,
                targetPartition < 0 ? null : targetPartition,
                time == null ? null : time.toEpochMilli(),
                key == null ? record.key() : DefaultSerde.write(key),
                record.value(),
                all);
    }

    Uni<Void> close() {
        return producer == null ? Uni.createFrom().voidItem() : producer.close(CLOSE_LIMIT);
    }
}
