package io.rowlock.connector.outgoing;

import io.rowlock.client.IncomingRecord;
import io.rowlock.connector.SerializationException;
import io.rowlock.connector.attribute.ConnectorAttributesOutgoingConfiguration;
import io.rowlock.connector.compat.UpstreamRecord;
import io.rowlock.connector.serde.BasicFormat;
import io.rowlock.connector.support.ApiAccess;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Chooses the key of a record that has none of its own. Used by one thread at a time. */
final class KeyPropagation {

    private static final String ATTRIBUTE = "propagate-record-key";

    private final String channel;
    private final @Nullable String fixedKey;
    private final boolean isOn;
    private final boolean isExplicit;
    private final boolean hasSerializer;
    private final @Nullable BasicFormat<?> format;

    KeyPropagation(ConnectorAttributesOutgoingConfiguration config, Map<String, String> attributes) {
        channel = config.getChannel();
        fixedKey = config.getKey().orElse(null);
        isExplicit = !attributes.getOrDefault(ATTRIBUTE, "").isBlank();
        isOn = config.getPropagateRecordKey() && (isExplicit || fixedKey == null);
        hasSerializer = config.getKeySerializer().isPresent();
        format = config.getKeySerializer()
                .map(name -> BasicFormat.forClassName(name.strip(), "Serializer"))
                .orElse(null);
    }

    /** Returns a key for the serializer, or an {@link IncomingRecord} whose key is copied as bytes. */
    @Nullable
    Object keyFor(@Nullable UpstreamRecord source, @Nullable IncomingRecord consumed) {
        if (!isOn || source == null) {
            return fixedKey;
        }
        Object key = source.key();
        if (isExplicit || key == null) {
            return key;
        }
        if (!hasSerializer) {
            // Writing an object as JSON could give other bytes, and so another partition.
            return consumed == null ? key : consumed;
        }
        if (format == null || format.type().isInstance(key)) {
            return key;
        }
        if (format.type() == String.class && (key instanceof Number || key instanceof Boolean)) {
            return key.toString();
        }
        byte[] bytes = consumed == null ? null : consumed.key();
        if (consumed != null && (bytes == null || format.reads(bytes))) {
            return consumed;
        }
        throw unwritable("it is no " + format.name(), null);
    }

    /** Returns the failure of a record whose upstream key the channel's serializer cannot write. Without a key, it would lose its order. */
    SerializationException unwritable(String reason, @Nullable Throwable cause) {
        return ApiAccess.get()
                .serializationException(
                        "The key.serializer of channel " + channel + " cannot write the incoming key: " + reason
                                + ". Give each record a key. To write records without one, set mp.messaging.outgoing."
                                + channel + "." + ATTRIBUTE + "=false",
                        cause);
    }
}
