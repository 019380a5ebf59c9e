package io.rowlock.connector.serde;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.vertx.core.json.Json;
import io.vertx.core.json.jackson.DatabindCodec;
import java.io.IOException;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** The application's {@link ObjectMapper}, or else that of Vert.x. Loaded only with Jackson. */
record JacksonLibrary(ObjectMapper mapper, boolean matchesVertx) implements JsonLibrary {

    static JsonLibrary of(ChannelJson.Beans beans) {
        // Quarkus replaces Vert.x's codec with one that has the application's settings.
        return beans.find(ObjectMapper.class)
                .map(own -> new JacksonLibrary((ObjectMapper) own, !(Json.CODEC instanceof DatabindCodec)))
                .orElseGet(() -> new JacksonLibrary(DatabindCodec.mapper(), true));
    }

    @Override
    public byte[] write(@Nullable Object value) throws IOException {
        return mapper.writeValueAsBytes(value);
    }

    @Override
    public Object read(byte[] bytes, Type type) throws IOException {
        return mapper.readValue(bytes, mapper.constructType(type));
    }

    @Override
    public SealedJson sealedJson() {
        return new JacksonSealedJson(mapper);
    }
}
