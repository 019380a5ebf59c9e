package io.rowlock.schema.protobuf;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.StructProto;
import com.google.protobuf.Timestamp;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import com.google.protobuf.WrappersProto;
import io.rowlock.schema.common.JsonOutput;
import io.rowlock.schema.common.Limits;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Converts Protobuf's binary encoding to JSON, one level at a time. A DynamicMessage would need time and memory for every
 * declared field of every message in the record.
 *
 * <p>A raw value is a Long for a varint or 64 bits, an Integer for 32 bits, a ByteString, or a group's UnknownFieldSet.
 */
final class ProtobufDecoder {

    /** Estimates of the memory of a value, and of the lists that hold a field's values or a group's fields. */
    private static final int VALUE_BYTES = 32;

    private static final int FIELD_BYTES = 256;

    private final JsonOutput output;
    private final JsonGenerator json;

    /** The numbers of each type's fields that have no presence. A serializer omits them if they are zero or empty. */
    private final Map<Descriptor, List<Integer>> implicitFields = new HashMap<>();

    /** The memory of the current message and of those around it. */
    private long held;

    ProtobufDecoder(JsonOutput output) {
        this.output = output;
        this.json = output.json();
    }

    /** Returns the memory that a message takes once it is split, and fails if the bytes are no sequence of fields. */
    static long weigh(ByteString message) throws IOException {
        CodedInputStream input = message.newCodedInput();
        long bytes = 0;
        int previous = 0;
        for (int tag = input.readTag(); tag != 0; previous = tag, tag = input.readTag()) {
            int wireType = WireFormat.getTagWireType(tag);
            boolean group = wireType == WireFormat.WIRETYPE_START_GROUP;
            bytes += tag == previous && !group ? VALUE_BYTES : FIELD_BYTES;
            if (!group && wireType != WireFormat.WIRETYPE_END_GROUP) {
                input.skipField(tag);
            }
        }
        return bytes;
    }

    private void hold(long bytes) throws IOException {
        held += bytes;
        if (held > Limits.DECODING_BYTES) {
            throw new IOException("Its fields take more than " + Limits.DECODING_BYTES + " bytes of memory.");
        }
    }

    /** Splits a message into its fields without copying them. */
    private UnknownFieldSet split(ByteString message) throws IOException {
        hold(weigh(message));
        CodedInputStream input = message.newCodedInput();
        input.enableAliasing(true);
        UnknownFieldSet fields = UnknownFieldSet.parseFrom(input);
        input.checkLastTagWas(0);
        return fields;
    }

    /** Whether the type appears as a JSON value of its own, instead of an object with its fields. */
    static boolean isPlainValue(Descriptor type) {
        return type.equals(Timestamp.getDescriptor())
                || type.getFile().equals(WrappersProto.getDescriptor())
                || type.getFile().equals(StructProto.getDescriptor());
    }

    /** Writes a record's message, with the name of its type unless that is the file's first. */
    void record(Descriptor type, ByteString message) throws IOException {
        boolean first = type.getIndex() == 0 && type.getContainingType() == null;
        if (first || isPlainValue(type) || output.form() != JsonOutput.Form.COMPLETE) {
            message(type, message);
        } else {
            json.writeStartObject();
            output.writeType(type.getFullName());
            members(type, effectiveFields(type, message));
            json.writeEndObject();
        }
    }

    /** Concatenated messages can have several fields of one oneof. Only the last of them counts. */
    private UnknownFieldSet effectiveFields(Descriptor type, ByteString message) throws IOException {
        UnknownFieldSet fields = split(message);
        if (output.form() != JsonOutput.Form.COMPLETE || type.getRealOneofs().isEmpty()) {
            return fields;
        }
        Map<OneofDescriptor, Integer> last = new HashMap<>();
        Set<Integer> replaced = new HashSet<>();
        CodedInputStream input = message.newCodedInput();
        for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
            input.skipField(tag);
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (field != null && field.getContainingOneof() != null) {
                last.put(field.getContainingOneof(), field.getNumber());
                replaced.add(field.getNumber());
            }
        }
        last.values().forEach(replaced::remove);
        if (replaced.isEmpty()) {
            return fields;
        }
        UnknownFieldSet.Builder effective = fields.toBuilder();
        replaced.forEach(effective::clearField);
        return effective.build();
    }

    private void message(Descriptor type, ByteString message) throws IOException {
        long outer = held;
        message(type, effectiveFields(type, message));
        held = outer;
    }

    private void message(Descriptor type, UnknownFieldSet fields) throws IOException {
        if (type.equals(Timestamp.getDescriptor())) {
            timestamp(type, fields);
        } else if (isPlainValue(type)) {
            // These types stand for the value of their one field.
            FieldDescriptor set = type.getFields().stream()
                    .filter(field -> fields.hasField(field.getNumber()))
                    .findFirst()
                    .orElse(type.findFieldByNumber(1));
            field(set, fields);
        } else {
            json.writeStartObject();
            members(type, fields);
            json.writeEndObject();
        }
    }

    private void members(Descriptor type, UnknownFieldSet fields) throws IOException {
        SortedSet<Integer> numbers = new TreeSet<>(fields.asMap().keySet());
        int present = numbers.size();
        if (output.form() == JsonOutput.Form.COMPLETE) {
            numbers.addAll(implicitFields.computeIfAbsent(type, ProtobufDecoder::withoutPresence));
        }
        long ofDefaults = (long) VALUE_BYTES * (numbers.size() - present);
        hold(ofDefaults);
        for (int number : numbers) {
            FieldDescriptor field = type.findFieldByNumber(number);
            if (field == null) {
                json.writeBinaryField(
                        Integer.toString(number),
                        fields.getField(number).toByteString(number).toByteArray());
            } else {
                if (!fields.hasField(number)) {
                    output.allowMember(field.getName().length() + defaultLength(field));
                }
                json.writeFieldName(field.getName());
                field(field, fields);
            }
        }
        held -= ofDefaults;
    }

    private static List<Integer> withoutPresence(Descriptor type) {
        return type.getFields().stream()
                .filter(field -> !field.hasPresence())
                .map(FieldDescriptor::getNumber)
                .toList();
    }

    private static int defaultLength(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.ENUM
                ? field.getEnumType().getValues().get(0).getName().length()
                : "false".length();
    }

    private void timestamp(Descriptor type, UnknownFieldSet fields) throws IOException {
        long seconds = (Long) single(type.findFieldByNumber(Timestamp.SECONDS_FIELD_NUMBER), fields);
        long nanos = (Long) single(type.findFieldByNumber(Timestamp.NANOS_FIELD_NUMBER), fields);
        try {
            json.writeString(Instant.ofEpochSecond(seconds, nanos).toString());
        } catch (DateTimeException | ArithmeticException e) {
            throw new IOException("A timestamp of " + seconds + " seconds is out of range.", e);
        }
    }

    private void field(FieldDescriptor field, UnknownFieldSet fields) throws IOException {
        if (field.isMapField()) {
            FieldDescriptor key = field.getMessageType().findFieldByNumber(1);
            json.writeStartObject();
            for (Object raw : values(field, fields)) {
                long outer = held;
                UnknownFieldSet entry = split((ByteString) raw);
                json.writeFieldName(scalar(key, single(key, entry)));
                field(field.getMessageType().findFieldByNumber(2), entry);
                held = outer;
            }
            json.writeEndObject();
        } else if (field.isRepeated()) {
            json.writeStartArray();
            for (Object raw : values(field, fields)) {
                value(field, raw);
            }
            json.writeEndArray();
        } else {
            value(field, single(field, fields));
        }
    }

    private void value(FieldDescriptor field, Object raw) throws IOException {
        switch (field.getJavaType()) {
            case MESSAGE -> {
                if (raw instanceof UnknownFieldSet group) {
                    message(field.getMessageType(), group);
                } else {
                    message(field.getMessageType(), (ByteString) raw);
                }
            }
            case BYTE_STRING -> json.writeBinary(((ByteString) raw).toByteArray());
            case FLOAT -> json.writeNumber(Float.intBitsToFloat((Integer) raw));
            case DOUBLE -> json.writeNumber(Double.longBitsToDouble((Long) raw));
            case ENUM -> enumValue(field, ((Long) raw).intValue());
            case INT, BOOLEAN -> json.writeRawValue(scalar(field, raw));
            // Protobuf's JSON mapping has 64-bit integers as strings.
            case LONG -> json.writeString(scalar(field, raw));
            case STRING -> output.writeUtf8(((ByteString) raw).newInput(), ((ByteString) raw).size());
        }
    }

    private void enumValue(FieldDescriptor field, int number) throws IOException {
        EnumValueDescriptor value = field.getEnumType().findValueByNumber(number);
        if (field.getEnumType().getFile().equals(StructProto.getDescriptor())) {
            json.writeNull();
        } else if (value == null) {
            json.writeNumber(number);
        } else {
            json.writeString(value.getName());
        }
    }

    /** Formats a value of a type that can be the key of a map. */
    private String scalar(FieldDescriptor field, Object raw) throws IOException {
        if (raw instanceof ByteString string) {
            return output.text(string.asReadOnlyByteBuffer());
        }
        long bits = ((Number) raw).longValue();
        return switch (field.getType()) {
            case BOOL -> Boolean.toString(bits != 0);
            case INT32, SFIXED32 -> Integer.toString((int) bits);
            case UINT32, FIXED32 -> Integer.toUnsignedString((int) bits);
            case SINT32 -> Integer.toString(CodedInputStream.decodeZigZag32((int) bits));
            case UINT64, FIXED64 -> Long.toUnsignedString(bits);
            case SINT64 -> Long.toString(CodedInputStream.decodeZigZag64(bits));
            default -> Long.toString(bits);
        };
    }

    /** Returns the last value of a field, the merged parts of a message, or zero. */
    private Object single(FieldDescriptor field, UnknownFieldSet fields) throws IOException {
        List<?> values = values(field, fields);
        if (field.getType() == FieldDescriptor.Type.MESSAGE) {
            ByteString merged =
                    ByteString.copyFrom(fields.getField(field.getNumber()).getLengthDelimitedList());
            hold(values.size() > 1 ? merged.size() : 0);
            return merged;
        }
        if (!values.isEmpty()) {
            return values.get(values.size() - 1);
        }
        return switch (field.getLiteType().getWireType()) {
            case WireFormat.WIRETYPE_FIXED32 -> (Object) 0;
            case WireFormat.WIRETYPE_VARINT, WireFormat.WIRETYPE_FIXED64 -> (Object) 0L;
            default -> ByteString.EMPTY;
        };
    }

    private List<?> values(FieldDescriptor field, UnknownFieldSet fields) throws IOException {
        UnknownFieldSet.Field raw = fields.getField(field.getNumber());
        int wireType = field.getLiteType().getWireType();
        List<Object> values = new ArrayList<>(
                switch (wireType) {
                    case WireFormat.WIRETYPE_VARINT -> raw.getVarintList();
                    case WireFormat.WIRETYPE_FIXED32 -> raw.getFixed32List();
                    case WireFormat.WIRETYPE_FIXED64 -> raw.getFixed64List();
                    case WireFormat.WIRETYPE_START_GROUP -> raw.getGroupList();
                    default -> raw.getLengthDelimitedList();
                });
        List<ByteString> packed = field.isPackable() ? raw.getLengthDelimitedList() : List.of();
        int present = raw.getVarintList().size()
                + raw.getFixed32List().size()
                + raw.getFixed64List().size()
                + raw.getGroupList().size()
                + raw.getLengthDelimitedList().size();
        if (present != values.size() + packed.size()) {
            throw new IOException(
                    "The field " + field.getFullName() + " is not encoded as " + Names.ofType(field) + ".");
        }
        for (ByteString run : packed) {
            for (CodedInputStream input = run.newCodedInput(); !input.isAtEnd(); ) {
                hold(VALUE_BYTES);
                switch (wireType) {
                    case WireFormat.WIRETYPE_FIXED32 -> values.add(input.readFixed32());
                    case WireFormat.WIRETYPE_FIXED64 -> values.add(input.readFixed64());
                    default -> values.add(input.readRawVarint64());
                }
            }
        }
        return values;
    }
}
