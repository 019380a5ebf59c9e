package io.rowlock.connector.config;

import io.rowlock.connector.compat.Members;
import io.rowlock.connector.serde.BasicFormat;
import io.rowlock.connector.serde.PayloadClasses;
import io.rowlock.connector.serde.SealedTypes;
import io.rowlock.connector.serde.UserClasses;
import io.smallrye.mutiny.Multi;
import io.smallrye.reactive.messaging.GenericPayload;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** What the signatures of an outgoing channel say about results that are collections, optional values or streams. */
public final class ResultShapes {

    public static final String ATTRIBUTE = "split-results";

    /** Ends the name of the method that the Quarkus extension adds for {@link #isCollected}. */
    public static final String COLLECTOR_SUFFIX = "$collected";

    private enum Intent {
        ELEMENTS,
        WHOLE,
        UNCLEAR
    }

    private final String channel;
    private final Map<String, String> attributes;
    private final Set<Intent> intents = EnumSet.noneOf(Intent.class);

    /** Describes a method that returns elements. */
    private @Nullable String example;

    public ResultShapes(String channel, Map<String, String> attributes, ChannelSignatures signatures) {
        this.channel = channel;
        this.attributes = attributes;
        for (Method method : signatures.outgoingMethods(channel)) {
            Type result = DeclaredTypes.result(method);
            Type container = container(result);
            if (container != null && Receivers.isStream(result)) {
                intents.add(Intent.WHOLE);
            } else if (container != null) {
                intents.add(intentOf(container));
                example = "method " + method.getName() + " returns " + container.getTypeName();
            }
        }
        if (signatures.injectedTypes(channel).stream().anyMatch(type -> container(type) != null)) {
            intents.add(Intent.WHOLE);
        }
    }

    /** Whether a blocking method returns a {@code Multi}, and the runtime receives all its items as one result. */
    public static boolean isCollected(Method method) {
        return method.getReturnType() == Multi.class
                && Members.of(method.getDeclaringClass()::getDeclaredMethods)
                        .anyMatch(other -> other.getName().equals(method.getName() + COLLECTOR_SUFFIX)
                                && Arrays.equals(other.getParameterTypes(), method.getParameterTypes()));
    }

    /** Returns the collection or {@code Optional} inside wrappers such as {@code Uni}, or null. */
    private static @Nullable Type container(Type declared) {
        Type type = DeclaredTypes.withoutWildcard(declared);
        if (type instanceof ParameterizedType generic && DeclaredTypes.isWrapper(generic)) {
            return DeclaredTypes.isRecord(generic) ? null : container(generic.getActualTypeArguments()[0]);
        }
        return DeclaredTypes.hasElements(type) && !PayloadClasses.isOfApplication(SealedTypes.rawClass(type))
                ? type
                : null;
    }

    /** The intent is plain where the container as one JSON value is of no use, or has the same bytes as its element. */
    private static Intent intentOf(Type container) {
        if (!(container instanceof ParameterizedType generic)) {
            return Intent.UNCLEAR;
        }
        Type element = DeclaredTypes.withoutWildcard(generic.getActualTypeArguments()[0]);
        Class<?> raw = SealedTypes.rawClass(element);
        boolean isPlain = (element instanceof ParameterizedType pair && DeclaredTypes.isRecord(pair))
                || Message.class.isAssignableFrom(raw)
                || raw == GenericPayload.class
                || SealedTypes.isSealed(raw)
                || (generic.getRawType() == Optional.class && raw != Object.class && BasicFormat.forType(raw) == null);
        return isPlain ? Intent.ELEMENTS : Intent.UNCLEAR;
    }

    /** Returns whether the channel writes the elements of a collection or an {@code Optional}, or nothing if either may be meant. */
    public Optional<Boolean> intent() {
        String stated = attributes.getOrDefault(ATTRIBUTE, "").strip();
        if (stated.matches("(?i)true|false")) {
            return Optional.of(Boolean.parseBoolean(stated));
        } else if (!stated.isEmpty()) {
            throw new IllegalArgumentException(
                    "Channel " + channel + ": " + ATTRIBUTE + " must be true or false, not " + stated);
        } else if (example == null || serializerTakesContainers()) {
            return Optional.of(false);
        }
        return intents.equals(Set.of(Intent.ELEMENTS)) ? Optional.of(true) : Optional.empty();
    }

    /** @throws IllegalArgumentException if either may be meant */
    public boolean splits() {
        String line = "mp.messaging.outgoing." + channel + "." + ATTRIBUTE + "=";
        return intent().orElseThrow(() -> new IllegalArgumentException("Channel " + channel
                + " could write a result in two ways, because " + example
                + ". To write a record for each element, set " + line
                + "true. To write the whole result as one record, set " + line + "false"));
    }

    private boolean serializerTakesContainers() {
        String name = attributes.getOrDefault("value.serializer", "").strip();
        return AttributeCheck.isCustomSerde(name)
                && SealedTypes.lineage(UserClasses.load(name))
                        .flatMap(each -> Stream.concat(
                                Stream.of(each.getGenericSuperclass()).filter(Objects::nonNull),
                                Arrays.stream(each.getGenericInterfaces())))
                        .anyMatch(parent -> parent instanceof ParameterizedType generic
                                && DeclaredTypes.hasElements(generic.getActualTypeArguments()[0]));
    }
}
