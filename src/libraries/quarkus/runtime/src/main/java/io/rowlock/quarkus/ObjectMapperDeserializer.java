package io.rowlock.quarkus;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rowlock.connector.Deserializer;
import io.rowlock.connector.serde.JacksonSealedJson;
import io.rowlock.connector.serde.SealedJson;
import io.rowlock.quarkus.runtime.WireFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** Reads JSON with Jackson, and selects the subclass of a sealed type as a channel does. The extension uses a subclass for all incoming channels of its type. */
public class ObjectMapperDeserializer<T extends @Nullable Object> implements Deserializer<T> {

    private final Type type;
    private final SealedJson json;

    /** Uses the application's {@link ObjectMapper}. */
    public ObjectMapperDeserializer(Class<T> type) {
        this(type, WireFormat.applicationMapper());
    }

    /** Uses the application's {@link ObjectMapper}. */
    public ObjectMapperDeserializer(TypeReference<T> type) {
        this(type, WireFormat.applicationMapper());
    }

    public ObjectMapperDeserializer(Class<T> type, ObjectMapper mapper) {
        this.type = type;
        this.json = new JacksonSealedJson(mapper);
    }

    public ObjectMapperDeserializer(TypeReference<T> type, ObjectMapper mapper) {
        this.type = type.getType();
        this.json = new JacksonSealedJson(mapper);
    }

    @Override
    @SuppressWarnings("unchecked")
    public T deserialize(String topic, byte[] bytes) {
        try {
            return (T) json.read(bytes, type);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read JSON as " + type.getTypeName() + ": " + e.getMessage(), e);
        }
    }
}
