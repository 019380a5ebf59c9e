package io.rowlock.connector;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts the keys or payloads of a channel to bytes. Set {@code key.serializer} or {@code value.serializer} to the
 * class, which needs a public constructor without arguments. Implementations of Kafka's {@code Serializer} work too. A
 * serializer that implements {@link AutoCloseable} is closed with its channel.
 */
public interface Serializer<T extends @Nullable Object> {

    /** Called once, before any other method, with all attributes of the channel. */
    default void configure(Map<String, String> attributes, boolean isKey) {}

    /**
     * Serializes a key or payload. It runs on the channel's serde thread, so it may block. An exception nacks the
     * message.
     *
     * @param value never null: the method is not called for a missing key or a tombstone
     */
    byte[] serialize(String topic, T value);
}
