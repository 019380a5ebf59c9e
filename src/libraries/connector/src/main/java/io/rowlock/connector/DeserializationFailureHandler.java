package io.rowlock.connector;

import io.rowlock.client.IncomingRecord;
import org.jspecify.annotations.Nullable;

/**
 * Supplies a replacement for a key or payload that cannot be deserialized. Implement it as a bean, and set
 * {@code key-deserialization-failure-handler} or {@code value-deserialization-failure-handler} to the bean's
 * {@code @Identifier}.
 *
 * <p>It runs on the channel's serde thread if the channel has a custom deserializer, and otherwise on an event loop.
 */
@FunctionalInterface
public interface DeserializationFailureHandler<T extends @Nullable Object> {

    /**
     * Returns the key or payload to deliver instead, which may be null. If this method throws, the record fails.
     *
     * @param record the record as it was fetched
     * @param isKey true if the key failed, false if the payload failed
     */
    @Nullable
    T handle(IncomingRecord record, boolean isKey, RuntimeException reason);
}
