package io.rowlock.connector;

import io.rowlock.client.IncomingRecord;
import org.jspecify.annotations.Nullable;

/**
 * Says what a key or payload is that cannot be read. It is a bean with an {@code @Identifier}, which is the value of {@code
 * key-deserialization-failure-handler} or {@code value-deserialization-failure-handler}. Called where the read failed: on the channel's serde thread for a
 * deserializer of the application, otherwise on an event loop.
 */
@FunctionalInterface
public interface DeserializationFailureHandler<T> {

    /**
     * What the application gets instead; null for no key, or no payload. If this throws, too, the record has failed.
     *
     * @param record as it came
     * @param isKey whether its key was to be read, and not its payload
     */
    @Nullable
    T handle(IncomingRecord record, boolean isKey, RuntimeException reason);
}
