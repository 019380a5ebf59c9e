package io.rowlock.http.api;

import static io.rowlock.http.api.OpenApiGenerator.map;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import io.rowlock.admin.Acls;
import io.rowlock.admin.Position;
import io.rowlock.admin.json.Input;
import io.rowlock.admin.json.Int64;
import io.rowlock.admin.json.Schema;
import io.rowlock.protocol.acl.ResourceType;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the JSON Schemas of the OpenAPI document from records and their annotations. */
final class JsonSchemas {

    private static final int ITEMS_MAX = 1000;

    private static final String POSITION = """
            `earliest`, `latest`, an offset, `-N` for N offsets before the end, an age such as `15m`,
            or a time such as `2026-01-31T08:00:00Z`. A number that is far beyond the offsets, and is a time since 2010
            in milliseconds or seconds, is that time. The result is limited to the partition's range.
            """;

    private final Map<String, Map<String, Object>> named = new TreeMap<>();
    private final Map<String, Class<?>> owners = new HashMap<>();
    private final Set<String> reflected = new TreeSet<>();

    Map<String, Map<String, Object>> named() {
        return named;
    }

    /** The names of the classes that the node accesses by reflection, for the records that were described so far. */
    Set<String> reflected() {
        return reflected;
    }

    /**
     * Describes a record, and returns a reference to it.
     *
     * @param item the type of the items, if the record is a page
     */
    Map<String, Object> record(Class<?> type, @Nullable Class<?> item) {
        String name = item == null ? name(type) : name(item) + "Page";
        assertThat(owners.computeIfAbsent(name, any -> type))
                .as("the record named %s", name)
                .isEqualTo(type);
        if (!named.containsKey(name)) {
            List<String> required = new ArrayList<>();
            Map<String, Object> properties = new LinkedHashMap<>();
            addFields(type, item, required, properties);
            Schema schema = type.getAnnotation(Schema.class);
            named.put(
                    name,
                    map(
                            "description",
                            schema == null ? "" : schema.value(),
                            "type",
                            "object",
                            "required",
                            required,
                            "properties",
                            properties));
        }
        return reference(name);
    }

    private static String name(Class<?> type) {
        Schema schema = type.getAnnotation(Schema.class);
        return schema == null || schema.name().isEmpty() ? type.getSimpleName() : schema.name();
    }

    private void addFields(
            Class<?> type, @Nullable Class<?> item, List<String> required, Map<String, Object> properties) {
        reflected.add(type.getName());
        for (RecordComponent field : type.getRecordComponents()) {
            boolean nullable = isNullable(field.getAnnotatedType());
            if (has(field, JsonUnwrapped.class)) {
                addFields(field.getType(), null, nullable ? new ArrayList<>() : required, properties);
                continue;
            }
            if (has(field, JsonSerialize.class)) {
                reflected.add(field.getAccessor()
                        .getAnnotation(JsonSerialize.class)
                        .using()
                        .getName());
            }
            Input input = field.getAnnotation(Input.class);
            boolean omitsNull =
                    nullable && (has(field, JsonInclude.class) || type.isAnnotationPresent(JsonInclude.class));
            if (input == null ? !omitsNull : input.required()) {
                required.add(field.getName());
            }
            properties.put(field.getName(), property(field, item, nullable && !omitsNull));
        }
    }

    private Map<String, Object> property(RecordComponent field, @Nullable Class<?> item, boolean nullable) {
        Schema schema = field.getAnnotation(Schema.class);
        Input input = field.getAnnotation(Input.class);
        Map<String, Object> value;
        if (has(field, Int64.class)) {
            value = int64(nullable);
        } else {
            value = input == null ? output(field.getAnnotatedType(), item) : input(field, input);
            if (nullable) {
                // A reference cannot add a type, so the schema of a record that a response may have as null allows that
                // itself.
                allowNull(
                        input == null && field.getType().isRecord()
                                ? Objects.requireNonNull(named.get(name(field.getType())))
                                : value);
            }
        }
        if (schema == null) {
            return value;
        }
        value.putAll(map("enum", List.of(schema.oneOf())));
        Map<String, Object> described = map("description", schema.value());
        described.putAll(schema.name().isEmpty() ? value : define(schema.name(), value));
        return described;
    }

    private static void allowNull(Map<String, Object> schema) {
        schema.computeIfPresent(
                "type",
                (keyword, type) -> Stream.concat(
                                type instanceof List<?> types ? types.stream() : Stream.of(type), Stream.of("null"))
                        .distinct()
                        .toList());
    }

    private Map<String, Object> output(AnnotatedType type, @Nullable Class<?> item) {
        if (type instanceof AnnotatedParameterizedType list) {
            assertThat(((ParameterizedType) list.getType()).getRawType()).isEqualTo(List.class);
            return map("type", "array", "items", output(list.getAnnotatedActualTypeArguments()[0], item));
        }
        return of(type.getType() instanceof Class<?> plain ? plain : Objects.requireNonNull(item));
    }

    private Map<String, Object> input(RecordComponent field, Input input) {
        Class<?> type = field.getType();
        boolean hasValue = input.required()
                || !input.defaultValue().isEmpty()
                || List.of(boolean.class, List.class, Map.class).contains(type);
        assertThat(isNullable(field.getAnnotatedType()))
                .as("whether %s is @Nullable", field)
                .isEqualTo(!hasValue);
        Integer minItems = input.required() || input.notEmpty() ? 1 : null;
        if (type == Map.class) {
            Map<String, Object> values = map("type", List.of("string", "number", "boolean"));
            if (input.nullValues()) {
                allowNull(values);
            }
            return map(
                    "type",
                    "object",
                    "minProperties",
                    minItems,
                    "maxProperties",
                    ITEMS_MAX,
                    "additionalProperties",
                    values);
        }
        Map<String, Object> schema =
                type == Long.class ? map("type", List.of("string", "integer")) : output(field.getAnnotatedType(), null);
        if (type == List.class) {
            schema.putAll(map("minItems", minItems, "maxItems", ITEMS_MAX));
        } else if (type == String.class) {
            schema.putAll(map("minLength", input.notEmpty() ? 1 : null, "maxLength", input.maxLength()));
        }
        schema.putAll(map(
                "minimum",
                input.min() == Long.MIN_VALUE ? null : input.min(),
                "maximum",
                input.max() == Long.MAX_VALUE ? null : input.max(),
                "default",
                input.defaultValue()));
        return schema;
    }

    /** Returns the schema of a type without constraints. */
    Map<String, Object> of(Class<?> type) {
        if (type.isRecord() && type != Position.class) {
            return record(type, null);
        } else if (type.isEnum()) {
            List<String> labels = Stream.of((Enum<?>[]) type.getEnumConstants())
                    .map(Acls::label)
                    .toList();
            Map<String, Object> schema = map("type", "string", "enum", labels);
            return type == ResourceType.class ? define("ResourceType", schema) : schema;
        }
        return switch (type.getSimpleName()) {
            case "String" -> map("type", "string");
            case "int", "Integer", "long", "Long" -> map("type", "integer");
            case "double", "Double" -> map("type", "number");
            case "boolean", "Boolean" -> map("type", "boolean");
            case "Position" -> define("Position", map("description", POSITION, "type", "string"));
            case "byte[]" -> newBytes();
            default -> throw new AssertionError("The API has no JSON form for " + type);
        };
    }

    private Map<String, Object> newBytes() {
        Map<String, Object> json = map("description", "Any JSON value, which is written without whitespace.");
        return define(
                "NewBytes",
                map(
                        "description",
                        "A string is UTF-8 text. An object has exactly one field.",
                        "type",
                        List.of("string", "object", "null"),
                        "properties",
                        map("text", of(String.class), "json", json, "base64", of(String.class))));
    }

    Map<String, Object> int64(boolean nullable) {
        Map<String, Object> schema = map(
                "description",
                "A 64-bit integer in decimal" + (nullable ? ", or null." : "."),
                "type",
                "string",
                "pattern",
                "^-?[0-9]+$");
        if (nullable) {
            allowNull(schema);
        }
        return define(nullable ? "NullableInt64" : "Int64", schema);
    }

    private Map<String, Object> define(String name, Map<String, Object> schema) {
        assertThat(named.computeIfAbsent(name, any -> schema))
                .as("the schema named %s", name)
                .isEqualTo(schema);
        return reference(name);
    }

    private static Map<String, Object> reference(String name) {
        return map("$ref", "#/components/schemas/" + name);
    }

    private static boolean isNullable(AnnotatedType type) {
        return type.isAnnotationPresent(Nullable.class);
    }

    private static boolean has(RecordComponent field, Class<? extends Annotation> annotation) {
        return field.getAccessor().isAnnotationPresent(annotation);
    }
}
