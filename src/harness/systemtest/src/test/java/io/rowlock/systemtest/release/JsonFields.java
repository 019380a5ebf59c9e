package io.rowlock.systemtest.release;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Lists the path and type of each field in a JSON text, such as {@code $.nodes[].id number}. */
final class JsonFields {
    private JsonFields() {}

    static Set<String> of(String json) {
        Set<String> fields = new TreeSet<>();
        add("$", Json.decodeValue(json), fields);
        return fields;
    }

    private static void add(String path, @Nullable Object value, Set<String> fields) {
        if (value instanceof JsonObject object) {
            fields.add(path + " object");
            object.forEach(field -> add(path + "." + field.getKey(), field.getValue(), fields));
        } else if (value instanceof JsonArray array) {
            fields.add(path + " array");
            array.forEach(element -> add(path + "[]", element, fields));
        } else if (value instanceof Number) {
            fields.add(path + " number");
        } else if (value instanceof Boolean) {
            fields.add(path + " boolean");
        } else {
            fields.add(path + (value == null ? " null" : " string"));
        }
    }
}
