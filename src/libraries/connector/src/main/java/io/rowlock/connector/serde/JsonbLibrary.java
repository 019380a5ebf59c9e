package io.rowlock.connector.serde;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbException;
import jakarta.json.bind.spi.JsonbProvider;
import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The application's {@link Jsonb}, or else one with the default settings. Loaded only with JSON-B. */
record JsonbLibrary(Jsonb jsonb) implements JsonLibrary {

    static JsonLibrary of(ChannelJson.Beans beans) {
        return new JsonbLibrary(beans.find(Jsonb.class).map(Jsonb.class::cast).orElseGet(JsonbBuilder::create));
    }

    static boolean hasProvider() {
        try {
            JsonbProvider.provider();
            return true;
        } catch (JsonbException missing) {
            return false;
        }
    }

    @Override
    public byte[] write(@Nullable Object value) {
        return (value == null ? "null" : jsonb.toJson(value)).getBytes(UTF_8);
    }

    /** Decodes the text here, because JSON-B cannot detect the encoding of a single byte, and rejects a byte order mark in a text. */
    @Override
    public Object read(byte[] bytes, Type type) throws IOException {
        String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        return jsonb.fromJson(text.startsWith("\uFEFF") ? text.substring(1) : text, type);
    }

    @Override
    public boolean matchesVertx() {
        return false;
    }

    @Override
    public SealedJson sealedJson() {
        return new JsonbSealedJson(this);
    }
}
