package io.rowlock.connector.serde;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.connector.SerializationException;
import io.rowlock.connector.support.ApiAccess;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A built-in equivalent of a serializer and deserializer of Kafka, Vert.x or Quarkus, so that their libraries are not
 * needed.
 */
public record BasicFormat<T>(String name, Class<T> type, Function<T, byte[]> writer, Function<byte[], T> reader) {

    private static final List<String> PACKAGES = List.of(
            "org.apache.kafka.common.serialization.",
            "io.vertx.kafka.client.serialization.",
            "io.quarkus.kafka.client.serialization.");

    private static final List<BasicFormat<?>> ALL = List.of(
            new BasicFormat<>("String", String.class, text -> text.getBytes(UTF_8), bytes -> new String(bytes, UTF_8)),
            new BasicFormat<>("ByteArray", byte[].class, Function.identity(), Function.identity()),
            fixed("Integer", Integer.class, Integer.BYTES, ByteBuffer::putInt, ByteBuffer::getInt),
            fixed("Long", Long.class, Long.BYTES, ByteBuffer::putLong, ByteBuffer::getLong),
            fixed("Short", Short.class, Short.BYTES, ByteBuffer::putShort, ByteBuffer::getShort),
            fixed("Float", Float.class, Float.BYTES, ByteBuffer::putFloat, ByteBuffer::getFloat),
            fixed("Double", Double.class, Double.BYTES, ByteBuffer::putDouble, ByteBuffer::getDouble),
            fixed("Boolean", Boolean.class, 1, (to, is) -> to.put((byte) (is ? 1 : 0)), from -> from.get() != 0),
            new BasicFormat<>(
                    "UUID",
                    UUID.class,
                    id -> id.toString().getBytes(UTF_8),
                    bytes -> UUID.fromString(new String(bytes, UTF_8))),
            new BasicFormat<>("ByteBuffer", ByteBuffer.class, BasicFormat::remaining, ByteBuffer::wrap),
            new BasicFormat<>("Buffer", Buffer.class, Buffer::getBytes, Buffer::buffer),
            new BasicFormat<>(
                    "JsonObject",
                    JsonObject.class,
                    json -> json.toBuffer().getBytes(),
                    bytes -> new JsonObject(Buffer.buffer(bytes))),
            new BasicFormat<>(
                    "JsonArray",
                    JsonArray.class,
                    json -> json.toBuffer().getBytes(),
                    bytes -> new JsonArray(Buffer.buffer(bytes))));

    private static <T> BasicFormat<T> fixed(
            String name, Class<T> type, int size, BiConsumer<ByteBuffer, T> put, Function<ByteBuffer, T> get) {
        return new BasicFormat<>(
                name,
                type,
                value -> {
                    ByteBuffer bytes = ByteBuffer.allocate(size);
                    put.accept(bytes, value);
                    return bytes.array();
                },
                bytes -> {
                    if (bytes.length != size) {
                        throw new IllegalArgumentException("expected " + size + " bytes, but got " + bytes.length);
                    }
                    return get.apply(ByteBuffer.wrap(bytes));
                });
    }

    private static byte[] remaining(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    /**
     * Returns the format of a serializer or deserializer class, or null if it has no built-in equivalent.
     *
     * @param kind {@code Serializer} or {@code Deserializer}
     */
    public static @Nullable BasicFormat<?> forClassName(String className, String kind) {
        for (BasicFormat<?> format : ALL) {
            if (PACKAGES.stream().anyMatch(each -> className.equals(each + format.name + kind))) {
                return format;
            }
        }
        return null;
    }

    /** Returns the format that can write this value, or null. */
    static @Nullable BasicFormat<?> forValue(Object value) {
        return ALL.stream()
                .filter(format -> format.type.isInstance(value))
                .findFirst()
                .orElse(null);
    }

    /** Returns the format that reads this type, or null. */
    public static @Nullable BasicFormat<?> forType(Class<?> type) {
        return ALL.stream().filter(format -> format.type == type).findFirst().orElse(null);
    }

    /**
     * Applies Kafka's {@code serializer.encoding} settings, which the text formats have.
     *
     * @param kind {@code serializer} or {@code deserializer}
     * @throws IllegalArgumentException if the character set is unknown
     */
    BasicFormat<T> configured(boolean isKey, String kind, Map<String, String> attributes) {
        String specific = (isKey ? "key." : "value.") + kind + ".encoding";
        String attribute = attributes.containsKey(specific) ? specific : kind + ".encoding";
        String encoding = attributes.get(attribute);
        if (encoding == null || (type != String.class && type != UUID.class)) {
            return this;
        }
        Charset charset;
        try {
            charset = Charset.forName(encoding.strip());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(attribute + " must name a character set, not '" + encoding + "'", e);
        }
        return new BasicFormat<>(
                name,
                type,
                value -> String.valueOf(value).getBytes(charset),
                bytes -> reader.apply(new String(bytes, charset).getBytes(UTF_8)));
    }

    byte[] write(Object value) {
        if (!type.isInstance(value)) {
            throw ApiAccess.get()
                    .serializationException(
                            name + "Serializer writes " + type.getName() + ", not "
                                    + value.getClass().getName(),
                            null);
        }
        return writer.apply(type.cast(value));
    }

    /** Whether the bytes are a value in this format. */
    public boolean reads(byte[] bytes) {
        try {
            read(bytes);
            return true;
        } catch (SerializationException otherFormat) {
            return false;
        }
    }

    T read(byte[] bytes) {
        try {
            return reader.apply(bytes);
        } catch (RuntimeException e) {
            throw ApiAccess.get()
                    .serializationException(
                            "cannot deserialize the bytes as " + type.getSimpleName() + ": " + e.getMessage(), e);
        }
    }
}
