package io.rowlock.cli.terminal;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A JSON object, or a row of a table. A value is null, a number, a boolean, a row, a collection, or anything else as its text. */
public final class Row {

    private final Map<String, @Nullable Object> fields = new LinkedHashMap<>();

    /** A value that is one line of JSON already. */
    public record Json(String text) {}

    /** @param name in camel case */
    public Row with(String name, @Nullable Object value) {
        fields.put(name, value);
        return this;
    }

    Map<String, @Nullable Object> fields() {
        return fields;
    }

    /** Returns one line of JSON. */
    public String toJson() {
        return json(this);
    }

    static String json(@Nullable Object value) {
        if (value instanceof Row row) {
            return row.fields.entrySet().stream()
                    .map(field -> Escapes.quoted(field.getKey()) + ":" + json(field.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (value instanceof Json json) {
            return Escapes.visible(json.text());
        }
        if (value instanceof Collection<?> values) {
            return values.stream().map(Row::json).collect(Collectors.joining(",", "[", "]"));
        }
        return value == null || value instanceof Number || value instanceof Boolean
                ? String.valueOf(value)
                : Escapes.quoted(value.toString());
    }
}
