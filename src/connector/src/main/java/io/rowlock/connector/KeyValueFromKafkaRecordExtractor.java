package io.rowlock.connector;

import io.rowlock.connector.converter.PayloadConverter;
import io.rowlock.connector.converter.RecordConverter;
import io.smallrye.reactive.messaging.keyed.KeyValueExtractor;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import java.lang.reflect.Type;
import java.util.Objects;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Lets methods take a {@code KeyedMulti<K, V>}: a stream for each key, of the payloads that have it, both as the method's types say (payloads by way of {@link PayloadConverter}). An
 * application may choose it by {@code @Keyed}, or have an extractor of its own go first. Thread-safe.
 */
@ApplicationScoped
public class KeyValueFromKafkaRecordExtractor implements KeyValueExtractor {

    private @Nullable RecordConverter reader;

    @Inject
    void initialize(BeanManager beans) {
        reader = new RecordConverter(beans);
    }

    private RecordConverter reader() {
        return Objects.requireNonNull(reader);
    }

    /** A key that no deserializer has read yet can be read as any type; payloads come as the method wants them. */
    @Override
    public boolean canExtract(Message<?> first, Type keyType, Type valueType) {
        IncomingKafkaRecordMetadata<?, ?> source = source(first);
        return source != null
                && (source.decoder().defersKeys() || fits(source.getKey(), keyType))
                && fits(first.getPayload(), valueType);
    }

    private static boolean fits(@Nullable Object read, Type type) {
        Class<?> wanted = RecordConverter.rawClass(type);
        return read == null || wanted == null || wanted.isInstance(read);
    }

    private static @Nullable IncomingKafkaRecordMetadata<?, ?> source(Message<?> message) {
        return message.getMetadata(IncomingKafkaRecordMetadata.class).orElse(null);
    }

    /**
     * @throws SerializationException if the key is something else. Only that record has failed then, as {@link KeyedMultiConverter} asks first; but a
     *     {@code KeyedMulti<K, Message<V>>} ends, since nobody knows before what it wants
     */
    @Override
    public @Nullable Object extractKey(Message<?> message, Type keyType) {
        return reader().key(Objects.requireNonNull(source(message)), keyType);
    }

    @Override
    public @Nullable Object extractValue(Message<?> message, Type valueType) {
        return message.getPayload();
    }
}
