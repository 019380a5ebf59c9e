package io.rowlock.connector.serde;

import io.rowlock.connector.compat.Members;
import jakarta.json.bind.JsonbException;
import jakarta.json.bind.annotation.JsonbProperty;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of sealed types with JSON-B. The application's {@code Jsonb} cannot be copied or extended, so only a whole payload gets its
 * type here, and a part needs {@code @JsonbTypeInfo}. Loaded only with JSON-B. Thread-safe.
 */
final class JsonbSealedJson extends SealedJson {

    private static final String ANNOTATIONS = "jakarta.json.bind.annotation.";

    // JSON-B has one exception for all failures. These are the texts of Yasson, which all supported runtimes use.
    private static final Pattern NO_CONSTRUCTOR =
            Pattern.compile("Cannot infer a type|No default constructor found|^java\\.lang\\.InstantiationException");
    private static final Pattern UNKNOWN_ALIAS = Pattern.compile("^Unknown alias \"(.*?)\"");

    private final JsonbLibrary library;
    private final Map<Class<?>, Boolean> haveOwnType = new ConcurrentHashMap<>();

    JsonbSealedJson(JsonbLibrary library) {
        this.library = library;
    }

    @Override
    byte[] writePlain(Object value) {
        return library.write(value);
    }

    @Override
    byte[] writeParts(Object value, @Nullable Type declared) {
        return library.write(value);
    }

    @Override
    boolean addsType(Class<?> type) {
        return false;
    }

    @Override
    Object readAs(byte[] bytes, Type declared, Class<?> target) throws IOException {
        Type type = target == SealedTypes.rawClass(declared) ? declared : target;
        try {
            return library.read(bytes, type);
        } catch (JsonbException e) {
            Matcher alias = UNKNOWN_ALIAS.matcher(String.valueOf(e.getMessage()));
            if (alias.find()) {
                throw new UnknownTypeException(alias.group(1), target, e);
            }
            if (!isAutomatic(target) || !(library.read(bytes, Object.class) instanceof Map<?, ?> properties)) {
                throw e;
            }
            // The application's settings may reject unknown properties.
            Map<Object, Object> own = new LinkedHashMap<>(properties);
            own.remove(own.containsKey(FALLBACK) || hasOwnType(target) ? FALLBACK : TYPE);
            return library.read(library.write(own), type);
        }
    }

    @Override
    Tags tags(byte[] bytes) throws IOException {
        Object json = library.read(bytes, Object.class);
        return json instanceof Map<?, ?> properties
                ? new Tags(true, text(properties.get(TYPE)), text(properties.get(FALLBACK)), null)
                : new Tags(false, null, null, text(json));
    }

    private static @Nullable String text(@Nullable Object json) {
        return json instanceof String text ? text : null;
    }

    @Override
    boolean hasTypeInfo(Class<?> type) {
        return SealedTypes.lineage(type).anyMatch(each -> hasAnnotation(each, "JsonbTypeInfo"));
    }

    /** Goes by names, because the API of an older server lacks some annotations. */
    private static boolean hasAnnotation(AnnotatedElement element, String names) {
        return Arrays.stream(element.getAnnotations())
                .anyMatch(each -> each.annotationType().getName().matches(Pattern.quote(ANNOTATIONS) + names));
    }

    @Override
    boolean cannotCreate(Class<?> type) {
        try {
            library.jsonb().fromJson("{}", type);
            return false;
        } catch (RuntimeException e) {
            return Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                    .limit(10)
                    .anyMatch(cause -> NO_CONSTRUCTOR.matcher(cause.toString()).find());
        }
    }

    /** The JSON does not show it, because JSON-B leaves out a property that is null. */
    @Override
    boolean hasOwnType(Class<?> type) {
        return haveOwnType.computeIfAbsent(
                type,
                any -> SealedTypes.lineage(type)
                        .anyMatch(each ->
                                Members.of(each::getDeclaredFields).anyMatch(field -> isType(field, field.getName()))
                                        || Members.of(each::getDeclaredMethods)
                                                .anyMatch(method -> isType(method, method.getName()))));
    }

    private static boolean isType(AnnotatedElement member, String name) {
        JsonbProperty property = member.getAnnotation(JsonbProperty.class);
        return (property == null || property.value().isEmpty())
                ? name.matches("type|[gs]etType")
                : property.value().equals(TYPE);
    }

    @Override
    @Nullable
    String obstacleInParts(Type payload) {
        Class<?> type = SealedTypes.rawClass(payload);
        if (payload instanceof ParameterizedType && SealedTypes.isSealed(type) && isAutomatic(type)) {
            return "JSON-B would lose the type arguments of " + payload.getTypeName()
                    + " in its subtypes. Set json-library=jackson, or set a serializer and a deserializer";
        }
        return Stream.concat(
                        arguments(payload).flatMap(JsonbSealedJson::classes),
                        PayloadClasses.of(payload).declaredClasses().stream()
                                .flatMap(SealedTypes::lineage)
                                .filter(PayloadClasses::isOfApplication)
                                .flatMap(each -> Members.of(each::getDeclaredFields))
                                .filter(JsonbSealedJson::hasDefaultMapping)
                                .flatMap(field -> classes(field.getGenericType())))
                .filter(part -> SealedTypes.isSealed(part) && isAutomatic(part))
                .findFirst()
                .map(part -> "JSON-B does not write the type of the sealed " + part.getName() + " inside a payload."
                        + " Annotate it with " + annotationFor(part) + ", or set json-library=jackson")
                .orElse(null);
    }

    private static boolean hasDefaultMapping(Field field) {
        List<Method> getters = Members.of(field.getDeclaringClass()::getMethods)
                .filter(method -> method.getName().equalsIgnoreCase("get" + field.getName()))
                .toList();
        int modifiers = field.getModifiers();
        return !Modifier.isStatic(modifiers)
                && !Modifier.isTransient(modifiers)
                && (Modifier.isPublic(modifiers) || field.getDeclaringClass().isRecord() || !getters.isEmpty())
                && Stream.<AnnotatedElement>concat(Stream.of(field), getters.stream())
                        .noneMatch(each -> hasAnnotation(each, "Jsonb(Transient|Type\\w+)"));
    }

    private static Stream<Type> arguments(Type type) {
        if (type instanceof ParameterizedType generic) {
            return Arrays.stream(generic.getActualTypeArguments());
        } else if (type instanceof WildcardType wildcard) {
            return Arrays.stream(wildcard.getUpperBounds());
        }
        return Stream.ofNullable(SealedTypes.rawClass(type).getComponentType());
    }

    private static Stream<Class<?>> classes(Type type) {
        return Stream.concat(
                Stream.of(SealedTypes.rawClass(type)), arguments(type).flatMap(JsonbSealedJson::classes));
    }

    private static String annotationFor(Class<?> sealed) {
        return SealedTypes.concrete(sealed).stream()
                .map(each -> "@JsonbSubtype(alias = \"%1$s\", type = %1$s.class)".formatted(simpleName(each)))
                .collect(Collectors.joining(", ", "@JsonbTypeInfo(key = \"" + TYPE + "\", value = {", "})"));
    }

    @Override
    String typeInfoAnnotation() {
        return "@JsonbTypeInfo";
    }
}
