package io.rowlock.http.api.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rowlock.admin.json.Input;
import io.rowlock.http.JsonBody;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns a JSON object of a request's body into a record, and checks its {@link Input} constraints. A null field counts as absent.
 * Jackson's own binding would name Java classes in its messages, instead of the field and what to write there.
 */
final class BodyBinder extends Values {

    private static final int SETTING_LENGTH_MAX = 32_767;

    private record Field(String name, Class<?> type, Type genericType, Input input) {}

    private record Shape(List<Field> fields, List<String> names, Constructor<?> constructor) {}

    /** The JDK parses a record's annotations at each request for them, which would cost more than the rest of a call. */
    private static final Map<Class<?>, Shape> SHAPES = new ConcurrentHashMap<>();

    private final ObjectNode object;
    private final String path;

    private BodyBinder(JsonNode object, String path, List<String> known) {
        this.object = (ObjectNode) object;
        this.path = path;
        requireKnown(object::fieldNames, known);
    }

    static <T extends Record> T bind(byte[] body, Class<T> type) {
        JsonNode root = JsonBody.parse(body);
        if (!root.isObject()) {
            throw Problems.invalid("The body must be a JSON object.");
        }
        requireUnicode(root, "");
        return bind(root, "", type);
    }

    private static <T> T bind(JsonNode object, String path, Class<T> type) {
        Shape shape = SHAPES.computeIfAbsent(type, BodyBinder::shapeOf);
        BodyBinder binder = new BodyBinder(object, path, shape.names());
        Object[] values = shape.fields().stream().map(binder::readField).toArray();
        shape.fields().forEach(binder::requirePresence);
        try {
            return type.cast(shape.constructor().newInstance(values));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot create " + type, e);
        }
    }

    private static Shape shapeOf(Class<?> type) {
        List<Field> fields = Stream.of(type.getRecordComponents())
                .map(each -> new Field(
                        each.getName(),
                        each.getType(),
                        each.getGenericType(),
                        Objects.requireNonNull(each.getAnnotation(Input.class), () -> each + " lacks @Input")))
                .toList();
        try {
            Constructor<?> constructor =
                    type.getDeclaredConstructor(fields.stream().map(Field::type).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return new Shape(fields, fields.stream().map(Field::name).toList(), constructor);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("Cannot create " + type, e);
        }
    }

    private @Nullable Object readField(Field field) {
        String name = field.name();
        Class<?> type = field.type();
        Input input = field.input();
        if (!has(name) && !input.defaultValue().isEmpty()) {
            object.put(name, input.defaultValue());
        }
        if (type == List.class) {
            return list(name, (Class<?>) ((ParameterizedType) field.genericType()).getActualTypeArguments()[0]);
        }
        if (type == Map.class) {
            return settings(name, input.nullValues());
        }
        return type == byte[].class
                ? bytes(name)
                : read(name, type, input.min(), type == String.class ? input.maxLength() : input.max());
    }

    private void requirePresence(Field field) {
        String name = field.name();
        Input input = field.input();
        JsonNode value = object.path(name);
        boolean isContainer = field.type() == List.class || field.type() == Map.class;
        boolean isEmpty = isContainer ? value.isEmpty() : "".equals(value.textValue());
        if (input.required() && (isContainer ? isEmpty : !has(name))) {
            throw invalid(name, isContainer ? "is missing or empty" : "is missing");
        }
        if (input.notEmpty() && has(name) && isEmpty) {
            throw invalid(name, "is empty");
        }
    }

    /** JSON can escape half of a surrogate pair, for which Java would store a question mark. */
    private static void requireUnicode(JsonNode node, String name) {
        String text = node.isTextual() ? node.asText() : "";
        if (hasHalfOfAPair(name) || hasHalfOfAPair(text)) {
            throw Problems.invalid("A text in the body has half of a surrogate pair. Send binary data as base64.");
        }
        node.properties().forEach(field -> requireUnicode(field.getValue(), field.getKey()));
        if (node.isArray()) {
            node.forEach(item -> requireUnicode(item, ""));
        }
    }

    private static boolean hasHalfOfAPair(String text) {
        for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
            if (Character.getType(text.codePointAt(i)) == Character.SURROGATE) {
                return true;
            }
        }
        return false;
    }

    @Override
    String describe(String name) {
        return "The field " + path + name;
    }

    @Override
    @Nullable
    String raw(String name) {
        return scalar(name, object.path(name));
    }

    private @Nullable String scalar(String name, JsonNode value) {
        if (value.isContainerNode() || value.isPojo()) {
            throw invalid(name, "must not be an object or an array");
        }
        return value.isNull() || value.isMissingNode() ? null : value.asText();
    }

    @Override
    @Nullable
    String text(String name, int lengthMax) {
        if (has(name) && !object.path(name).isTextual()) {
            throw invalid(name, "must be a string");
        }
        return super.text(name, lengthMax);
    }

    private boolean has(String name) {
        return object.hasNonNull(name);
    }

    /** Reads an array of integers, strings or objects. An absent one is empty. */
    private List<Object> list(String name, Class<?> itemType) {
        List<Object> items = new ArrayList<>();
        for (JsonNode item : container(name, JsonNode::isArray, "an array")) {
            String place = name + "[" + items.size() + "]";
            if (itemType == Integer.class) {
                if (!item.isInt()) {
                    throw unexpected(place, item.toString(), "an integer");
                }
                items.add(item.intValue());
            } else if (itemType == String.class) {
                if (!item.isTextual()) {
                    throw invalid(place, "must be a string");
                }
                items.add(item.textValue());
            } else if (item.isObject()) {
                items.add(bind(item, path + place + ".", itemType));
            } else {
                throw invalid(place, "must be an object");
            }
        }
        return items;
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

    /** Reads an object of settings. An absent one is empty. */
    private Map<String, @Nullable String> settings(String name, boolean nullValues) {
        Map<String, @Nullable String> settings = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> setting :
                container(name, JsonNode::isObject, "an object").properties()) {
            String value = scalar(name + "." + setting.getKey(), setting.getValue());
            if (setting.getKey().length() > TEXT_MAX || (value != null && value.length() > SETTING_LENGTH_MAX)) {
                throw invalid(
                        name,
                        "has a name above " + TEXT_MAX + " or a value above " + SETTING_LENGTH_MAX + " characters");
            }
            settings.put(setting.getKey(), nullValues ? value : required(name + "." + setting.getKey(), value));
        }
        return settings;
    }

    /** Reads a string, or an object with one of {@code text}, {@code json} and {@code base64}. */
    private byte @Nullable [] bytes(String name) {
        JsonNode value = object.path(name);
        if (!has(name) || value.isTextual()) {
            return has(name) ? value.asText().getBytes(UTF_8) : null;
        }
        if (!value.isObject() || value.size() != 1) {
            throw invalid(name, "must be null, a string, or an object with one of text, json and base64");
        }
        BodyBinder form = new BodyBinder(value, path + name + ".", List.of("text", "json", "base64"));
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
