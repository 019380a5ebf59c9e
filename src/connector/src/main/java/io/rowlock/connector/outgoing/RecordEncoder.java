package io.rowlock.connector.outgoing;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.connector.OutgoingKafkaRecordMetadata;
import io.rowlock.connector.ProducerRecord;
import io.rowlock.connector.Record;
import io.rowlock.connector.RowlockOutgoingConfiguration;
import io.rowlock.connector.SerializationFailureHandler;
import io.rowlock.connector.cloudevents.BinaryCloudEvents;
import io.rowlock.connector.cloudevents.StructuredCloudEvents;
import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.config.ApplicationBeans;
import io.rowlock.connector.reply.ReplyConsumer;
import io.rowlock.connector.serde.Encoder;
import io.rowlock.connector.serde.SerdeWorker;
import io.smallrye.reactive.messaging.ce.OutgoingCloudEventMetadata;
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
 * Makes the record of a message. What the message says of it goes first, then the payload, then the record that the message comes from,
 * as far as the channel is to propagate it, and last the channel's attributes. A {@link ProducerRecord} says all by itself, and gets but the
 * message's headers behind its own.
 */
final class RecordEncoder {

    private final String topic;
    private final @Nullable String key;
    private final int partition;
    private final boolean propagatesKey;
    private final Set<String> propagatedHeaders;
    private final BinaryCloudEvents events;
    private final SerdeWorker worker;
    private final Encoder keys;
    private final Encoder values;

    RecordEncoder(
            RowlockOutgoingConfiguration config,
            Map<String, String> attributes,
            ApplicationBeans beans,
            SerdeWorker worker) {
        this.worker = worker;
        topic = config.getTopic().orElseGet(config::getChannel);
        key = config.getKey().orElse(null);
        partition = config.getPartition();
        propagatesKey = config.getPropagateRecordKey();
        propagatedHeaders = Arrays.stream(config.getPropagateHeaders().split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
        events = new BinaryCloudEvents(config);
        keys = encoder(config.getKeySerializer().orElse(null), true, attributes, beans);
        values = encoder(config.getValueSerializer().orElse(null), false, attributes, beans);
    }

    private Encoder encoder(
            @Nullable String className, boolean isKey, Map<String, String> attributes, ApplicationBeans beans) {
        Encoder encoder = className != null && className.strip().equals(Encoder.OBJECT_MAPPER)
                ? Encoder.objectMapper(beans.json(), attributes)
                : Encoder.of(className, isKey, attributes, worker);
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
     * Called by the channel's {@link SerdeWorker}.
     *
     * @throws RuntimeException of any kind if key or payload cannot be written
     */
    OutgoingRecord encode(Message<?> message) {
        worker.checkOpen();
        Object payload = ForeignTypes.payload(message);
        OutgoingKafkaRecordMetadata<?> wanted = ForeignTypes.outgoing(message.getMetadata());
        return payload instanceof ProducerRecord<?, ?> whole
                ? encode(whole, wanted)
                : encodePayload(message, payload, wanted);
    }

    private OutgoingRecord encode(ProducerRecord<?, ?> whole, @Nullable OutgoingKafkaRecordMetadata<?> wanted) {
        List<RecordHeader> headers = new ArrayList<>(whole.headers());
        if (wanted != null) {
            // Among them are those by which a request is answered.
            headers.addAll(wanted.getHeaders());
        }
        byte[] keyBytes = keys.encode(whole.topic(), headers, whole.key());
        byte[] value = values.encode(whole.topic(), headers, whole.value());
        return new OutgoingRecord(whole.topic(), whole.partition(), whole.timestamp(), keyBytes, value, headers);
    }

    private OutgoingRecord encodePayload(
            Message<?> message, @Nullable Object payload, @Nullable OutgoingKafkaRecordMetadata<?> wanted) {
        UpstreamRecord source = UpstreamRecord.of(message);
        OutgoingCloudEventMetadata<?> event =
                message.getMetadata(OutgoingCloudEventMetadata.class).orElse(null);
        String target = wanted != null && wanted.getTopic() != null ? wanted.getTopic() : topic;
        int place = wanted != null && wanted.getPartition() >= 0 ? wanted.getPartition() : partition;
        Instant time = wanted == null ? null : wanted.getTimestamp();
        List<RecordHeader> headers = headers(wanted, source);
        UpstreamRecord question = requestOf(wanted, source);
        if (question != null) {
            target = String.valueOf(ReplyConsumer.topic(question.headers()));
            place = ReplyConsumer.partition(question.headers());
            question.headers().stream()
                    .filter(header -> header.name().equals(ReplyConsumer.CORRELATION_ID))
                    .forEach(headers::add);
        }
        List<RecordHeader> eventHeaders = events.headers(event, time);
        boolean isStructured = events.isStructured() && !eventHeaders.isEmpty();
        if (!isStructured) {
            headers.addAll(eventHeaders);
        }
        // As in Kafka's producer, the key comes first, and both serializers see and may change the headers.
        Object recordKey = key(wanted, payload, event, source);
        byte[] keyBytes =
                recordKey instanceof IncomingRecord unread ? unread.key() : keys.encode(target, headers, recordKey);
        byte[] value = values.encode(target, headers, payload instanceof Record<?, ?> pair ? pair.value() : payload);
        if (isStructured) {
            value = StructuredCloudEvents.write(eventHeaders, value);
            headers.add(StructuredCloudEvents.header());
        }
        return new OutgoingRecord(
                target, place < 0 ? null : place, time == null ? null : time.toEpochMilli(), keyBytes, value, headers);
    }

    /** What the message answers, if that says where answers go and the message does not; null for what is no answer. */
    private static @Nullable UpstreamRecord requestOf(
            @Nullable OutgoingKafkaRecordMetadata<?> wanted, @Nullable UpstreamRecord source) {
        if (source == null || ReplyConsumer.topic(source.headers()) == null) {
            return null;
        }
        boolean isElsewhere = wanted != null
                && (wanted.getTopic() != null
                        || wanted.getHeaders().stream()
                                .anyMatch(header -> header.name().equals(ReplyConsumer.CORRELATION_ID)));
        return isElsewhere ? null : source;
    }

    private @Nullable Object key(
            @Nullable OutgoingKafkaRecordMetadata<?> wanted,
            @Nullable Object payload,
            @Nullable OutgoingCloudEventMetadata<?> event,
            @Nullable UpstreamRecord source) {
        if (wanted != null && wanted.getKey() != null) {
            return wanted.getKey();
        }
        if (payload instanceof Record<?, ?> pair) {
            return pair.key();
        }
        if (event != null && event.getExtension(BinaryCloudEvents.KEY).isPresent()) {
            return event.getExtension(BinaryCloudEvents.KEY).get();
        }
        return propagatesKey && source != null ? source.key() : key;
    }

    private List<RecordHeader> headers(
            @Nullable OutgoingKafkaRecordMetadata<?> wanted, @Nullable UpstreamRecord source) {
        List<RecordHeader> headers = new ArrayList<>();
        if (source != null && !propagatedHeaders.isEmpty()) {
            source.headers().stream()
                    .filter(header -> propagatedHeaders.contains(header.name()))
                    .forEach(headers::add);
        }
        if (wanted != null) {
            headers.addAll(wanted.getHeaders());
        }
        return headers;
    }
}
