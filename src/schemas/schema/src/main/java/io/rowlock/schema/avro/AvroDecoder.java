package io.rowlock.schema.avro;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rowlock.schema.common.FieldPath;
import io.rowlock.schema.common.JsonOutput;
import io.rowlock.schema.common.Limits;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/**
 * Converts Avro's binary encoding to JSON. Unlike Avro's datum readers, it never allocates what a length in the record
 * claims, and never loads a class that a schema names.
 *
 * <p>A union appears as its value. Where that hides the branch, a record names itself in a member. Any other value is
 * named in a member of the record around it, so that its own path stays the same. Outside of records, it is wrapped.
 */
final class AvroDecoder {

    /** Printing takes quadratic time, so longer decimals are shown as bytes. */
    static final int DECIMAL_BYTES_MAX = 128;

    /** The member of a wrapper that has the value. */
    static final String VALUE = "@value";

    private final byte[] payload;
    private final ByteArrayInputStream bytes;
    private final BinaryDecoder input;
    private final JsonOutput output;
    private final JsonGenerator json;
    private final IdentityHashMap<Schema, UnionBranches> unions = new IdentityHashMap<>();

    /** The members that name branches, until the fields that contain those branches end. */
    private final List<Map.Entry<String, String>> branchNames = new ArrayList<>();

    private long branchNamesLength;
    private int openRecords;

    private AvroDecoder(byte[] payload, JsonOutput output) {
        this.payload = payload;
        this.bytes = new ByteArrayInputStream(payload);
        this.input = DecoderFactory.get().directBinaryDecoder(bytes, null);
        this.output = output;
        this.json = output.json();
    }

    static void decode(Schema schema, byte[] payload, JsonOutput output) throws IOException {
        if (schema.getType() == Schema.Type.BYTES && schema.getLogicalType() == null) {
            // Confluent's serializers write such a value without its length.
            output.json().writeBinary(payload);
            return;
        }
        AvroDecoder decoder = new AvroDecoder(payload, output);
        try {
            decoder.value(schema, FieldPath.ROOT);
        } catch (EOFException e) {
            throw new IOException("It ends in the middle of a value.", e);
        }
        if (decoder.bytes.available() > 0) {
            throw new IOException(decoder.bytes.available() + " bytes follow its last value.");
        }
    }

    /** @param path starts at the innermost record */
    private void value(Schema schema, FieldPath path) throws IOException {
        switch (schema.getType()) {
            case NULL -> json.writeNull();
            case BOOLEAN -> json.writeBoolean(input.readBoolean());
            case INT, LONG, FLOAT, DOUBLE, BYTES, FIXED, ENUM -> write(scalar(schema));
            case STRING -> {
                long length = input.readLong();
                output.writeUtf8(new ByteArrayInputStream(payload, skip(length), (int) length), (int) length);
            }
            case UNION -> union(schema, path);
            case ARRAY -> {
                json.writeStartArray();
                blocks(schema.getElementType(), false, path);
                json.writeEndArray();
            }
            case MAP -> {
                json.writeStartObject();
                blocks(schema.getValueType(), true, path);
                json.writeEndObject();
            }
            case RECORD -> record(schema, false);
        }
    }

    private void record(Schema schema, boolean named) throws IOException {
        json.writeStartObject();
        if (named) {
            output.writeType(schema.getFullName());
        }
        openRecords++;
        int outer = branchNames.size();
        for (Schema.Field field : schema.getFields()) {
            json.writeFieldName(field.name());
            value(field.schema(), FieldPath.ROOT.field(field.name()));
            if (branchNames.size() > outer) {
                List<Map.Entry<String, String>> own = branchNames.subList(outer, branchNames.size());
                for (Map.Entry<String, String> member : own) {
                    output.allowMember(
                            member.getKey().length() + member.getValue().length());
                    json.writeStringField(member.getKey(), member.getValue());
                }
                own.clear();
            }
        }
        openRecords--;
        json.writeEndObject();
    }

    private void union(Schema union, FieldPath path) throws IOException {
        Schema branch = choose(union.getTypes(), "union branch");
        boolean complete = output.form() == JsonOutput.Form.COMPLETE;
        if (output.form() == JsonOutput.Form.DISCARDED || !UnionBranches.hasChoice(union.getTypes())) {
            value(branch, path);
            return;
        }
        UnionBranches branches = unions.computeIfAbsent(union, UnionBranches::new);
        if (branch.getType() == Schema.Type.RECORD) {
            record(branch, complete ? branches.hasSeveralObjects() : branches.resemblesEarlier(branch));
            return;
        }
        Object scalar = complete && branches.isOneOfSeveralScalars(branch) ? scalar(branch) : null;
        boolean named = scalar == null
                ? complete && branch.getType() == Schema.Type.MAP && branches.hasSeveralObjects()
                : branches.needsName(branch, scalar);
        boolean wrapped = named && openRecords == 0;
        if (wrapped) {
            json.writeStartObject();
            output.writeType(branch.getFullName());
            json.writeFieldName(VALUE);
        } else if (named) {
            nameLater(path.below(0) + JsonOutput.TYPE, branch);
        }
        if (scalar == null) {
            value(branch, path);
        } else {
            write(scalar);
        }
        if (wrapped) {
            json.writeEndObject();
        }
    }

    private void nameLater(String member, Schema branch) throws IOException {
        branchNamesLength += member.length();
        if (branchNames.size() >= Limits.ELEMENTS || branchNamesLength > Limits.RECORD_LENGTH) {
            throw new IOException("Naming the branches of its unions takes more than " + Limits.ELEMENTS
                    + " members for one field, or " + Limits.RECORD_LENGTH + " characters.");
        }
        branchNames.add(Map.entry(member, branch.getFullName()));
    }

    private void blocks(Schema element, boolean keyed, FieldPath path) throws IOException {
        int index = 0;
        for (long count = input.readLong(); count != 0; count = input.readLong()) {
            if (count < 0) {
                input.readLong(); // The block's size in bytes.
            }
            for (long left = count; left != 0; left -= Long.signum(count)) {
                if (keyed) {
                    String key = string();
                    json.writeFieldName(key);
                    value(element, path.field(key));
                } else {
                    value(element, path.element(index++));
                }
            }
        }
    }

    /** Reads a value as the String or Number that JSON has for it. */
    private Object scalar(Schema schema) throws IOException {
        return switch (schema.getType()) {
            case INT -> integer(input.readInt(), schema.getLogicalType());
            case LONG -> integer(input.readLong(), schema.getLogicalType());
            case FLOAT -> floatingPoint(input.readFloat());
            case DOUBLE -> floatingPoint(input.readDouble());
            case BYTES -> binary(input.readLong(), schema.getLogicalType());
            case FIXED -> binary(schema.getFixedSize(), schema.getLogicalType());
            case ENUM -> choose(schema.getEnumSymbols(), "enum symbol");
            default -> string();
        };
    }

    private void write(Object scalar) throws IOException {
        if (scalar instanceof String text) {
            json.writeString(text);
        } else {
            json.writeNumber(scalar.toString());
        }
    }

    private static Object floatingPoint(Number value) {
        return Double.isFinite(value.doubleValue()) ? value : value.toString();
    }

    private static Object integer(long value, LogicalType logical) {
        return switch (logical == null ? "" : logical.getName()) {
            case "date" -> LocalDate.ofEpochDay(value).toString();
            case "timestamp-millis" -> timestamp(value, ChronoUnit.MILLIS);
            case "timestamp-micros" -> timestamp(value, ChronoUnit.MICROS);
            case "timestamp-nanos" -> timestamp(value, ChronoUnit.NANOS);
            default -> value;
        };
    }

    private static String timestamp(long value, ChronoUnit unit) {
        return Instant.EPOCH.plus(value, unit).toString();
    }

    private Object binary(long length, LogicalType logical) throws IOException {
        int start = skip(length);
        byte[] value = Arrays.copyOfRange(payload, start, start + (int) length);
        return logical instanceof LogicalTypes.Decimal decimal && length > 0 && length <= DECIMAL_BYTES_MAX
                ? new BigDecimal(new BigInteger(value), decimal.getScale())
                : Base64.getEncoder().encodeToString(value);
    }

    private <T> T choose(List<T> choices, String what) throws IOException {
        int index = input.readInt();
        if (index < 0 || index >= choices.size()) {
            throw new IOException("It has %s %s, but the schema has only %s.".formatted(what, index, choices.size()));
        }
        return choices.get(index);
    }

    private String string() throws IOException {
        long length = input.readLong();
        return output.text(ByteBuffer.wrap(payload, skip(length), (int) length));
    }

    /** Returns the offset of the skipped bytes. */
    private int skip(long length) throws IOException {
        if (length < 0 || length > bytes.available()) {
            throw new IOException("A value has length %s, but %s bytes remain.".formatted(length, bytes.available()));
        }
        int start = payload.length - bytes.available();
        bytes.skipNBytes(length);
        return start;
    }
}
