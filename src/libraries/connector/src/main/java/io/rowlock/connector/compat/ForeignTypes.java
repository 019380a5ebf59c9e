package io.rowlock.connector.compat;

import io.rowlock.connector.OutgoingKafkaRecordMetadata;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * Entry point to the types of Kafka's client and of SmallRye's Kafka connector. These libraries are optional. Only {@link KafkaTypes},
 * {@link SmallRyeMetadata} and {@link SmallRyeRecords} refer to them, and each of those is used only if its library is present.
 */
public final class ForeignTypes {

    public static final String SMALLRYE = "io.smallrye.reactive.messaging.kafka.";
    public static final String SMALLRYE_RECORD = SMALLRYE + "Record";
    public static final String CONSUMER_RECORD = "org.apache.kafka.clients.consumer.ConsumerRecord";
    public static final String CONSUMER_RECORDS = CONSUMER_RECORD + "s";

    public static final boolean HAS_KAFKA = isPresent(CONSUMER_RECORD);
    public static final boolean HAS_SMALLRYE_METADATA =
            HAS_KAFKA && isPresent(SMALLRYE + "api.IncomingKafkaRecordMetadata");
    public static final boolean HAS_SMALLRYE_KAFKA = HAS_SMALLRYE_METADATA && isPresent(SMALLRYE_RECORD);
    /** Whether Quarkus' TLS registry, another optional library, is present. */
    public static final boolean HAS_TLS_REGISTRY = isPresent("io.quarkus.tls.TlsConfigurationRegistry");

    public static final boolean HAS_MICROMETER = isPresent("io.micrometer.core.instrument.Metrics");

    public static final boolean HAS_JACKSON = isPresent("com.fasterxml.jackson.databind.ObjectMapper");
    public static final boolean HAS_JSONB = isPresent("jakarta.json.bind.Jsonb");

    private ForeignTypes() {}

    private static boolean isPresent(String className) {
        try {
            Class.forName(className, false, ForeignTypes.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    public static boolean is(@Nullable Class<?> type, String className) {
        return type != null && type.getName().equals(className);
    }

    /** The payload of an outgoing message, with Kafka's {@code ProducerRecord} and SmallRye's {@code Record} as the connector's own. */
    public static @Nullable Object payload(Message<?> message) {
        Object payload = HAS_KAFKA ? KafkaTypes.payload(message.getPayload()) : message.getPayload();
        return HAS_SMALLRYE_KAFKA ? SmallRyeRecords.payload(payload) : payload;
    }

    /** The outgoing metadata of either connector, or null. */
    @SuppressWarnings("unchecked")
    public static @Nullable OutgoingKafkaRecordMetadata<?> outgoing(Metadata metadata) {
        OutgoingKafkaRecordMetadata<Object> own =
                metadata.get(OutgoingKafkaRecordMetadata.class).orElse(null);
        return HAS_SMALLRYE_METADATA ? SmallRyeMetadata.merged(own, metadata) : own;
    }

    /** Removes the outgoing metadata of both connectors. */
    public static Metadata withoutOutgoing(Metadata metadata) {
        Metadata rest = metadata.without(OutgoingKafkaRecordMetadata.class);
        return HAS_SMALLRYE_METADATA ? SmallRyeMetadata.withoutOutgoing(rest) : rest;
    }
}
