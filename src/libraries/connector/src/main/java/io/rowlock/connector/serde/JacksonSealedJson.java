package io.rowlock.connector.serde;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.AbstractDeserializer;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.ser.impl.UnknownSerializer;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of sealed types with Jackson, at any depth. It works on copies of the application's mapper, so that the application's
 * other JSON, such as its HTTP responses, stays the same. Loaded only with Jackson. Thread-safe.
 */
public final class JacksonSealedJson extends SealedJson {

    private static final System.Logger LOG = System.getLogger(JacksonSealedJson.class.getName());

    /** @param probe has the application's settings, and shows what they do with a class */
    private record Copies(ObjectMapper probe, ObjectMapper typed) {}

    private final ObjectMapper mapper;
    private final Map<Type, Boolean> mayHoldSealed = new ConcurrentHashMap<>();
    private final Map<Type, Boolean> needsDeclaredType = new ConcurrentHashMap<>();
    private final Map<Class<?>, Boolean> areBeans = new ConcurrentHashMap<>();
    private volatile @Nullable Copies copies;

    public JacksonSealedJson(ObjectMapper mapper) {
        this.mapper = mapper;
    }

    private Copies copies() {
        Copies known = copies;
        if (known == null) {
            known = new Copies(copy(), SealedTypesModule.addTo(copy(), this));
            copies = known;
        }
        return known;
    }

    /** Jackson rejects {@code copy()} for a subclass that does not override it. */
    private ObjectMapper copy() {
        try {
            return mapper.copy();
        } catch (IllegalStateException notOverridden) {
            return new ObjectMapper(mapper) {};
        }
    }

    private ObjectMapper mapperFor(Type type) {
        boolean isTyped = mayHoldSealed.computeIfAbsent(
                type,
                any -> PayloadClasses.of(type).isOpen() || !SealedTypes.in(type).isEmpty());
        return isTyped ? copies().typed() : mapper;
    }

    @Override
    byte[] writePlain(Object value) throws IOException {
        return mapper.writeValueAsBytes(value);
    }

    @Override
    byte[] writeParts(Object value, @Nullable Type declared) throws IOException {
        boolean isContainer = value instanceof Collection || value instanceof Map || value instanceof Optional;
        ObjectMapper writer = mapperFor(isContainer ? Object.class : value.getClass());
        if (declared == null
                || !needsDeclaredType.computeIfAbsent(
                        declared, any -> hasTypeInfoInArguments(mapper.constructType(declared)))) {
            return writer.writeValueAsBytes(value);
        }
        JavaType type = writer.constructType(declared);
        return writer.writerFor(
                        isContainer ? type : writer.getTypeFactory().constructSpecializedType(type, value.getClass()))
                .writeValueAsBytes(value);
    }

    /** Jackson applies {@code @JsonTypeInfo} to the elements of a list only if it knows their declared type. */
    private boolean hasTypeInfoInArguments(JavaType type) {
        return type.getBindings().getTypeParameters().stream()
                .anyMatch(
                        each -> (PayloadClasses.isOfApplication(each.getRawClass()) && hasTypeInfo(each.getRawClass()))
                                || hasTypeInfoInArguments(each));
    }

    @Override
    boolean addsType(Class<?> type) {
        return areBeans.computeIfAbsent(type, any -> {
            try {
                JsonSerializer<?> serializer =
                        copies().probe().getSerializerProviderInstance().findValueSerializer(type);
                return serializer instanceof BeanSerializerBase || serializer instanceof UnknownSerializer;
            } catch (JsonMappingException e) {
                LOG.log(System.Logger.Level.DEBUG, () -> "Jackson cannot write " + type, e);
                return true;
            }
        });
    }

    @Override
    Object readAs(byte[] bytes, Type declared, Class<?> target) throws IOException {
        ObjectMapper reader = mapperFor(declared);
        JavaType type = reader.constructType(declared);
        try {
            return reader.readValue(
                    bytes,
                    target == SealedTypes.rawClass(declared)
                            ? type
                            : reader.getTypeFactory().constructSpecializedType(type, target));
        } catch (InvalidTypeIdException e) {
            if (e.getTypeId() == null || !e.getPath().isEmpty()) {
                throw e;
            }
            throw new UnknownTypeException(e.getTypeId(), target, e);
        }
    }

    @Override
    Tags tags(byte[] bytes) throws IOException {
        try (JsonParser parser = mapper.createParser(bytes)) {
            return tags(parser);
        }
    }

    /** @param parser before the first token of a value */
    static Tags tags(JsonParser parser) throws IOException {
        JsonToken first = parser.nextToken();
        if (first != JsonToken.START_OBJECT) {
            return first == JsonToken.VALUE_STRING ? new Tags(false, null, null, parser.getText()) : Tags.NONE;
        }
        String type = null;
        String fallback = null;
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            if (parser.nextToken() != JsonToken.VALUE_STRING) {
                parser.skipChildren();
            } else if (name.equals(TYPE)) {
                type = parser.getText();
            } else if (name.equals(FALLBACK)) {
                fallback = parser.getText();
            }
        }
        return new Tags(true, type, fallback, null);
    }

    @Override
    String nameOf(Class<?> type) {
        JsonTypeName own = type.getAnnotation(JsonTypeName.class);
        return own == null || own.value().isEmpty() ? simpleName(type) : own.value();
    }

    @Override
    boolean hasTypeInfo(Class<?> type) {
        JavaType known = mapper.constructType(type);
        return mapper.getDeserializationConfig().getDefaultTyper(known) != null
                || mapper.getDeserializationConfig()
                        .introspectClassAnnotations(known)
                        .getClassAnnotations()
                        .has(JsonTypeInfo.class);
    }

    @Override
    boolean cannotCreate(Class<?> type) {
        ObjectMapper probe = copies().probe();
        try {
            return ((DefaultDeserializationContext) probe.getDeserializationContext())
                            .createDummyInstance(probe.getDeserializationConfig())
                            .findNonContextualValueDeserializer(probe.constructType(type))
                    instanceof AbstractDeserializer;
        } catch (JsonMappingException e) {
            // The application has configured the type wrongly, which Jackson reports for the first record.
            LOG.log(System.Logger.Level.DEBUG, () -> "Jackson cannot read " + type, e);
            return false;
        }
    }

    @Override
    boolean hasOwnType(Class<?> type) {
        return hasOwnType(mapper.getSerializationConfig().introspect(mapper.constructType(type)));
    }

    static boolean hasOwnType(BeanDescription bean) {
        return bean.findProperties().stream().anyMatch(each -> each.getName().equals(TYPE));
    }

    @Override
    @Nullable
    String obstacleInParts(Type payload) {
        return null;
    }

    @Override
    String typeInfoAnnotation() {
        return "@JsonTypeInfo and @JsonSubTypes";
    }
}
