package io.rowlock.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.cli.terminal.Row;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.RecordHeader;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A record as one line of JSON. A key or value that is not UTF-8 goes into a field with the suffix {@code Base64}. */
final class RecordJson {

    private static final String BASE64 = "Base64";
    private static final String SCHEMA_ID = "SchemaId";

    private final JsonProvider provider = JsonProvider.provider();

    static Row format(PrintedRecord printed) {
        IncomingRecord record = printed.source();
        Row row = new Row()
                .with("topic", record.topic())
                .with("partition", record.partition())
                .with("offset", record.offset())
                .with("timestamp", record.timestampMillis());
        withField(row, "key", record.key(), printed.decodedKey());
        return withField(row, "value", record.value(), printed.decodedValue())
                .with(
                        "headers",
                        record.headers().stream()
                                .map(header ->
                                        withBytes(new Row().with("name", header.name()), "value", header.value()))
                                .toList());
    }

    private static Row withField(
            Row row, String name, byte @Nullable [] bytes, PrintedRecord.@Nullable Decoded decoded) {
        return decoded == null
                ? withBytes(row, name, bytes)
                : row.with(name, new Row.Json(decoded.json())).with(name + SCHEMA_ID, decoded.schemaId());
    }

    private static Row withBytes(Row row, String name, byte @Nullable [] bytes) {
        if (bytes == null) {
            return row.with(name, null);
        }
        String text = new String(bytes, UTF_8);
        return Arrays.equals(text.getBytes(UTF_8), bytes)
                ? row.with(name, text)
                : row.with(name + BASE64, Base64.getEncoder().encodeToString(bytes));
    }

    /**
     * Reads the key, value, headers, timestamp and partition. A key or value that is an object, an array or a number becomes its JSON text,
     * unless it is the HTTP API's object with only the field {@code base64}.
     *
     * @throws IllegalArgumentException if the line is not such a record
     */
    OutgoingRecord parse(byte[] line, String topic) {
        JsonObject object = readObject(line);
        if (!object.containsKey("value") && !object.containsKey("value" + BASE64)) {
            throw new IllegalArgumentException("it has no field \"value\". For a tombstone, write \"value\":null");
        }
        List<RecordHeader> headers = new ArrayList<>();
        if (!(object.getOrDefault("headers", JsonValue.EMPTY_JSON_ARRAY) instanceof JsonArray array)) {
            throw new IllegalArgumentException("\"headers\" is not an array");
        }
        for (JsonValue each : array) {
            if (!(each instanceof JsonObject header && header.get("name") instanceof JsonString name)) {
                throw new IllegalArgumentException("a header is not an object with a \"name\"");
            }
            headers.add(new RecordHeader(utf8("name", name.getString()), bytes(header, "value", header::toString)));
        }
        Supplier<String> source = () -> new String(line, UTF_8);
        return new OutgoingRecord(
                topic,
                partition(object),
                timestamp(object),
                bytes(object, "key", source),
                bytes(object, "value", source),
                headers);
    }

    private JsonObject readObject(byte[] line) {
        if (new String(line, UTF_8).stripLeading().startsWith("[")) {
            throw new IllegalArgumentException(
                    "it begins a JSON array, but each line must be one object. Convert the file with jq -c '.[]'");
        }
        // The brackets make the parser reject text after the object.
        try (JsonReader reader =
                provider.createReader(new StringReader("[" + UTF_8.newDecoder().decode(ByteBuffer.wrap(line)) + "]"))) {
            JsonArray values = reader.readArray();
            if (values.size() == 1 && values.get(0) instanceof JsonObject object) {
                return object;
            }
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("it is not UTF-8", e);
        } catch (RuntimeException e) {
            // The parser reports its limits, such as the depth, with a plain RuntimeException.
            throw new IllegalArgumentException("it is not JSON. Each line must be one complete object", e);
        }
        throw new IllegalArgumentException("it is not one JSON object");
    }

    private static @Nullable Integer partition(JsonObject object) {
        return object.get("partition") instanceof JsonNumber number
                        && number.toString().matches("\\d{1,9}")
                ? number.intValue()
                : null;
    }

    private static @Nullable Long timestamp(JsonObject object) {
        JsonValue value = object.getOrDefault("timestamp", JsonValue.NULL);
        if (value instanceof JsonNumber number
                && number.isIntegral()
                && number.bigIntegerValue().bitLength() < Long.SIZE) {
            return number.longValue() < 0 ? null : number.longValue();
        }
        if (value.equals(JsonValue.NULL)) {
            return null;
        }
        // The HTTP API writes timestamps as strings.
        if (value instanceof JsonString text && text.getString().matches("-1|\\d{1,18}")) {
            return text.getString().equals("-1") ? null : Long.valueOf(text.getString());
        }
        throw new IllegalArgumentException("\"timestamp\" is not a number of milliseconds");
    }

    /** @param source the text of the object */
    private byte @Nullable [] bytes(JsonObject object, String name, Supplier<String> source) {
        if (object.containsKey(name + BASE64)) {
            if (object.get(name + BASE64) instanceof JsonString encoded) {
                return Base64.getDecoder().decode(encoded.getString());
            }
            throw new IllegalArgumentException("\"" + name + BASE64 + "\" is not a string");
        }
        JsonValue value = object.getOrDefault(name, JsonValue.NULL);
        // A decoded string keeps its quotes, and a decoded null is no tombstone.
        boolean decoded = object.containsKey(name + SCHEMA_ID);
        if (!decoded && value.equals(JsonValue.NULL)) {
            return null;
        }
        if (!decoded
                && value instanceof JsonObject form
                && form.size() == 1
                && form.get("base64") instanceof JsonString encoded) {
            return Base64.getDecoder().decode(encoded.getString());
        }
        return utf8(
                        name,
                        !decoded && value instanceof JsonString text
                                ? text.getString()
                                : JsonFieldText.of(provider, source.get(), name))
                .getBytes(UTF_8);
    }

    /** Java would write a question mark for half of a surrogate pair. */
    private static String utf8(String name, String text) {
        if (!UTF_8.newEncoder().canEncode(text)) {
            throw new IllegalArgumentException("\"" + name + "\" has half of a surrogate pair");
        }
        return text;
    }
}
