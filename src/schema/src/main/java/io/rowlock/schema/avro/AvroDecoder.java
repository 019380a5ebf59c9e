package io.rowlock.schema.avro;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/**
 * Converts Avro's binary encoding to JSON. Unlike Avro's datum readers, it never allocates what a length in the record
 * claims, and never loads a class that a schema names.
 */
final class AvroDecoder {

    /** Printing takes quadratic time, so longer decimals are shown as bytes. */
    static final int DECIMAL_BYTES_MAX = 128;

    private final ByteArrayInputStream bytes;
    private final BinaryDecoder input;
    private final JsonGenerator json;

    private AvroDecoder(byte[] payload, JsonGenerator json) {
        this.bytes = new ByteArrayInputStream(payload);
        this.input = DecoderFactory.get().directBinaryDecoder(bytes, null);
        this.json = json;
    }

    static void decode(Schema schema, byte[] payload, JsonGenerator json) throws IOException {
        if (schema.getType() == Schema.Type.BYTES && schema.getLogicalType() == null) {
            // Confluent's serializers write such a value without its length.
            json.writeBinary(payload);
            return;
        }
        AvroDecoder decoder = new AvroDecoder(payload, json);
        try {
            decoder.value(schema);
        } catch (EOFException e) {
            throw new IOException("It ends in the middle of a value.", e);
        }
        if (decoder.bytes.available() > 0) {
            throw new IOException(decoder.bytes.available() + " bytes follow its last value.");
        }
    }

    private void value(Schema schema) throws IOException {
        switch (schema.getType()) {
            case NULL -> json.writeNull();
            case BOOLEAN -> json.writeBoolean(input.readBoolean());
            case INT -> integer(input.readInt(), schema.getLogicalType());
            case LONG -> integer(input.readLong(), schema.getLogicalType());
            case FLOAT -> json.writeNumber(input.readFloat());
            case DOUBLE -> json.writeNumber(input.readDouble());
            case STRING -> json.writeString(string());
            case BYTES -> binary(read(input.readLong()), schema.getLogicalType());
            case FIXED -> binary(read(schema.getFixedSize()), schema.getLogicalType());
            case ENUM -> json.writeString(choose(schema.getEnumSymbols(), "enum symbol"));
            case UNION -> value(choose(schema.getTypes(), "union branch"));
            case ARRAY -> {
                json.writeStartArray();
                blocks(schema.getElementType(), false);
                json.writeEndArray();
            }
            case MAP -> {
                json.writeStartObject();
                blocks(schema.getValueType(), true);
                json.writeEndObject();
            }
            case RECORD -> {
                json.writeStartObject();
                for (Schema.Field field : schema.getFields()) {
                    json.writeFieldName(field.name());
                    value(field.schema());
                }
                json.writeEndObject();
            }
        }
    }

    private void blocks(Schema element, boolean keyed) throws IOException {
        for (long count = input.readLong(); count != 0; count = input.readLong()) {
            if (count < 0) {
                input.readLong(); // The block's size in bytes.
            }
            for (long left = count; left != 0; left -= Long.signum(count)) {
                if (keyed) {
                    json.writeFieldName(string());
                }
                value(element);
            }
        }
    }

    private void integer(long value, LogicalType logical) throws IOException {
        switch (logical == null ? "" : logical.getName()) {
            case "date" -> json.writeString(LocalDate.ofEpochDay(value).toString());
            case "timestamp-millis" -> timestamp(value, ChronoUnit.MILLIS);
            case "timestamp-micros" -> timestamp(value, ChronoUnit.MICROS);
            case "timestamp-nanos" -> timestamp(value, ChronoUnit.NANOS);
            default -> json.writeNumber(value);
        }
    }

    private void timestamp(long value, ChronoUnit unit) throws IOException {
        json.writeString(Instant.EPOCH.plus(value, unit).toString());
    }

    private void binary(byte[] value, LogicalType logical) throws IOException {
        if (logical instanceof LogicalTypes.Decimal decimal && value.length > 0 && value.length <= DECIMAL_BYTES_MAX) {
            json.writeNumber(new BigDecimal(new BigInteger(value), decimal.getScale()));
        } else {
            json.writeBinary(value);
        }
    }

    private <T> T choose(List<T> choices, String what) throws IOException {
        int index = input.readInt();
        if (index < 0 || index >= choices.size()) {
            throw new IOException("It has %s %s, but the schema has only %s.".formatted(what, index, choices.size()));
        }
        return choices.get(index);
    }

    private String string() throws IOException {
        return new String(read(input.readLong()), StandardCharsets.UTF_8);
    }

    private byte[] read(long length) throws IOException {
        if (length < 0 || length > bytes.available()) {
            throw new IOException("A value has length %s, but %s bytes remain.".formatted(length, bytes.available()));
        }
        return bytes.readNBytes((int) length);
    }
}
