package io.rowlock.connector.outgoing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.connector.IncomingKafkaRecordMetadata;
import io.rowlock.connector.OutgoingKafkaRecordMetadata;
import io.rowlock.connector.ProducerRecord;
import io.rowlock.connector.Record;
import io.rowlock.connector.SerializationFailureHandler;
import io.rowlock.connector.attribute.ConnectorAttributesOutgoingConfiguration;
import io.rowlock.connector.cloudevents.BinaryCloudEvents;
import io.rowlock.connector.cloudevents.StructuredCloudEvents;
import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.compat.SmallRyeMetadata;
import io.rowlock.connector.compat.UpstreamRecord;
import io.rowlock.connector.config.ApplicationBeans;
import io.rowlock.connector.config.DeclaredTypes;
import io.rowlock.connector.config.ResultShapes;
import io.rowlock.connector.config.TopicSelection;
import io.rowlock.connector.reply.ReplyConsumer;
import io.rowlock.connector.serde.ChannelJson;
import io.rowlock.connector.serde.Encoder;
import io.rowlock.connector.serde.SerdeWorker;
import io.rowlock.connector.support.ApiAccess;
import io.rowlock.connector.support.Results;
import io.smallrye.reactive.messaging.ce.OutgoingCloudEventMetadata;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Builds the record for an outgoing message. For each field, the first of these sources wins: the message's metadata,
 * the payload, the upstream record if the channel propagates it, and the channel's attributes. A {@link ProducerRecord}
 * payload overrides all of them, and only the metadata's headers are appended to it.
 */
final class RecordEncoder {

    private final String topic;

    private final int partition;
    private final boolean splits;
    private final KeyPropagation propagation;
    private final Set<String> propagatedHeaders;
    private final BinaryCloudEvents events;
    private final SerdeWorker worker;
    private final Encoder keys;
    private final Encoder values;
    private final @Nullable CustomPartitioning partitioning;

    /** Creates the encoder of an outbox, which has no connection to a broker. */
    RecordEncoder(
            ConnectorAttributesOutgoingConfiguration config,
            Map<String, String> attributes,
            ApplicationBeans beans,
            SerdeWorker worker) {
        this(config, attributes, beans, worker, null);
        if (config.getPartitionerClass().filter(name -> !name.isBlank()).isPresent()) {
            throw new IllegalArgumentException(
                    "Channel " + config.getChannel()
                            + ": outbox=true cannot use partitioner.class. Remove it, and set the partition in each message's metadata");
        }
    }

    RecordEncoder(
            ConnectorAttributesOutgoingConfiguration config,
            Map<String, String> attributes,
            ApplicationBeans beans,
            SerdeWorker worker,
            @Nullable CustomPartitioning partitioning) {
        this.partitioning = partitioning;
        this.worker = worker;
        topic = TopicSelection.target(config);

        partition = config.getPartition();
        propagation = new KeyPropagation(config, attributes);
        propagatedHeaders = Arrays.stream(config.getPropagateHeaders().split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
        events = new BinaryCloudEvents(config);
        splits = new ResultShapes(config.getChannel(), attributes, beans.signatures()).splits();
        DeclaredTypes declared = DeclaredTypes.outgoing(beans.signatures(), config.getChannel(), splits);
        keys = encoder(config.getKeySerializer().orElse(null), true, declared.keys(), attributes, beans);
        values = encoder(config.getValueSerializer().orElse(null), false, declared.values(), attributes, beans);
    }

    /** Whether the caller must pass the elements of a collection or an {@code Optional}, with {@link Results}. */
    boolean splits() {
        return splits;
    }

    private Encoder encoder(
            @Nullable String className,
            boolean isKey,
            List<Type> declared,
            Map<String, String> attributes,
            ApplicationBeans beans) {
        Encoder encoder = className != null && className.strip().equals(Encoder.OBJECT_MAPPER)
                ? Encoder.json(
                        beans.json(Map.of(ChannelJson.ATTRIBUTE, ChannelJson.JACKSON))
                                .writing(declared, isKey),
                        attributes)
                : Encoder.of(
                        className,
                        isKey,
                        attributes,
                        worker,
                        beans.json(attributes).writing(declared, isKey));
        SerializationFailureHandler<Object> handler = beans.serializationFailures(
                attributes.get((isKey ? "key" : "value") + "-serialization-failure-handler"));
        return handler == null
                ? encoder
                : (topic, headers, value) -> {
                    try {
                        return encoder.encode(topic, headers, value);
                    } catch (RuntimeException e) {
                        if (value == null) {
                            // A handler is never called with null.
                            throw e;
                        }
                        return handler.handle(topic, isKey, value, e);
                    }
                };
    }

    /**
     * Called by one thread at a time.
     *
     * @throws RuntimeException of any kind if key or payload cannot be written
     */
    OutgoingRecord encode(Message<?> message) {
        worker.checkOpen();
        Object payload = ForeignTypes.payload(message);
        OutgoingKafkaRecordMetadata<?> overrides = ForeignTypes.outgoing(message.getMetadata());
        return payload instanceof ProducerRecord<?, ?> whole
                ? encode(whole, overrides)
                : encodePayload(message, payload, overrides);
    }

    /** The topic of the records that name none. */
    String topic() {
        return topic;
    }

    /** Called by the same thread as {@link #encode}. */
    byte @Nullable [] encodeKey(Object key) {
        worker.checkOpen();
        return keys.encode(topic, new ArrayList<>(), key);
    }

    private OutgoingRecord encode(ProducerRecord<?, ?> whole, @Nullable OutgoingKafkaRecordMetadata<?> overrides) {
        List<RecordHeader> headers = new ArrayList<>(whole.headers());
        if (overrides != null) {
            // These include the reply headers of a request.
            headers.addAll(overrides.getHeaders());
        }
        byte[] keyBytes = keys.encode(whole.topic(), headers, whole.key());
        byte[] value = values.encode(whole.topic(), headers, whole.value());
        OutgoingRecord record =
                new OutgoingRecord(whole.topic(), whole.partition(), whole.timestamp(), keyBytes, value, headers);
        return partitioning == null ? record : partitioning.apply(record, whole.key(), whole.value());
    }

    private OutgoingRecord encodePayload(
            Message<?> message, @Nullable Object payload, @Nullable OutgoingKafkaRecordMetadata<?> overrides) {
        UpstreamRecord source = upstreamOf(message);
        OutgoingCloudEventMetadata<?> event =
                message.getMetadata(OutgoingCloudEventMetadata.class).orElse(null);
        String target = overrides != null && overrides.getTopic() != null ? overrides.getTopic() : topic;
        int targetPartition = overrides != null && overrides.getPartition() >= 0 ? overrides.getPartition() : partition;
        Instant time = overrides == null ? null : overrides.getTimestamp();
        List<RecordHeader> headers = headers(overrides, source);
        UpstreamRecord request = requestOf(overrides, source);
        if (request != null) {
            target = String.valueOf(ReplyConsumer.topic(request.headers()));
            targetPartition = ReplyConsumer.partition(request.headers());
            request.headers().stream()
                    .filter(header -> header.name().equals(ReplyConsumer.CORRELATION_ID))
                    .forEach(headers::add);
        }
        List<RecordHeader> eventHeaders = events.headers(event, time);
        boolean isStructured = events.isStructured() && !eventHeaders.isEmpty();
        if (!isStructured) {
            headers.addAll(eventHeaders);
        }
        // As in Kafka's producer, the key comes first, and both serializers see and may change the headers.
        Object recordKey = ownKey(overrides, payload, event);
        boolean isDerived = recordKey == null && !(payload instanceof Record<?, ?>);
        if (isDerived) {
            recordKey = propagation.keyFor(source, consumedBy(message));
        }
        byte[] keyBytes;
        try {
            keyBytes =
                    recordKey instanceof IncomingRecord unread ? unread.key() : keys.encode(target, headers, recordKey);
        } catch (RuntimeException e) {
            boolean isOtherType = e instanceof ClassCastException || e.getCause() instanceof ClassCastException;
            throw isOtherType && isDerived && source != null ? propagation.unwritable(e.toString(), e) : e;
        }
        Object recordValue = payload instanceof Record<?, ?> pair ? pair.value() : payload;
        byte[] value = values.encode(target, headers, recordValue);
        if (isStructured) {
            value = StructuredCloudEvents.write(eventHeaders, value);
            headers.add(StructuredCloudEvents.header());
        }
        OutgoingRecord record = new OutgoingRecord(
                target,
                targetPartition < 0 ? null : targetPartition,
                time == null ? null : time.toEpochMilli(),
                keyBytes,
                value,
                headers);
        if (partitioning == null) {
            return record;
        }
        if (recordKey instanceof IncomingRecord && source != null) {
            // Without a deserializer, the upstream key is text, as in the message's metadata.
            recordKey = source.key() instanceof IncomingRecord ? text(keyBytes) : source.key();
        }
        return partitioning.apply(record, recordKey, recordValue);
    }

    private static @Nullable String text(byte @Nullable [] bytes) {
        return bytes == null ? null : new String(bytes, UTF_8);
    }

    /**
     * Returns the upstream record if it is a request and the message sets no destination of its own, otherwise null.
     */
    private static @Nullable UpstreamRecord requestOf(
            @Nullable OutgoingKafkaRecordMetadata<?> overrides, @Nullable UpstreamRecord source) {
        if (source == null || ReplyConsumer.topic(source.headers()) == null) {
            return null;
        }
        boolean isElsewhere = overrides != null
                && (overrides.getTopic() != null
                        || overrides.getHeaders().stream()
                                .anyMatch(header -> header.name().equals(ReplyConsumer.CORRELATION_ID)));
        return isElsewhere ? null : source;
    }

    private static @Nullable Object ownKey(
            @Nullable OutgoingKafkaRecordMetadata<?> overrides,
            @Nullable Object payload,
            @Nullable OutgoingCloudEventMetadata<?> event) {
        if (overrides != null && overrides.getKey() != null) {
            return overrides.getKey();
        }
        if (payload instanceof Record<?, ?> pair) {
            return pair.key();
        }
        return event == null ? null : event.getExtension(BinaryCloudEvents.KEY).orElse(null);
    }

    private List<RecordHeader> headers(
            @Nullable OutgoingKafkaRecordMetadata<?> overrides, @Nullable UpstreamRecord source) {
        List<RecordHeader> headers = new ArrayList<>();
        if (source != null && !propagatedHeaders.isEmpty()) {
            source.headers().stream()
                    .filter(header -> propagatedHeaders.contains(header.name()))
                    .forEach(headers::add);
        }
        if (overrides != null) {
            headers.addAll(overrides.getHeaders());
        }
        return headers;
    }

    /** Returns null unless this connector has read the record from which a message derives. */
    private static @Nullable IncomingRecord consumedBy(Message<?> message) {
        IncomingKafkaRecordMetadata<?, ?> source =
                message.getMetadata(IncomingKafkaRecordMetadata.class).orElse(null);
        return source == null ? null : ApiAccess.get().recordOf(source);
    }

    /** Returns null for a message that derives from no record. */
    private static @Nullable UpstreamRecord upstreamOf(Message<?> message) {
        IncomingKafkaRecordMetadata<?, ?> source =
                message.getMetadata(IncomingKafkaRecordMetadata.class).orElse(null);
        if (source == null) {
            return ForeignTypes.HAS_SMALLRYE_METADATA ? SmallRyeMetadata.upstream(message) : null;
        }
        return new UpstreamRecord(
                ApiAccess.get().decoderOf(source).defersKeys() ? ApiAccess.get().recordOf(source) : source.getKey(),
                source.getHeaders());
    }
}
