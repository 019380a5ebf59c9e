package io.rowlock.connector.serde;

import io.rowlock.client.RecordHeader;
import io.rowlock.connector.Serializer;
import io.rowlock.connector.compat.ForeignTypes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Serializes the keys or the payloads of one channel. */
@FunctionalInterface
public interface Encoder {

    /** Quarkus' Jackson serializer. It is built in, because its library leaves with {@code quarkus-messaging-kafka}. */
    String OBJECT_MAPPER = "io.quarkus.kafka.client.serialization.ObjectMapperSerializer";

    /** Whether JSON serializers write null as a tombstone, which is the default, or as the text {@code null}. */
    String NULL_AS_NULL = "json.serialize.null-as-null";

    /**
     * @param headers the record's headers, which a Kafka serializer may change
     * @param value Kafka's serializers are called for null too, as by Kafka's producer
     * @throws RuntimeException of any kind if the value cannot be written, since classes of the application may do this
     */
    byte @Nullable [] encode(String topic, List<RecordHeader> headers, @Nullable Object value);

    /** Names the serializer that writes every value as JSON, with the channel's library. */
    String JSON = "json";

    /** The serializer {@link #JSON}, and the built-in form of {@link #OBJECT_MAPPER}. */
    static Encoder json(ChannelJson json, Map<String, String> attributes) {
        boolean keepsNull = Boolean.parseBoolean(attributes.getOrDefault(NULL_AS_NULL, "true"));
        return (topic, headers, value) -> value == null && keepsNull ? null : json.write(value);
    }

    /**
     * @param className null to go by the type of each value
     * @throws IllegalArgumentException if there is no such serializer
     */
    @SuppressWarnings("unchecked")
    static Encoder of(
            @Nullable String className,
            boolean isKey,
            Map<String, String> attributes,
            SerdeWorker worker,
            ChannelJson json) {
        if (className == null) {
            return (topic, headers, value) -> value == null ? null : json.writeByType(value);
        }
        String name = className.strip();
        if (name.equals(JSON)) {
            return json(json, attributes);
        }
        BasicFormat<?> format = BasicFormat.forClassName(name, "Serializer");
        if (format != null) {
            BasicFormat<?> configured = format.configured(isKey, "serializer", attributes);
            return (topic, headers, value) -> value == null ? null : configured.write(value);
        }
        Object instance = worker.instantiate(name);
        if (instance instanceof Serializer<?> serializer) {
            serializer.configure(attributes, isKey);
            return (topic, headers, value) ->
                    value == null ? null : ((Serializer<Object>) serializer).serialize(topic, value);
        }
        // Quarkus' own JSON serializers have the other default.
        Map<String, String> settings = new HashMap<>(attributes);
        settings.putIfAbsent(NULL_AS_NULL, "true");
        Encoder kafkas = ForeignTypes.HAS_KAFKA ? KafkaSerdes.encoder(instance, isKey, settings) : null;
        if (kafkas == null) {
            throw UserClasses.wrongType(instance, "Serializer");
        }
        return kafkas;
    }
}
