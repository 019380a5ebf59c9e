package io.rowlock.connector;

import io.rowlock.connector.converter.RecordConverter;
import io.rowlock.connector.support.ApiAccess;
import io.smallrye.reactive.messaging.keyed.KeyValueExtractor;
import jakarta.enterprise.context.ApplicationScoped;
import java.lang.reflect.Type;
import java.util.Objects;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Lets a method take a {@code KeyedMulti<K, V>}: one stream of payloads for each record key. Keys and payloads are
 * deserialized as the types in the method's signature. An application can select this extractor with {@code @Keyed}, or
 * give its own extractor a higher priority. Thread-safe.
 */
@ApplicationScoped
public class KeyValueFromKafkaRecordExtractor implements KeyValueExtractor {

    private final RecordConverter reader = new RecordConverter();

    /**
     * Accepts any key type if the channel has no key deserializer. The payload is already converted to the method's
     * type.
     */
    @Override
    public boolean canExtract(Message<?> first, Type keyType, Type valueType) {
        IncomingKafkaRecordMetadata<?, ?> source = source(first);
        return source != null
                && (ApiAccess.get().decoderOf(source).defersKeys() || fits(source.getKey(), keyType))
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
     * Returns the record's key as {@code keyType}.
     *
     * @throws SerializationException if the key cannot be deserialized. Normally only that record fails. A
     *     {@code KeyedMulti<K, Message<V>>} fails as a whole, because the connector cannot check its keys in advance
     */
    @Override
    public @Nullable Object extractKey(Message<?> message, Type keyType) {
        return reader.key(Objects.requireNonNull(source(message)), keyType);
    }

    @Override
    public @Nullable Object extractValue(Message<?> message, Type valueType) {
        return message.getPayload();
    }
}
