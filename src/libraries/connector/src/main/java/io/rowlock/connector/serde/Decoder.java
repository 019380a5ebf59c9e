package io.rowlock.connector.serde;

import io.rowlock.client.RecordHeader;
import io.rowlock.connector.Deserializer;
import io.rowlock.connector.compat.ForeignTypes;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Deserializes the keys or the payloads of one channel. Null stays null, as in Kafka's consumer. */
@FunctionalInterface
public interface Decoder {

    /** With a class name appended, names the deserializer that reads JSON with the channel's library. */
    String JSON_PREFIX = "json:";

    /**
     * @param headers the record's headers, which a Kafka deserializer may change
     * @throws RuntimeException of any kind if the bytes cannot be read, since classes of the application may do this
     */
    @Nullable
    Object decode(String topic, List<RecordHeader> headers, byte @Nullable [] bytes);

    /** @throws IllegalArgumentException if there is no such deserializer */
    static Decoder of(
            String className, boolean isKey, Map<String, String> attributes, SerdeWorker worker, ChannelJson json) {
        String name = className.strip();
        BasicFormat<?> format = BasicFormat.forClassName(name, "Deserializer");
        if (format != null) {
            BasicFormat<?> configured = format.configured(isKey, "deserializer", attributes);
            return (topic, headers, bytes) -> bytes == null ? null : configured.read(bytes);
        }
        if (name.startsWith(JSON_PREFIX)) {
            Class<?> type = UserClasses.load(name.substring(JSON_PREFIX.length()));
            return (topic, headers, bytes) -> bytes == null ? null : json.read(bytes, type);
        }
        if (name.matches("io\\.quarkus\\.kafka\\.client\\.serialization\\.(ObjectMapper|Jsonb)Deserializer")) {
            throw new IllegalArgumentException(name + " does not know which type to read. Name a subclass of it, or"
                    + " remove the attribute to read JSON as the type in the method's signature");
        }
        Object instance = worker.instantiate(name);
        if (instance instanceof Deserializer<?> deserializer) {
            deserializer.configure(attributes, isKey);
            return (topic, headers, bytes) ->
                    bytes == null ? null : worker.awaitRegistry(() -> deserializer.deserialize(topic, bytes));
        }
        Decoder kafkas = ForeignTypes.HAS_KAFKA ? KafkaSerdes.decoder(instance, isKey, attributes) : null;
        if (kafkas == null) {
            throw UserClasses.wrongType(instance, "Deserializer");
        }
        return (topic, headers, bytes) -> worker.awaitRegistry(() -> kafkas.decode(topic, headers, bytes));
    }
}
