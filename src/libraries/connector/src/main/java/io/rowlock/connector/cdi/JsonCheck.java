package io.rowlock.connector.cdi;

import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.config.ChannelSignatures;
import io.rowlock.connector.serde.ChannelJson;
import io.rowlock.connector.serde.Decoder;
import io.rowlock.connector.serde.Encoder;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Warns of what the application says about its JSON, where a channel's library ignores it. */
record JsonCheck(BeanManager beans) {

    private static final System.Logger LOG = System.getLogger(JsonCheck.class.getName());
    private static final String JACKSON = "com.fasterxml.jackson.";
    private static final String JSONB = "jakarta.json.bind.";
    private static final int CLASSES_MAX = 200;

    void checkIncoming(String channel, Map<String, String> attributes, ChannelJson json) {
        String deserializer = attributes.getOrDefault("value.deserializer", Decoder.JSON_PREFIX);
        if (deserializer.strip().startsWith(Decoder.JSON_PREFIX)) {
            check(channel, json, signatures -> signatures.consumedTypes(channel));
        }
    }

    void checkOutgoing(String channel, Map<String, String> attributes, ChannelJson json) {
        if (attributes.getOrDefault("value.serializer", Encoder.JSON).strip().equals(Encoder.JSON)) {
            check(
                    channel,
                    json,
                    signatures -> Stream.concat(
                                    signatures.injectedTypes(channel).stream(),
                                    signatures.outgoingMethods(channel).stream().map(Method::getGenericReturnType))
                            .toList());
        }
    }

    private void check(String channel, ChannelJson json, Function<ChannelSignatures, List<Type>> types) {
        if (!ForeignTypes.HAS_JSONB) {
            return;
        }
        Set<Class<?>> classes = new LinkedHashSet<>();
        types.apply(new ChannelSignatures(beans)).forEach(type -> collect(type, classes));
        String used = json.isJsonb() ? JSONB : JACKSON;
        String other = json.isJsonb() ? JACKSON : JSONB;
        List<String> ignored = classes.stream()
                .flatMap(type -> elements(type)
                        .filter(element -> annotations(element, used).findAny().isEmpty())
                        .flatMap(element -> annotations(element, other))
                        .map(annotation -> "@" + annotation + " in " + type.getName()))
                .distinct()
                .toList();
        if (!ignored.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Channel {0} uses {1}, which ignores {2}. To apply them, set {3}={4}. That may change the format of its records",
                    channel,
                    json.isJsonb() ? "JSON-B" : "Jackson",
                    String.join(", ", ignored),
                    ChannelJson.ATTRIBUTE,
                    json.isJsonb() ? ChannelJson.JACKSON : ChannelJson.JSONB);
        }
        checkResolvers(channel, json.isJsonb() ? JSONB + "Jsonb" : JACKSON + "databind.ObjectMapper");
    }

    /** JAX-RS takes its settings from a {@code ContextResolver}, which the connector does not call. */
    private void checkResolvers(String channel, String mapper) {
        Set<String> types = beans.getBeans(Object.class, Any.Literal.INSTANCE).stream()
                .flatMap(bean -> bean.getTypes().stream())
                .map(Type::getTypeName)
                .collect(Collectors.toSet());
        if (types.contains("jakarta.ws.rs.ext.ContextResolver<" + mapper + ">") && !types.contains(mapper)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Channel {0} ignores the ContextResolver of JAX-RS. To apply its JSON settings, also produce the {1} as a bean",
                    channel,
                    mapper);
        }
    }

    /** Adds the classes of which a payload consists. */
    private static void collect(@Nullable Type type, Set<Class<?>> classes) {
        if (type instanceof ParameterizedType generic) {
            collect(generic.getRawType(), classes);
            Arrays.stream(generic.getActualTypeArguments()).forEach(each -> collect(each, classes));
        } else if (type instanceof WildcardType wildcard) {
            collect(wildcard.getUpperBounds()[0], classes);
        } else if (type instanceof Class<?> simple) {
            if (simple.isArray()) {
                collect(simple.getComponentType(), classes);
            } else if (simple.getClassLoader() != null && classes.size() < CLASSES_MAX && classes.add(simple)) {
                collect(simple.getGenericSuperclass(), classes);
                ChannelSignatures.members(simple::getDeclaredFields)
                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                        .forEach(field -> collect(field.getGenericType(), classes));
            }
        }
    }

    private static Stream<AnnotatedElement> elements(Class<?> type) {
        return Stream.<Stream<? extends AnnotatedElement>>of(
                        Stream.of(type),
                        ChannelSignatures.members(type::getDeclaredFields),
                        ChannelSignatures.members(type::getDeclaredMethods),
                        ChannelSignatures.members(type::getDeclaredConstructors))
                .flatMap(each -> each);
    }

    private static Stream<String> annotations(AnnotatedElement element, String packagePrefix) {
        return Arrays.stream(element.getAnnotations())
                .map(Annotation::annotationType)
                .filter(type -> type.getName().startsWith(packagePrefix))
                .map(Class::getSimpleName);
    }
}
