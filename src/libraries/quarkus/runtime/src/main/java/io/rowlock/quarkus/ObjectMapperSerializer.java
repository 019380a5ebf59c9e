package io.rowlock.quarkus;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rowlock.connector.Serializer;
import io.rowlock.connector.serde.JacksonSealedJson;
import io.rowlock.connector.serde.SealedJson;
import io.rowlock.quarkus.runtime.WireFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes JSON with Jackson, and adds the types of sealed classes to a payload as a channel does. The extension uses a subclass for all outgoing channels of its type. */
public class ObjectMapperSerializer<T extends @Nullable Object> implements Serializer<T> {

    private final ObjectMapper mapper;
    private final SealedJson payloads;
    private volatile boolean isKey;

    /** Uses the application's {@link ObjectMapper}. */
    public ObjectMapperSerializer() {
        this(WireFormat.applicationMapper());
    }

    public ObjectMapperSerializer(ObjectMapper mapper) {
        this.mapper = mapper;
        this.payloads = new JacksonSealedJson(mapper);
    }

    @Override
    public void configure(Map<String, String> attributes, boolean isKey) {
        this.isKey = isKey;
    }

    @Override
    public byte[] serialize(String topic, T value) {
        try {
            return isKey ? mapper.writeValueAsBytes(value) : payloads.write(value, null);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Cannot write " + value.getClass().getName() + " as JSON: " + e.getMessage(), e);
        }
    }
}
