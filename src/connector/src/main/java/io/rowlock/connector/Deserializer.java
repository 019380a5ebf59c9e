package io.rowlock.connector;

import java.util.Map;

/**
 * Turns bytes into keys or payloads of a channel. {@code key.deserializer} and {@code value.deserializer} name the class, which has a
 * public constructor without arguments. Classes made for Kafka's interface of this name do as well. A deserializer that implements {@link AutoCloseable} is closed with its channel.
 */
public interface Deserializer<T> {

    /** Called once, before anything else, with all attributes of the channel. */
    default void configure(Map<String, String> attributes, boolean isKey) {}

    /**
     * Called by the channel's serde thread, so it may block. What it throws is treated as a failure of the application to process the
     * record.
     *
     * @param bytes never those of a missing key or a tombstone
     */
    T deserialize(String topic, byte[] bytes);
}
