package io.rowlock.connector;

import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes of a record what a method wants: its payload, a {@link Record}, or a {@link ConsumerRecord}, each with the types that the method
 * says. What a channel's deserializers have read already stays as it is. Thread-safe.
 */
final class RecordReader {

    private final TypedReader reader;

    RecordReader(BeanManager beans) {
        reader = new TypedReader(beans);
    }

    /** Whether methods may want this of any record, however its payload is read. */
    static boolean isRecord(@Nullable Class<?> type) {
        return type == Record.class || type == ConsumerRecord.class || isForeignRecord(type);
    }

    /** Whether this is SmallRye's {@code Record} or Kafka's {@code ConsumerRecord}. */
    static boolean isForeignRecord(@Nullable Class<?> type) {
        return ForeignTypes.is(type, ForeignTypes.SMALLRYE_RECORD)
                || ForeignTypes.is(type, ForeignTypes.CONSUMER_RECORD);
    }

    /** @throws SerializationException if the bytes are something else */
    @Nullable
    Object read(IncomingKafkaRecordMetadata<?, ?> source, @Nullable Type type) {
        Class<?> kind = raw(type);
        if (!isRecord(kind)) {
            return value(source, type);
        }
        Type keyType = argument(type, 0);
        Type valueType = argument(type, 1);
        if (ForeignTypes.HAS_SMALLRYE_KAFKA && ForeignTypes.is(kind, ForeignTypes.SMALLRYE_RECORD)) {
            return SmallRyeRecords.record(key(source, keyType), value(source, valueType));
        }
        if (ForeignTypes.HAS_KAFKA && ForeignTypes.is(kind, ForeignTypes.CONSUMER_RECORD)) {
            return KafkaTypes.consumerRecord(source.source(), key(source, keyType), value(source, valueType));
        }
        return kind == ConsumerRecord.class
                ? whole(source, keyType, valueType)
                : Record.of(key(source, keyType), value(source, valueType));
    }

    /**
     * Kafka's {@code ConsumerRecords}, with the types that {@code type} has as arguments.
     *
     * @throws SerializationException if the bytes are something else
     */
    Object kafkaRecords(List<IncomingKafkaRecordMetadata<?, ?>> sources, Type type) {
        List<Object> records = new ArrayList<>();
        for (IncomingKafkaRecordMetadata<?, ?> source : sources) {
            records.add(KafkaTypes.consumerRecord(
                    source.source(), key(source, argument(type, 0)), value(source, argument(type, 1))));
        }
        return KafkaTypes.consumerRecords(records);
    }

    /**
     * The record with all there is.
     *
     * @throws SerializationException if the bytes are something else
     */
    ConsumerRecord<Object, Object> whole(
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

    /** @throws SerializationException if the bytes are something else */
    @Nullable
    Object key(IncomingKafkaRecordMetadata<?, ?> source, @Nullable Type type) {
        Class<?> wanted = raw(type);
        return wanted == null || !source.decoder().leavesKeys()
                ? source.getKey()
                : source.decoder().keyAs(source.source(), wanted);
    }

    /** @throws SerializationException if the bytes are something else */
    @Nullable
    Object value(IncomingKafkaRecordMetadata<?, ?> source, @Nullable Type type) {
        return type == null || raw(type) == null || !source.decoder().leavesPayloads()
                ? source.getRecord().value()
                : source.decoder().valueAs(source.source(), bytes -> reader.read(bytes, type));
    }

    static @Nullable Type argument(@Nullable Type type, int index) {
        return type instanceof ParameterizedType parameterized ? parameterized.getActualTypeArguments()[index] : null;
    }

    /** Null for a type that says too little to go by. */
    static @Nullable Class<?> raw(@Nullable Type type) {
        if (type instanceof ParameterizedType parameterized) {
            return raw(parameterized.getRawType());
        }
        return type instanceof Class<?> known && known != Object.class ? known : null;
    }
}
