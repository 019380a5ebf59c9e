package io.rowlock.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.rowlock.schema.common.Budget;
import io.rowlock.schema.common.Limits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the messages of two files by name, and their fields by number. Imported messages count where fields use them. */
final class ProtobufCompatibility {

    private record Pair(Descriptor reader, Descriptor writer) {}

    private final Budget budget;
    private final Set<Pair> seen = new HashSet<>();
    private final Deque<Pair> pending = new ArrayDeque<>();
    private final List<String> problems = new ArrayList<>();

    private ProtobufCompatibility(Budget budget) {
        this.budget = budget;
    }

    static Stream<String> check(FileDescriptor reader, FileDescriptor writer, Budget budget) {
        if (!reader.getPackage().equals(writer.getPackage())) {
            return Stream.of("package: the reader's is \"%s\", but the writer's is \"%s\" (PACKAGE_CHANGED)"
                    .formatted(reader.getPackage(), writer.getPackage()));
        }
        ProtobufCompatibility check = new ProtobufCompatibility(budget);
        check.messages(reader.getMessageTypes(), writer.getMessageTypes());
        while (!check.pending.isEmpty() && check.problems.size() < Limits.MESSAGES) {
            Pair next = check.pending.remove();
            check.fields(next.reader(), next.writer());
            check.oneofs(next.reader(), next.writer());
        }
        return check.problems.stream();
    }

    private void messages(List<Descriptor> readers, List<Descriptor> writers) {
        Map<String, Descriptor> byName =
                readers.stream().collect(Collectors.toMap(Descriptor::getName, Function.identity()));
        for (Descriptor writer : writers) {
            Descriptor reader = byName.get(writer.getName());
            if (writer.getOptions().getMapEntry()) {
                continue;
            }
            if (reader == null) {
                report(writer.getFullName(), "the reader lacks this message", "MESSAGE_REMOVED");
            } else {
                enqueue(reader, writer);
                messages(reader.getNestedTypes(), writer.getNestedTypes());
            }
        }
    }

    private void enqueue(Descriptor reader, Descriptor writer) {
        Pair pair = new Pair(reader, writer);
        if (!reader.equals(writer) && seen.add(pair)) {
            budget.spend(
                    1L + reader.toProto().getFieldCount() + writer.toProto().getFieldCount());
            pending.add(pair);
        }
    }

    private void fields(Descriptor reader, Descriptor writer) {
        for (FieldDescriptor field : reader.getFields()) {
            FieldDescriptor written = writer.findFieldByNumber(field.getNumber());
            if (field.isRequired() && (written == null || !written.isRequired())) {
                report(field, "the reader requires this field, but the writer does not", "REQUIRED_FIELD_ADDED");
            }
            if (written != null) {
                field(field, written);
            }
        }
        for (FieldDescriptor written : writer.getFields()) {
            if (written.isRequired() && reader.findFieldByNumber(written.getNumber()) == null) {
                report(written, "the reader lacks this required field", "REQUIRED_FIELD_REMOVED");
            }
        }
    }

    private void field(FieldDescriptor reader, FieldDescriptor writer) {
        boolean message = reader.getJavaType() == JavaType.MESSAGE;
        if (message != (writer.getJavaType() == JavaType.MESSAGE) || reader.isMapField() != writer.isMapField()) {
            reportTypes(reader, writer, "FIELD_KIND_CHANGED");
        } else if (encoding(reader) != encoding(writer)) {
            reportTypes(reader, writer, message ? "FIELD_KIND_CHANGED" : "FIELD_SCALAR_KIND_CHANGED");
        } else if (!holdsEveryValue(reader.getType(), writer.getType())) {
            reportTypes(reader, writer, "FIELD_SCALAR_NARROWED");
        } else if (message && !reader.isMapField() && !localName(reader).equals(localName(writer))) {
            reportTypes(reader, writer, "FIELD_NAMED_TYPE_CHANGED");
        } else if (message) {
            enqueue(reader.getMessageType(), writer.getMessageType());
        } else if (reader.isRepeated() != writer.isRepeated()
                && encoding(reader) != FieldDescriptor.Type.BYTES
                && (writer.isRepeated() || hasLabel(writer))) {
            report(
                    reader,
                    "this numeric field is repeated only in the " + (reader.isRepeated() ? "reader" : "writer"),
                    "FIELD_NUMERIC_LABEL_CHANGED");
        }
    }

    /** An imported message may move to another package, because a record does not contain the name. */
    private static String localName(FieldDescriptor field) {
        Descriptor type = field.getMessageType();
        String prefix = type.getFile().getPackage();
        return type.getFullName().substring(prefix.isEmpty() ? 0 : prefix.length() + 1);
    }

    /** Confluent's registry lets a numeric field become repeated only if it had no label. */
    private static boolean hasLabel(FieldDescriptor field) {
        boolean proto2 = Set.of("", "proto2").contains(field.getFile().toProto().getSyntax());
        return field.toProto().getProto3Optional() || (proto2 && field.getContainingOneof() == null);
    }

    /** For two types of one {@linkplain #encoding encoding}. Protobuf would truncate a value, change its sign, or reject its bytes. */
    private static boolean holdsEveryValue(FieldDescriptor.Type reader, FieldDescriptor.Type writer) {
        return reader == writer
                || switch (writer) {
                    case BOOL, SINT32, STRING -> true;
                    case INT32, ENUM ->
                        reader == FieldDescriptor.Type.INT32
                                || reader == FieldDescriptor.Type.ENUM
                                || reader == FieldDescriptor.Type.INT64;
                    case UINT32 -> reader == FieldDescriptor.Type.INT64 || reader == FieldDescriptor.Type.UINT64;
                    default -> false;
                };
    }

    /** Returns one type of the group whose members have the same encoding. */
    private static FieldDescriptor.Type encoding(FieldDescriptor field) {
        return switch (field.getType()) {
            case INT32, UINT32, INT64, UINT64, BOOL, ENUM -> FieldDescriptor.Type.INT64;
            case SINT32, SINT64 -> FieldDescriptor.Type.SINT64;
            case FIXED32, SFIXED32 -> FieldDescriptor.Type.FIXED32;
            case FIXED64, SFIXED64 -> FieldDescriptor.Type.FIXED64;
            case STRING, BYTES -> FieldDescriptor.Type.BYTES;
            case FLOAT, DOUBLE, MESSAGE, GROUP -> field.getType();
        };
    }

    private void oneofs(Descriptor reader, Descriptor writer) {
        Map<String, OneofDescriptor> byName = writer.getRealOneofs().stream()
                .collect(Collectors.toMap(OneofDescriptor::getName, Function.identity()));
        for (OneofDescriptor oneof : reader.getRealOneofs()) {
            OneofDescriptor previous = byName.get(oneof.getName());
            List<FieldDescriptor> written = oneof.getFields().stream()
                    .map(field -> writer.findFieldByNumber(field.getNumber()))
                    .filter(Objects::nonNull)
                    .toList();
            if (previous != null) {
                existingOneof(oneof, previous, written);
            } else if (written.size() > 1 && !areExclusive(written)) {
                report(
                        oneof.getFullName(),
                        "the writer may set several fields of this oneof",
                        "MULTIPLE_FIELDS_MOVED_TO_ONEOF");
            }
        }
    }

    private void existingOneof(OneofDescriptor reader, OneofDescriptor writer, List<FieldDescriptor> written) {
        for (FieldDescriptor field : written) {
            if (!writer.equals(field.getContainingOneof())) {
                report(
                        field,
                        "only the reader has this field in the oneof " + reader.getName(),
                        "FIELD_MOVED_TO_EXISTING_ONEOF");
            }
        }
        for (FieldDescriptor field : writer.getFields()) {
            if (reader.getContainingType().findFieldByNumber(field.getNumber()) == null) {
                report(field, "the reader's oneof " + reader.getName() + " lacks this field", "ONEOF_FIELD_REMOVED");
            }
        }
    }

    private static boolean areExclusive(List<FieldDescriptor> fields) {
        OneofDescriptor oneof = fields.get(0).getContainingOneof();
        return oneof != null && fields.stream().allMatch(field -> oneof.equals(field.getContainingOneof()));
    }

    private void reportTypes(FieldDescriptor reader, FieldDescriptor writer, String code) {
        report(
                reader,
                "the reader's type is %s, but the writer's is %s".formatted(describe(reader), describe(writer)),
                code);
    }

    private static String describe(FieldDescriptor field) {
        return field.isMapField()
                ? "a map"
                : (field.getType() == FieldDescriptor.Type.GROUP ? "group " : "") + Names.ofType(field);
    }

    private void report(FieldDescriptor field, String cause, String code) {
        report(field.getFullName() + " = " + field.getNumber(), cause, code);
    }

    private void report(String path, String cause, String code) {
        problems.add(path + ": " + cause + " (" + code + ")");
    }
}
