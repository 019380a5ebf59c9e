package io.rowlock.connector.serde;

import io.rowlock.connector.support.ApiAccess;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.EncodeException;
import io.vertx.core.json.Json;

/**
 * Kafka's formats for basic types, and JSON through Vert.x's mapper for all others. That mapper has the application's settings in
 * Quarkus. A channel's keys and payloads go through {@link ChannelJson} instead.
 */
public final class DefaultSerde {

    private DefaultSerde() {}

    public static byte[] write(Object value) {
        BasicFormat<?> format = BasicFormat.forValue(value);
        if (format != null) {
            return format.write(value);
        }
        try {
            return Json.encodeToBuffer(value).getBytes();
        } catch (EncodeException e) {
            throw ApiAccess.get()
                    .serializationException(
                            "cannot serialize " + value.getClass().getName() + " as JSON: " + e.getMessage(), e);
        }
    }

    public static Object read(byte[] bytes, Class<?> type) {
        BasicFormat<?> format = BasicFormat.forType(type);
        if (format != null) {
            return format.read(bytes);
        }
        try {
            return Json.decodeValue(Buffer.buffer(bytes), type);
        } catch (DecodeException e) {
            throw ApiAccess.get()
                    .serializationException(
                            "cannot deserialize the bytes as JSON of " + type.getName() + ": " + e.getMessage(), e);
        }
    }
}
