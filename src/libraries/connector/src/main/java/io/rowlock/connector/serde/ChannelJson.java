package io.rowlock.connector.serde;

import io.rowlock.connector.SerializationException;
import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.support.ApiAccess;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The JSON of one channel, through the library that {@value #ATTRIBUTE} selects. Thread-safe. */
public final class ChannelJson {

    public static final String ATTRIBUTE = "json-library";
    public static final String JACKSON = "jackson";
    public static final String JSONB = "jsonb";

    private static final String JSONB_DEPENDENCY = "io.quarkus:quarkus-jsonb in Quarkus, or else org.eclipse:yasson";

    /** Finds the application's bean of a type. */
    public interface Beans {
        Optional<?> find(Class<?> type);
    }

    private final boolean isJsonb;
    private final boolean isChosen;
    private final Beans beans;

    /** The classes of written values that have no ignored annotation. */
    private final Set<Class<?>> checked = ConcurrentHashMap.newKeySet();

    /** Created on first use, because both libraries are optional, and a server creates channels before the application has started. */
    private volatile @Nullable JsonLibrary library;

    private volatile @Nullable SealedJson sealedJson;
    private final Map<Type, Boolean> haveSealedParts = new ConcurrentHashMap<>();

    /** The types that the application's signatures declare for the written values. */
    private final List<Type> declared;

    private final boolean writesTypes;

    private ChannelJson(ChannelJson original, List<Type> declared, boolean writesTypes) {
        isJsonb = original.isJsonb;
        isChosen = original.isChosen;
        beans = original.beans;
        this.declared = declared;
        this.writesTypes = writesTypes;
    }

    /** @throws IllegalArgumentException if the attribute names a library that is unknown or missing */
    public ChannelJson(Map<String, String> attributes, Beans beans) {
        this.beans = beans;
        declared = List.of();
        writesTypes = true;
        String name = attributes.get(ATTRIBUTE);
        isChosen = name != null && !name.isBlank();
        isJsonb = switch (name == null ? "" : name.strip()) {
            case "" -> !ForeignTypes.HAS_JACKSON && ForeignTypes.HAS_JSONB;
            case JACKSON -> {
                require(ForeignTypes.HAS_JACKSON, "Jackson", "com.fasterxml.jackson.datatype:jackson-datatype-jsr310");
                yield false;
            }
            case JSONB -> {
                require(ForeignTypes.HAS_JSONB, "JSON-B", JSONB_DEPENDENCY);
                yield true;
            }
            default -> throw new IllegalArgumentException(ATTRIBUTE + " must be jackson or jsonb, not " + name);
        };
    }

    private static void require(boolean isPresent, String library, String dependency) {
        if (!isPresent) {
            throw new IllegalArgumentException(
                    "A channel uses " + library + ", which the application lacks. Add the dependency " + dependency);
        }
    }

    /**
     * Returns the JSON for writing values of these declared types. A key gets its type only where it is declared as a sealed type, because
     * its bytes select its partition.
     */
    public ChannelJson writing(List<Type> types, boolean isKey) {
        return new ChannelJson(
                this,
                types,
                !isKey
                        || types.stream()
                                .flatMap(type -> PayloadClasses.of(type).declaredClasses().stream())
                                .anyMatch(SealedTypes::isSealed));
    }

    /** Says why no record of a declared type could be read, and what to change. Returns null if it can. */
    public @Nullable String obstacle(Type payload, boolean isRead) {
        boolean needsTypes = hasSealedParts(payload) || SealedTypes.isAbstract(SealedTypes.rawClass(payload));
        return needsTypes && hasLibrary() ? sealedJson().obstacle(payload, isRead) : null;
    }

    /** Whether the JSON of a payload says which subtype it is. */
    boolean hasTypes(Type payload) {
        Class<?> type = SealedTypes.rawClass(payload);
        // This runs at the start, and the application may yet change its mapper.
        return PayloadClasses.isOfApplication(type)
                && hasLibrary()
                && library().sealedJson().hasTypes(type);
    }

    /** Returns the type that a payload names, if the declared type does not permit it. Otherwise returns null. */
    @Nullable
    String unknownType(byte[] bytes, Type type) {
        try {
            sealedJson().read(bytes, type);
            return null;
        } catch (UnknownTypeException e) {
            return e.name();
        } catch (IOException | RuntimeException reportedByTheDecoder) {
            return null;
        }
    }

    private boolean hasSealedParts(Type type) {
        return haveSealedParts.computeIfAbsent(
                type, any -> !SealedTypes.in(type).isEmpty());
    }

    private boolean hasLibrary() {
        return isJsonb || ForeignTypes.HAS_JACKSON;
    }

    private SealedJson sealedJson() {
        SealedJson known = sealedJson;
        if (known == null) {
            known = library().sealedJson();
            sealedJson = known;
        }
        return known;
    }

    public boolean isJsonb() {
        return isJsonb;
    }

    /** Whether the application has set {@value #ATTRIBUTE}. */
    public boolean isChosen() {
        return isChosen;
    }

    /** Says which annotations of a payload the channel's library ignores, or returns null. */
    public @Nullable String ignoredAnnotations(Type payload) {
        List<String> ignored = JsonAnnotations.ignoredIn(payload, isJsonb);
        return ignored.isEmpty()
                ? null
                : "uses " + (isJsonb ? "JSON-B" : "Jackson") + ", which ignores " + String.join(", ", ignored);
    }

    /** Names the line for each intent, if a payload has annotations of the other library. */
    public String choices(String prefix) {
        return "To apply them, set " + prefix + ATTRIBUTE + "=" + (isJsonb ? JACKSON : JSONB) + ". To ignore them, set "
                + prefix + ATTRIBUTE + "=" + (isJsonb ? JSONB : JACKSON);
    }

    /** @throws IllegalArgumentException if the channel uses JSON-B, and the application has only its API */
    public void requireProvider() {
        if (ForeignTypes.HAS_JSONB && isJsonb) {
            require(JsonbLibrary.hasProvider(), "a provider of JSON-B", JSONB_DEPENDENCY);
        }
    }

    /** The start checks only the declared types, so a subclass or a payload declared as {@code Object} is checked here. */
    private void checkAnnotations(@Nullable Object value) {
        if (isChosen || value == null) {
            return;
        }
        if (value instanceof Collection<?> elements) {
            elements.forEach(this::checkAnnotations);
        } else if (value instanceof Map<?, ?> map) {
            map.values().forEach(this::checkAnnotations);
        } else if (!checked.contains(value.getClass())) {
            String ignored = ignoredAnnotations(value.getClass());
            if (ignored != null) {
                throw ApiAccess.get().serializationException("The channel " + ignored + ". " + choices(""), null);
            }
            checked.add(value.getClass());
        }
    }

    private JsonLibrary library() {
        JsonLibrary known = library;
        if (known == null) {
            // The constant keeps JSON-B out of a native image that lacks it.
            known = ForeignTypes.HAS_JSONB && isJsonb ? JsonbLibrary.of(beans) : JacksonLibrary.of(beans);
            library = known;
        }
        return known;
    }

    private boolean matchesVertx() {
        return !hasLibrary() || library().matchesVertx();
    }

    /**
     * Writes a basic type in Kafka's format, and any other as JSON.
     *
     * @throws SerializationException if the value cannot be written
     */
    byte[] writeByType(Object value) {
        if (BasicFormat.forValue(value) == null
                && (!matchesVertx()
                        || (hasLibrary()
                                && writesTypes
                                && (hasSealedParts(value.getClass())
                                        || declared.stream().anyMatch(this::hasSealedParts))))) {
            return write(value);
        }
        checkAnnotations(value);
        return DefaultSerde.write(value);
    }

    /**
     * Reverses {@link #writeByType}. Returns the bytes if the type says nothing of their format.
     *
     * @throws SerializationException if the bytes cannot be read as the type
     */
    public Object readByType(byte[] bytes, Type type) {
        if (type instanceof Class<?> simple && simple != Object.class) {
            return BasicFormat.forType(simple) != null || (matchesVertx() && !(hasLibrary() && hasSealedParts(simple)))
                    ? DefaultSerde.read(bytes, simple)
                    : read(bytes, simple);
        }
        return type instanceof ParameterizedType ? read(bytes, type) : bytes;
    }

    /** @throws SerializationException if the value cannot be written as JSON */
    byte[] write(@Nullable Object value) {
        checkAnnotations(value);
        try {
            return value == null || !writesTypes
                    ? library().write(value)
                    : sealedJson().write(value, genericType(value));
        } catch (IOException | RuntimeException e) {
            throw ApiAccess.get().serializationException("cannot write the value as JSON: " + e.getMessage(), e);
        }
    }

    /** Returns the declared type of a value whose class has lost its type arguments, or null unless exactly one fits. */
    private @Nullable Type genericType(Object value) {
        Type found = null;
        for (Type type : declared) {
            if (SealedTypes.rawClass(type).isInstance(value)) {
                if (found != null || !(type instanceof ParameterizedType)) {
                    return null;
                }
                found = type;
            }
        }
        return found;
    }

    /** @throws SerializationException if the bytes are not JSON of this type */
    Object read(byte[] bytes, Type type) {
        try {
            return hasSealedParts(type)
                    ? sealedJson().read(bytes, type)
                    : library().read(bytes, type);
        } catch (IOException | RuntimeException e) {
            throw ApiAccess.get()
                    .serializationException(
                            "cannot deserialize the bytes as JSON of " + type.getTypeName() + ": " + e.getMessage()
                                    + (e instanceof UnknownTypeException
                                            ? ". Add the subtype, or set unknown-types=skip"
                                            : ""),
                            e);
        }
    }
}
