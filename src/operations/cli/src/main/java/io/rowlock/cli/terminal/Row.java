package io.rowlock.cli.terminal;

import io.rowlock.admin.result.Result;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A JSON object, or a row of a table. A value is null, a number, a boolean, a row, a {@link Result}, a collection, bytes of UTF-8, or anything else as its text. */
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
        StringBuilder text = new StringBuilder();
        json(this, text::append);
        return text.toString();
    }

    /** Prints one line of JSON, without flushing it. */
    public void printJson(Terminal terminal) {
        json(this, terminal::print);
        terminal.print("\n");
    }

    static void json(@Nullable Object value, Consumer<String> out) {
        if (value instanceof Row row) {
            out.accept("{");
            join(row.fields.entrySet(), out, field -> {
                json(field.getKey(), out);
                out.accept(":");
                json(field.getValue(), out);
            });
            out.accept("}");
        } else if (value instanceof Result result) {
            json(new Json(io.vertx.core.json.Json.encode(result)), out);
        } else if (value instanceof Json json) {
            TextPieces.forEach(json.text(), piece -> out.accept(Escapes.visible(piece)));
        } else if (value instanceof Collection<?> values) {
            out.accept("[");
            join(values, out, each -> json(each, out));
            out.accept("]");
        } else if (value == null || value instanceof Number || value instanceof Boolean) {
            out.accept(String.valueOf(value));
        } else {
            out.accept("\"");
            TextPieces.forEach(value, piece -> out.accept(Escapes.inQuotes(piece)));
            out.accept("\"");
        }
    }

    private static <T> void join(Collection<T> items, Consumer<String> out, Consumer<T> writer) {
        String separator = "";
        for (T item : items) {
            out.accept(separator);
            writer.accept(item);
            separator = ",";
        }
    }

    /** Returns the rows of a nested table. */
    public static <T> List<Row> of(List<T> results, Function<T, Row> columns) {
        return results.stream().map(columns).toList();
    }
}
