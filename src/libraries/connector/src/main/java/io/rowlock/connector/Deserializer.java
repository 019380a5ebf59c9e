package io.rowlock.connector;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts bytes to the keys or payloads of a channel. Set {@code key.deserializer} or {@code value.deserializer} to
 * the class, which needs a public constructor without arguments. Implementations of Kafka's {@code Deserializer} work
 * too. A deserializer that implements {@link AutoCloseable} is closed with its channel.
 */
public interface Deserializer<T extends @Nullable Object> {

    /** Called once, before any other method, with all attributes of the channel. */
    default void configure(Map<String, String> attributes, boolean isKey) {}

    /**
     * Deserializes a key or payload. It runs on the channel's serde thread, so it may block. An exception counts as a
     * failure to process the record.
     *
     * @param bytes never null: the method is not called for a missing key or a tombstone
     */
    T deserialize(String topic, byte[] bytes);
}
