package io.rowlock.connector.converter;

import io.rowlock.connector.ConsumerRecord;
import io.rowlock.connector.IncomingKafkaRecordMetadata;
import io.rowlock.connector.Record;
import io.rowlock.connector.SerializationException;
import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.compat.KafkaTypes;
import io.rowlock.connector.compat.SmallRyeRecords;
import io.rowlock.connector.support.ApiAccess;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts one record to a payload, a {@link Record} or a {@link ConsumerRecord} with the types in a method's
 * signature. Keys and payloads that the channel's deserializers have read stay unchanged. Thread-safe.
 */
public final class RecordConverter {

    private final ApiAccess api = ApiAccess.get();

    /** Whether this is a record wrapper type, which needs conversion even if the channel has deserializers. */
    static boolean isRecord(@Nullable Class<?> type) {
        return type == Record.class || type == ConsumerRecord.class || isForeignRecord(type);
    }

    /** Whether this is SmallRye's {@code Record} or Kafka's {@code ConsumerRecord}. */
    static boolean isForeignRecord(@Nullable Class<?> type) {
        return ForeignTypes.is(type, ForeignTypes.SMALLRYE_RECORD)
                || ForeignTypes.is(type, ForeignTypes.CONSUMER_RECORD);
    }

    /** @throws SerializationException if the bytes cannot be deserialized as the type */
    @Nullable
    Object read(IncomingKafkaRecordMetadata<?, ?> source, @Nullable Type type) {
        Class<?> kind = rawClass(type);
        if (!isRecord(kind)) {
            return value(source, type);
        }
        Type keyType = typeArgument(type, 0);
        Type valueType = typeArgument(type, 1);
        if (ForeignTypes.HAS_SMALLRYE_KAFKA && ForeignTypes.is(kind, ForeignTypes.SMALLRYE_RECORD)) {
            return SmallRyeRecords.record(key(source, keyType), value(source, valueType));
        }
        if (ForeignTypes.HAS_KAFKA && ForeignTypes.is(kind, ForeignTypes.CONSUMER_RECORD)) {
            return KafkaTypes.consumerRecord(api.recordOf(source), key(source, keyType), value(source, valueType));
        }
        return kind == ConsumerRecord.class
                ? consumerRecord(source, keyType, valueType)
                : Record.of(key(source, keyType), value(source, valueType));
    }

    /**
     * Kafka's {@code ConsumerRecords}, with the types that {@code type} has as arguments.
     *
     * @throws SerializationException if the bytes cannot be deserialized as the types
     */
    Object kafkaRecords(List<IncomingKafkaRecordMetadata<?, ?>> sources, Type type) {
        List<Object> records = new ArrayList<>();
        for (IncomingKafkaRecordMetadata<?, ?> source : sources) {
            records.add(KafkaTypes.consumerRecord(
                    api.recordOf(source), key(source, typeArgument(type, 0)), value(source, typeArgument(type, 1))));
        }
        return KafkaTypes.consumerRecords(records);
    }

    /**
     * Returns the record as a {@link ConsumerRecord}.
     *
     * @throws SerializationException if the bytes cannot be deserialized as the types
     */
    ConsumerRecord<Object, Object> consumerRecord(
            IncomingKafkaRecordMetadata<?, ?> source, @Nullable Type keyType, @Nullable Type valueType) {
        return new ConsumerRecord<>(
                source.getTopic(),
                source.getPartition(),
                source.getOffset(),
                source.getTimestamp().toEpochMilli(),
                key(source, keyType),
                value(source, valueType),
                source.getHeaders());
    }

    /** @throws SerializationException if the bytes cannot be deserialized as the type */
    public @Nullable Object key(IncomingKafkaRecordMetadata<?, ?> source, @Nullable Type type) {
        Class<?> wanted = rawClass(type);
        return wanted == null || !api.decoderOf(source).defersKeys()
                ? source.getKey()
                : api.decoderOf(source).keyAs(api.recordOf(source), wanted);
    }

    /** @throws SerializationException if the bytes cannot be deserialized as the type */
    @Nullable
    Object value(IncomingKafkaRecordMetadata<?, ?> source, @Nullable Type type) {
        return type == null || rawClass(type) == null || !api.decoderOf(source).defersPayloads()
                ? source.getRecord().value()
                : api.decoderOf(source).valueAs(api.recordOf(source), type);
    }

    static @Nullable Type typeArgument(@Nullable Type type, int index) {
        return type instanceof ParameterizedType parameterized ? parameterized.getActualTypeArguments()[index] : null;
    }

    /** Returns the raw class, or null for {@code Object}, a wildcard or a type variable. */
    public static @Nullable Class<?> rawClass(@Nullable Type type) {
        if (type instanceof ParameterizedType parameterized) {
            return rawClass(parameterized.getRawType());
        }
        return type instanceof Class<?> known && known != Object.class ? known : null;
    }
}
