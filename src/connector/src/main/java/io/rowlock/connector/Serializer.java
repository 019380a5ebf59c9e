package io.rowlock.connector;

import java.util.Map;

/**
 * Turns keys or payloads of a channel into bytes. {@code key.serializer} and {@code value.serializer} name the class, which has a
 * public constructor without arguments. Classes made for Kafka's interface of this name do as well. A serializer that implements {@link AutoCloseable} is closed with its channel.
 */
public interface Serializer<T> {

    /** Called once, before anything else, with all attributes of the channel. */
    default void configure(Map<String, String> attributes, boolean isKey) {}

    /**
     * Called by the channel's serde thread, so it may block. What it throws fails the message.
     *
     * @param value never null: a missing key and a tombstone need no bytes
     */
    byte[] serialize(String topic, T value);
}
