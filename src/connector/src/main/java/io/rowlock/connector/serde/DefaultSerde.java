package io.rowlock.connector.serde;

import io.rowlock.connector.SerializationException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.EncodeException;
import io.vertx.core.json.Json;

/**
 * What happens where no serializer is named: basic types are written as Kafka's serializers do, all others as JSON, by the application's own
 * settings for that (Vert.x knows them, also in Quarkus).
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
            throw new SerializationException(
                    "no JSON comes of " + value.getClass().getName() + ": " + e.getMessage(), e);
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
            throw new SerializationException("the bytes are no JSON of " + type.getName() + ": " + e.getMessage(), e);
        }
    }
}
