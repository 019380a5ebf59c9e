package io.rowlock.connector;

import java.time.Instant;
import java.util.Map;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** Hides the class names that differ between the two connectors. */
interface Dialect {

    /** Where a record is to go; null and -1 leave it open. */
    record Target(
            @Nullable String topic,
            @Nullable Object key,
            int partition,
            @Nullable Instant timestamp,
            Map<String, String> headers) {

        static Target key(Object key) {
            return new Target(null, key, -1, null, Map.of());
        }
    }

    /** Where a message comes from. */
    record Origin(
            String topic,
            int partition,
            long offset,
            @Nullable Object key,
            Instant timestamp,
            Map<String, String> headers) {}

    /** The connector's name in the configuration. */
    String connector();

    /** A payload with a key. */
    Object pair(@Nullable Object key, @Nullable Object value);

    /** A payload that says all of its record. */
    Object record(Target target, Object value);

    /** Metadata for an outgoing message. */
    Object metadata(Target target);

    Origin origin(Message<?> message);
}
