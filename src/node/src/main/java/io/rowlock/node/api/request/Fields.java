package io.rowlock.node.api.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.rowlock.node.http.JsonBody;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fields of a JSON object in a request's body. A null field counts as absent. */
public final class Fields extends Values {

    private static final int SETTING_LENGTH_MAX = 32_767;

    private final JsonNode object;
    private final String path;

    private Fields(JsonNode object, String path, String... known) {
        this.object = object;
        this.path = path;
        requireKnown(object::fieldNames, List.of(known));
    }

    static Fields parse(byte[] body, String... known) {
        JsonNode root = JsonBody.parse(body);
        if (!root.isObject()) {
            throw Problems.invalid("The body must be a JSON object.");
        }
        requireUnicode(root, "");
        return new Fields(root, "", known);
    }

    /** JSON can escape half of a surrogate pair, for which Java would store a question mark. */
    private static void requireUnicode(JsonNode node, String name) {
        String text = node.isTextual() ? node.asText() : "";
        if (Stream.of(name, text)
                .flatMapToInt(String::codePoints)
                .anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
            throw Problems.invalid("A text in the body has half of a surrogate pair. Send binary data as base64.");
        }
        node.properties().forEach(field -> requireUnicode(field.getValue(), field.getKey()));
        if (node.isArray()) {
            node.forEach(item -> requireUnicode(item, ""));
        }
    }

    @Override
    protected String describe(String name) {
        return "The field " + path + name;
    }

    @Override
    protected @Nullable String raw(String name) {
        return scalar(name, object.path(name));
    }

    private @Nullable String scalar(String name, JsonNode value) {
        if (value.isContainerNode() || value.isPojo()) {
            throw invalid(name, "must not be an object or an array");
        }
        return value.isNull() || value.isMissingNode() ? null : value.asText();
    }

    @Override
    public @Nullable String text(String name, int lengthMax) {
        if (has(name) && !object.path(name).isTextual()) {
            throw invalid(name, "must be a string");
        }
        return super.text(name, lengthMax);
    }

    public boolean has(String name) {
        return object.hasNonNull(name);
    }

    /** Reads an array of objects, which may be absent. */
    public List<Fields> objects(String name, String... known) {
        List<Fields> objects = new ArrayList<>();
        for (JsonNode item : array(name)) {
            String place = name + "[" + objects.size() + "]";
            if (!item.isObject()) {
                throw invalid(place, "must be an object");
            }
            objects.add(new Fields(item, path + place + ".", known));
        }
        return objects;
    }

    public List<Fields> requiredObjects(String name, String... known) {
        List<Fields> objects = objects(name, known);
        if (objects.isEmpty()) {
            throw invalid(name, "is missing or empty");
        }
        return objects;
    }

    public @Nullable List<Integer> integers(String name) {
        List<Integer> integers = new ArrayList<>();
        for (JsonNode item : array(name)) {
            if (!item.isInt()) {
                throw unexpected(name + "[" + integers.size() + "]", item.toString(), "an integer");
            }
            integers.add(item.intValue());
        }
        if (has(name) && integers.isEmpty()) {
            throw invalid(name, "is empty");
        }
        return has(name) ? integers : null;
    }

    private JsonNode array(String name) {
        return container(name, JsonNode::isArray, "an array");
    }

    private JsonNode container(String name, Predicate<JsonNode> isOfKind, String kind) {
        JsonNode value = object.path(name);
        if (has(name) && !isOfKind.test(value)) {
            throw invalid(name, "must be " + kind);
        }
        if (value.size() > ITEMS_MAX) {
            throw invalid(name, "has " + value.size() + " items: the limit is " + ITEMS_MAX);
        }
        return value;
    }

    /** Reads an object of settings, which may be absent. */
    public Map<String, @Nullable String> settings(String name) {
        Map<String, @Nullable String> settings = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> setting :
                container(name, JsonNode::isObject, "an object").properties()) {
            String value = scalar(name + "." + setting.getKey(), setting.getValue());
            if (setting.getKey().length() > TEXT_MAX || (value != null && value.length() > SETTING_LENGTH_MAX)) {
                throw invalid(
                        name,
                        "has a name above " + TEXT_MAX + " or a value above " + SETTING_LENGTH_MAX + " characters");
            }
            settings.put(setting.getKey(), value);
        }
        return settings;
    }

    /** Reads a string, or an object with one of {@code text}, {@code json} and {@code base64}. */
    public byte @Nullable [] bytes(String name) {
        JsonNode value = object.path(name);
        if (!has(name) || value.isTextual()) {
            return has(name) ? value.asText().getBytes(UTF_8) : null;
        }
        if (!value.isObject() || value.size() != 1) {
            throw invalid(name, "must be null, a string, or an object with one of text, json and base64");
        }
        Fields form = new Fields(value, path + name + ".", "text", "json", "base64");
        if (value.has("json")) {
            JsonNode json = value.path("json");
            return (json.isPojo() ? json.asText() : json.toString()).getBytes(UTF_8);
        }
        String encoding = value.has("text") ? "text" : "base64";
        String text = form.required(encoding, form.text(encoding, Integer.MAX_VALUE));
        try {
            return value.has("text")
                    ? text.getBytes(UTF_8)
                    : Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw form.invalid(encoding, "is not valid: " + e.getMessage());
        }
    }
}
