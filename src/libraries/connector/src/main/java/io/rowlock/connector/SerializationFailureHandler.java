package io.rowlock.connector;

import org.jspecify.annotations.Nullable;

/**
 * Supplies the bytes for a key or payload whose serializer failed. Implement it as a bean, and set
 * {@code key-serialization-failure-handler} or {@code value-serialization-failure-handler} to the bean's
 * {@code @Identifier}. Each channel calls it from one thread at a time.
 */
@FunctionalInterface
public interface SerializationFailureHandler<T extends @Nullable Object> {

    /**
     * Returns the bytes to write instead, or null for no key or a tombstone. If this method throws, the message is
     * nacked.
     *
     * @param isKey true if {@code value} is a key, false if it is a payload
     */
    byte @Nullable [] handle(String topic, boolean isKey, T value, RuntimeException reason);
}
