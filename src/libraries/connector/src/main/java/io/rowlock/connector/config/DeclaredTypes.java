package io.rowlock.connector.config;

import io.rowlock.connector.serde.Decoder;
import io.rowlock.connector.serde.PayloadClasses;
import io.rowlock.connector.serde.UserClasses;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.reactive.messaging.Message;

/** The types of a channel's keys and payloads in the application's signatures, without wrappers such as {@code Uni} and {@code Record}. */
public final class DeclaredTypes {

    private final Set<Type> keys = new LinkedHashSet<>();
    private final Set<Type> values = new LinkedHashSet<>();

    private DeclaredTypes() {}

    public static DeclaredTypes incoming(ChannelSignatures signatures, String channel, boolean isBatch) {
        DeclaredTypes found = new DeclaredTypes();
        signatures.injectedTypes(TopicSelection.baseChannelName(channel)).forEach(type -> found.add(type, isBatch));
        for (Method method : signatures.incomingMethods(channel)) {
            // A method without parameters returns a subscriber or a processor.
            found.add(
                    method.getParameterCount() == 0
                            ? method.getGenericReturnType()
                            : method.getGenericParameterTypes()[0],
                    isBatch);
        }
        return found;
    }

    /** @param splits whether the channel writes the elements of a collection or an {@code Optional} */
    public static DeclaredTypes outgoing(ChannelSignatures signatures, String channel, boolean splits) {
        DeclaredTypes found = new DeclaredTypes();
        signatures.injectedTypes(channel).forEach(type -> found.add(type, splits));
        signatures.outgoingMethods(channel).forEach(method -> found.add(result(method), splits));
        return found;
    }

    /** Returns the type that holds a method's results. That of a suspending Kotlin function is in its last parameter. */
    public static Type result(Method method) {
        Type returned = Arrays.stream(method.getGenericParameterTypes())
                .filter(type -> type.getTypeName().startsWith("kotlin.coroutines.Continuation<"))
                .findAny()
                .orElse(method.getGenericReturnType());
        return returned instanceof ParameterizedType processor
                        && isWrapper(processor)
                        && processor.getRawType().getTypeName().matches(".*Processor(Builder)?")
                ? processor.getActualTypeArguments()[1]
                : returned;
    }

    private void add(Type declared, boolean hasElements) {
        Type type = withoutWildcard(declared);
        if (!(type instanceof ParameterizedType generic)) {
            if (!(type instanceof Class<?> raw && Message.class.isAssignableFrom(raw))) {
                values.add(type);
            }
        } else if (isRecord(generic)) {
            keys.add(withoutWildcard(generic.getActualTypeArguments()[0]));
            add(generic.getActualTypeArguments()[1], false);
        } else if (isWrapper(generic)) {
            add(generic.getActualTypeArguments()[0], hasElements);
        } else if (hasElements && hasElements(generic)) {
            add(generic.getActualTypeArguments()[0], false);
        } else {
            values.add(type);
        }
    }

    public static Type withoutWildcard(Type type) {
        return type instanceof WildcardType wildcard
                ? (wildcard.getLowerBounds().length > 0 ? wildcard.getLowerBounds() : wildcard.getUpperBounds())[0]
                : type;
    }

    /** Whether a type is a library's pair of a key and a payload. */
    public static boolean isRecord(ParameterizedType type) {
        return isWrapper(type)
                && type.getActualTypeArguments().length == 2
                && type.getRawType().getTypeName().matches(".*(Record(s|Batch)?|KeyedMulti)");
    }

    /** Whether a type is a message, a stream, an emitter or another type of a library that only carries payloads. */
    public static boolean isWrapper(ParameterizedType type) {
        Class<?> raw = (Class<?>) type.getRawType();
        return Message.class.isAssignableFrom(raw)
                || !(PayloadClasses.isOfApplication(raw) || hasElements(type) || Map.class.isAssignableFrom(raw));
    }

    /** Whether a type is a collection or an {@code Optional}. */
    public static boolean hasElements(Type type) {
        return (type instanceof ParameterizedType generic ? generic.getRawType() : type) instanceof Class<?> raw
                && (raw == Optional.class || Collection.class.isAssignableFrom(raw));
    }

    public List<Type> keys() {
        return List.copyOf(keys);
    }

    public List<Type> values() {
        return List.copyOf(values);
    }

    /** Returns the types as which an incoming channel reads its keys or its payloads, unless a deserializer of another format does. */
    public List<Type> readAsJson(boolean isKey, Map<String, String> attributes) {
        String deserializer = attributes
                .getOrDefault((isKey ? "key" : "value") + ".deserializer", "")
                .strip();
        if (deserializer.startsWith(Decoder.JSON_PREFIX)) {
            return List.of(UserClasses.load(deserializer.substring(Decoder.JSON_PREFIX.length())));
        }
        return !deserializer.isEmpty() ? List.of() : isKey ? keys() : values();
    }
}
