package io.rowlock.connector.serde;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of sealed types, which is the same with both libraries. An object names its class in the property {@value #TYPE}, or in
 * {@value #FALLBACK} if the class has a property {@value #TYPE} of its own. The constant of a permitted enum stays a text.
 *
 * <p>The name is in the payload and not in a header, so that SQL can write and query it. It has no package, because each service has
 * its own copy of the classes. A hierarchy that the application has configured in its library is left to that library. Thread-safe.
 *
 * <p>The name belongs to the value's class, so a producer of one subtype writes it too. A key of one subtype does not
 * get it, because other bytes would select another partition.
 */
public abstract class SealedJson {

    static final String TYPE = "type";
    static final String FALLBACK = "@type";

    /**
     * What a JSON value says about its class.
     *
     * @param text the value itself, if it is a text
     */
    record Tags(
            boolean isObject,
            @Nullable String type,
            @Nullable String fallback,
            @Nullable String text) {

        static final Tags NONE = new Tags(false, null, null, null);
    }

    private final Map<Class<?>, Boolean> automatic = new ConcurrentHashMap<>();
    private final Map<Class<?>, Map<String, Class<?>>> subtypes = new ConcurrentHashMap<>();

    SealedJson() {}

    /** Writes a value as the application's settings do. */
    abstract byte[] writePlain(Object value) throws IOException;

    /** Writes a value, with the types that the library can add by itself. */
    abstract byte[] writeParts(Object value, @Nullable Type declared) throws IOException;

    /** Whether {@link #writeParts} adds the type of a value of this class. */
    abstract boolean addsType(Class<?> type);

    /** @param target the declared class, or the subclass that the bytes name */
    abstract Object readAs(byte[] bytes, Type declared, Class<?> target) throws IOException;

    abstract Tags tags(byte[] bytes) throws IOException;

    /** Whether the class or a supertype has the library's own annotation for type information. */
    abstract boolean hasTypeInfo(Class<?> type);

    /** Whether the library has no way to create this interface or abstract class. */
    abstract boolean cannotCreate(Class<?> type);

    /** Whether the JSON of this class may have a property {@value #TYPE} of the application. */
    abstract boolean hasOwnType(Class<?> type);

    /** Says why the sealed types inside a payload would lose their class, or returns null. */
    abstract @Nullable String obstacleInParts(Type payload);

    /** The annotation with which the library reads the subtypes of a type. */
    abstract String typeInfoAnnotation();

    String nameOf(Class<?> type) {
        return simpleName(type);
    }

    /** {@code getSimpleName} fails for a nested class whose outer class has another loader. */
    static String simpleName(Class<?> type) {
        return type.getName().replaceFirst(".*[.$]", "");
    }

    /** Whether the class is in a sealed hierarchy, and the application has not told its library how to read that. */
    final boolean isAutomatic(Class<?> type) {
        return automatic.computeIfAbsent(
                type,
                any -> SealedTypes.isMember(type)
                        && !hasTypeInfo(type)
                        && SealedTypes.lineage(type)
                                .filter(each -> SealedTypes.isSealed(each) && SealedTypes.isAbstract(each))
                                .allMatch(this::cannotCreate));
    }

    /** The name that is written for a value of a concrete class, for which {@link #isAutomatic} holds. */
    final String writtenName(Class<?> type) {
        return nameOf(Objects.requireNonNull(SealedTypes.named(type)));
    }

    /** @param declared the value's type with its type arguments, or null */
    public final byte[] write(Object value, @Nullable Type declared) throws IOException {
        byte[] json = writeParts(value, declared);
        Class<?> type = value.getClass();
        if (!isAutomatic(type) || addsType(type)) {
            return json;
        }
        Tags tags = tags(json);
        if (!tags.isObject() || tags.fallback() != null) {
            return json;
        }
        String text = new String(json, UTF_8);
        String properties = text.substring(text.indexOf('{') + 1);
        return ("{\"" + (tags.type() != null || hasOwnType(type) ? FALLBACK : TYPE) + "\":"
                        + new String(writePlain(writtenName(type)), UTF_8)
                        + (properties.stripLeading().startsWith("}") ? "" : ",") + properties)
                .getBytes(UTF_8);
    }

    /** Reads the subclass that the bytes name. */
    public final Object read(byte[] bytes, Type declared) throws IOException {
        Class<?> type = SealedTypes.rawClass(declared);
        if (!isAutomatic(type)) {
            return readAs(bytes, declared, type);
        }
        Tags tags = tags(bytes);
        Object constant = constant(type, tags);
        return constant != null ? constant : readAs(bytes, declared, select(type, tags));
    }

    /** Returns null unless the JSON is a text, and the declared type permits an enum. */
    final @Nullable Object constant(Class<?> declared, Tags tags) throws IOException {
        if (tags.text() == null) {
            return null;
        }
        List<Object> constants = constants(declared);
        for (Object constant : constants) {
            if (tags.text().equals(tags(writePlain(constant)).text())) {
                return constant;
            }
        }
        if (!constants.isEmpty()) {
            throw new UnknownTypeException(tags.text(), declared, null);
        }
        return null;
    }

    private static List<Object> constants(Class<?> declared) {
        return SealedTypes.concrete(declared).stream()
                .filter(Class::isEnum)
                .<Object>flatMap(each -> List.of(each.getEnumConstants()).stream())
                .toList();
    }

    /** Returns the class to read. */
    final Class<?> select(Class<?> declared, Tags tags) throws IOException {
        String name = tags.fallback() != null ? tags.fallback() : tags.type();
        boolean isConcrete = !SealedTypes.isAbstract(declared);
        if (name == null) {
            if (isConcrete || !tags.isObject()) {
                return declared;
            }
            throw new IOException("it has no property \"" + TYPE + "\" with one of the names "
                    + subtypes(declared).keySet().stream().sorted().toList());
        }
        Class<?> found = subtypes(declared).get(name);
        if (found != null) {
            return found;
        }
        if (isConcrete
                && tags.fallback() == null
                && hasOwnType(declared)
                && SealedTypes.relatives(declared).stream().map(this::nameOf).noneMatch(name::equals)) {
            // The property is the class's own, in a record of a producer that adds no type.
            return declared;
        }
        throw new UnknownTypeException(name, declared, null);
    }

    private Map<String, Class<?>> subtypes(Class<?> declared) {
        return subtypes.computeIfAbsent(declared, any -> {
            Map<String, Class<?>> byName = new HashMap<>();
            for (Class<?> each : SealedTypes.concrete(declared)) {
                Class<?> other = each.isEnum() ? null : byName.put(writtenName(each), each);
                if (other != null) {
                    throw new IllegalArgumentException(clash(other.getName(), each.getName(), writtenName(each)));
                }
            }
            return byName;
        });
    }

    /** Says why a payload could never be read, and what to change. Returns null if it can. */
    final @Nullable String obstacle(Type payload, boolean isRead) {
        Class<?> type = SealedTypes.rawClass(payload);
        if (isRead && SealedTypes.isAbstract(type) && !isAutomatic(type) && !hasTypeInfo(type) && cannotCreate(type)) {
            return "no record says which subtype of " + type.getName() + " it is. Make it sealed, annotate it with "
                    + typeInfoAnnotation() + ", or set a deserializer";
        }
        for (Class<?> sealed : PayloadClasses.of(payload).declaredClasses()) {
            String clash = SealedTypes.isSealed(sealed) && isAutomatic(sealed) ? clashIn(sealed) : null;
            if (clash != null) {
                return clash;
            }
        }
        return obstacleInParts(payload);
    }

    /** Also compares the other branches of the hierarchy, because their records could be taken for those of this one. */
    private @Nullable String clashIn(Class<?> sealed) {
        List<Class<?>> own = SealedTypes.concrete(sealed);
        Map<String, Class<?>> byName = new HashMap<>();
        for (Class<?> each : SealedTypes.relatives(sealed)) {
            List<String> names = each.isEnum()
                    ? constants(each).stream()
                            .map(constant -> ((Enum<?>) constant).name())
                            .toList()
                    : List.of(nameOf(each));
            for (String name : names) {
                Class<?> other = byName.put((each.isEnum() ? "constant " : "") + name, each);
                if (other != null && (own.contains(each) || own.contains(other))) {
                    return clash(other.getName(), each.getName(), name);
                }
            }
        }
        return null;
    }

    private String clash(String first, String second, String name) {
        return first + " and " + second + " would both be written as \"" + name
                + "\". Rename one, or choose the names with " + typeInfoAnnotation();
    }

    /** Whether the JSON of this class says which subtype it is. */
    final boolean hasTypes(Class<?> type) {
        return isAutomatic(type) || hasTypeInfo(type);
    }
}
