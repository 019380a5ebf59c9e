package io.rowlock.connector.serde;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.connector.DeserializationFailureHandler;
import io.rowlock.connector.SerializationException;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.cloudevents.BinaryCloudEvents;
import io.rowlock.connector.cloudevents.StructuredCloudEvents;
import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.compat.SmallRyeRecords;
import io.rowlock.connector.support.ApiAccess;
import io.rowlock.connector.support.ChannelSupervisor;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.ce.IncomingCloudEventMetadata;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Deserializes the keys and payloads of one channel. Without a deserializer, keys are read as text, and payloads stay
 * bytes until the method's parameter type is known.
 */
public final class RecordDecoder {

    /** A record, with a structured Cloud Event unwrapped and the headers as its deserializers left them, and its key and payload. */
    public record Decoded(
            IncomingRecord record,
            @Nullable Object key,
            @Nullable Object value) {}

    private final SerdeWorker worker;
    private final ChannelJson json;
    private final @Nullable Decoder keys;
    private final @Nullable Decoder values;
    private final @Nullable DeserializationFailureHandler<?> keyFailures;
    private final @Nullable DeserializationFailureHandler<?> valueFailures;
    private final boolean failsOnUnreadable;
    private final boolean readsEvents;
    private final @Nullable UnknownTypes unknownTypes;
    private final ChannelSupervisor supervisor;
    /** The record of each recent failure. A failed conversion returns to the channel only as the reason of a nack. */
    private final Map<Throwable, IncomingRecord> unreadable = Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * @param failureHandlers finds a handler by its name, and returns null for null
     * @param unknownTypes null if the channel skips no record
     */
    public RecordDecoder(
            ConnectorAttributesIncomingConfiguration config,
            Map<String, String> attributes,
            Function<@Nullable String, @Nullable DeserializationFailureHandler<?>> failureHandlers,
            SerdeWorker worker,
            ChannelJson json,
            @Nullable UnknownTypes unknownTypes,
            ChannelSupervisor supervisor) {
        this.supervisor = supervisor;
        this.unknownTypes = unknownTypes;
        this.worker = worker;
        this.json = json;
        keys = config.getKeyDeserializer()
                .map(name -> Decoder.of(name, true, attributes, worker, json))
                .orElse(null);
        values = config.getValueDeserializer()
                .map(name -> Decoder.of(name, false, attributes, worker, json))
                .orElse(null);
        keyFailures = failureHandlers.apply(attributes.get("key-deserialization-failure-handler"));
        valueFailures = failureHandlers.apply(attributes.get("value-deserialization-failure-handler"));
        // As in SmallRye's connector, a dead-letter queue always receives the records that cannot be deserialized.
        failsOnUnreadable = config.getFailOnDeserializationFailure()
                || config.getFailureStrategy().equals("dead-letter-queue");
        readsEvents = config.getCloudEvents();
    }

    /** Whether the channel has deserializers of the application, which need {@link #decodeOnWorker}. */
    public boolean mayBlock() {
        return worker.isNeeded();
    }

    /**
     * Decodes records on the channel's worker thread, and completes there. Never fails: the returned function has the result of {@link
     * #decode} for each record, or throws its exception. Never completes if the channel closes meanwhile.
     */
    public Uni<Function<IncomingRecord, Decoded>> decodeOnWorker(List<IncomingRecord> records) {
        return worker.run(() -> {
            IdentityHashMap<IncomingRecord, Supplier<Decoded>> results = new IdentityHashMap<>();
            for (IncomingRecord record : records) {
                if (!worker.isClosed()) {
                    results.put(record, tryDecode(record));
                }
            }
            if (worker.isClosed()) {
                return Uni.createFrom().nothing();
            }
            Function<IncomingRecord, Decoded> lookup = record -> {
                checkNotDropped(record);
                return Objects.requireNonNull(results.get(record)).get();
            };
            return Uni.createFrom().item(lookup);
        });
    }

    private Supplier<Decoded> tryDecode(IncomingRecord record) {
        try {
            Decoded decoded = decode(record);
            return () -> decoded;
        } catch (SkippedRecordException e) {
            return () -> {
                throw e;
            };
        } catch (RuntimeException | LinkageError e) {
            return () -> {
                throw failure(e);
            };
        }
    }

    private static SerializationException failure(Throwable cause) {
        return cause instanceof SerializationException known
                ? known
                : ApiAccess.get().serializationException(cause.toString(), cause);
    }

    /**
     * @throws SerializationException if deserialization fails and the channel treats that as a failure
     * @throws SkippedRecordException if the channel skips the record
     */
    public Decoded decode(IncomingRecord record) {
        checkNotDropped(record);
        IncomingRecord unwrapped =
                readsEvents && !record.headers().isEmpty() ? StructuredCloudEvents.read(record) : record;
        if (unknownTypes != null) {
            unknownTypes.check(unwrapped);
        }
        List<RecordHeader> headers = mayBlock() ? new ArrayList<>(unwrapped.headers()) : unwrapped.headers();
        Object key = keys == null ? keyAs(unwrapped, String.class) : read(keys, unwrapped, headers, true);
        Object value = values == null ? unwrapped.value() : read(values, unwrapped, headers, false);
        return new Decoded(mayBlock() ? unwrapped.with(unwrapped.value(), headers) : unwrapped, key, value);
    }

    private void checkNotDropped(IncomingRecord record) {
        if (supervisor.drops(record)) {
            throw new SkippedRecordException("a record of an earlier test");
        }
    }

    /** Returns the record's Cloud Event metadata, or null if it is not an event or {@code cloud-events} is off. */
    public @Nullable IncomingCloudEventMetadata<Object> event(
            IncomingRecord record, @Nullable Object key, @Nullable Object value) {
        IncomingCloudEventMetadata<Object> event = readsEvents ? BinaryCloudEvents.read(record, key, value) : null;
        return event != null && ForeignTypes.HAS_SMALLRYE_KAFKA ? SmallRyeRecords.event(event) : event;
    }

    /** Deserializes the key as {@code type}. Only for channels without a key deserializer. */
    public @Nullable Object keyAs(IncomingRecord record, Class<?> type) {
        return read(
                (topic, headers, key) -> key == null ? null : json.readByType(key, type),
                record,
                record.headers(),
                true);
    }

    /** Deserializes the payload as {@code type}. Only for channels without a value deserializer. */
    public @Nullable Object valueAs(IncomingRecord record, Type type) {
        return read(
                (topic, headers, value) -> value == null ? null : json.readByType(value, type),
                record,
                record.headers(),
                false);
    }

    /** Returns the record that this decoder failed to read with this exception, or null for any other exception. */
    public @Nullable IncomingRecord unreadableRecord(Throwable reason) {
        return unreadable.get(reason);
    }

    /** Whether the channel has no value deserializer, so that payloads stay bytes until they are converted. */
    public boolean defersPayloads() {
        return values == null;
    }

    /** Whether the channel has no key deserializer, so that keys are text until they are converted. */
    public boolean defersKeys() {
        return keys == null;
    }

    private @Nullable Object read(Decoder decoder, IncomingRecord record, List<RecordHeader> headers, boolean isKey) {
        byte[] bytes = isKey ? record.key() : record.value();
        DeserializationFailureHandler<?> handler = isKey ? keyFailures : valueFailures;
        try {
            try {
                return decoder.decode(record.topic(), headers, bytes);
            } catch (RuntimeException e) {
                if (handler == null || worker.isClosed()) {
                    throw e;
                }
                return handler.handle(record, isKey, e);
            }
        } catch (RuntimeException e) {
            if (failsOnUnreadable) {
                SerializationException failure = failure(e);
                unreadable.put(failure, record);
                throw failure;
            }
            return null;
        }
    }
}
