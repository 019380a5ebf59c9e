package io.rowlock.connector.cdi;

import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.config.ChannelSignatures;
import io.rowlock.connector.config.DeclaredTypes;
import io.rowlock.connector.config.ResultShapes;
import io.rowlock.connector.config.TopicSelection;
import io.rowlock.connector.converter.PayloadConverter;
import io.rowlock.connector.serde.ChannelJson;
import io.rowlock.connector.serde.Decoder;
import io.rowlock.connector.serde.Encoder;
import io.rowlock.connector.serde.PayloadClasses;
import io.smallrye.reactive.messaging.MessageConverter;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what the application says about its JSON with the library of a channel. Throws {@link IllegalArgumentException} if the
 * application may mean either library, and has chosen none.
 */
record JsonCheck(BeanManager beans) {

    private static final System.Logger LOG = System.getLogger(JsonCheck.class.getName());

    /** Open Liberty has only JSON-B, so any dependency that brings Jackson would change the format of an application's records. */
    private static final boolean IS_LIBERTY = System.getProperty("wlp.install.dir") != null;

    void checkIncoming(String channel, Map<String, String> attributes, ChannelJson json) {
        check(
                "incoming",
                TopicSelection.baseChannelName(channel),
                json,
                new ChannelSignatures(beans).consumedTypes(channel).stream(),
                part -> attributes
                        .getOrDefault(part + ".deserializer", Decoder.JSON_PREFIX)
                        .strip()
                        .startsWith(Decoder.JSON_PREFIX));
        ChannelSignatures signatures = new ChannelSignatures(beans);
        DeclaredTypes declared =
                DeclaredTypes.incoming(signatures, channel, Boolean.parseBoolean(attributes.get("batch")));
        if (signatures.extractor(channel) == null) {
            checkTypes(channel, declared.readAsJson(true, attributes), true, json);
        }
        if (attributes.containsKey("value.deserializer") || !hasOwnConverter()) {
            checkTypes(channel, declared.readAsJson(false, attributes), true, json);
        }
    }

    /** The application's converter may read a payload that no JSON library can. */
    private boolean hasOwnConverter() {
        return beans.getBeans(MessageConverter.class, Any.Literal.INSTANCE).stream()
                .anyMatch(bean -> PayloadClasses.isOfApplication(bean.getBeanClass())
                        && !bean.getBeanClass().getPackageName().equals(PayloadConverter.class.getPackageName()));
    }

    /** Rejects a type whose records no consumer could read. They would block their partitions. */
    private static void checkTypes(String channel, List<Type> types, boolean isRead, ChannelJson json) {
        for (Type type : types) {
            String obstacle = json.obstacle(type, isRead);
            if (obstacle != null) {
                throw new IllegalArgumentException("Channel " + channel + " cannot " + (isRead ? "read " : "write ")
                        + type.getTypeName() + " as JSON: " + obstacle);
            }
        }
    }

    void checkOutgoing(String channel, Map<String, String> attributes, ChannelJson json) {
        ChannelSignatures signatures = new ChannelSignatures(beans);
        Predicate<String> isJson = part -> attributes
                .getOrDefault(part + ".serializer", Encoder.JSON)
                .strip()
                .equals(Encoder.JSON);
        check(
                "outgoing",
                channel,
                json,
                Stream.concat(
                        signatures.injectedTypes(channel).stream(),
                        signatures.outgoingMethods(channel).stream().map(Method::getGenericReturnType)),
                isJson);
        DeclaredTypes declared =
                DeclaredTypes.outgoing(signatures, channel, new ResultShapes(channel, attributes, signatures).splits());
        checkTypes(channel, isJson.test("key") ? declared.keys() : List.of(), false, json);
        checkTypes(channel, isJson.test("value") ? declared.values() : List.of(), false, json);
    }

    /** @param isJson tests {@code key} or {@code value} */
    private void check(
            String direction, String channel, ChannelJson json, Stream<Type> signatures, Predicate<String> isJson) {
        List<Type> payloads = signatures
                .flatMap(type -> jsonParts(type, isJson))
                .filter(type -> !PayloadClasses.of(type).classes().isEmpty())
                .toList();
        if (payloads.isEmpty()) {
            return;
        }
        json.requireProvider();
        String prefix = "mp.messaging." + direction + "." + channel + ".";
        payloads.stream()
                .map(json::ignoredAnnotations)
                .filter(Objects::nonNull)
                .distinct()
                .forEach(ignored -> {
                    if (!json.isChosen()) {
                        throw new IllegalArgumentException(
                                "Channel " + channel + " " + ignored + ". " + json.choices(prefix));
                    }
                    LOG.log(System.Logger.Level.WARNING, "Channel {0} {1}", channel, ignored);
                });
        if (IS_LIBERTY && ForeignTypes.HAS_JACKSON && ForeignTypes.HAS_JSONB && !json.isChosen()) {
            throw new IllegalArgumentException("Channel " + channel
                    + " could use the server's JSON-B or the application's Jackson, which write different JSON. Set "
                    + prefix + ChannelJson.ATTRIBUTE + "=" + ChannelJson.JSONB + " or " + prefix + ChannelJson.ATTRIBUTE
                    + "=" + ChannelJson.JACKSON);
        }
        checkResolvers(channel, json, prefix);
    }

    /** Returns the key and the value of a signature such as {@code Multi<Record<K, V>>}, as far as they are JSON. */
    private static Stream<Type> jsonParts(Type type, Predicate<String> isJson) {
        if (!(type instanceof ParameterizedType generic)
                || !PayloadClasses.of(generic.getRawType()).classes().isEmpty()) {
            return isJson.test("value") ? Stream.of(type) : Stream.empty();
        }
        Type[] arguments = generic.getActualTypeArguments();
        if (arguments.length == 2 && generic.getRawType().getTypeName().matches(".*(Record(s|Batch)?|KeyedMulti)")) {
            return Stream.concat(
                    isJson.test("key") ? Stream.of(arguments[0]) : Stream.empty(), jsonParts(arguments[1], isJson));
        }
        return Arrays.stream(arguments).flatMap(each -> jsonParts(each, isJson));
    }

    /** JAX-RS takes its settings from a {@code ContextResolver}, which the connector does not call. */
    private void checkResolvers(String channel, ChannelJson json, String prefix) {
        String mapper = json.isJsonb() ? "jakarta.json.bind.Jsonb" : "com.fasterxml.jackson.databind.ObjectMapper";
        Set<String> types = beans.getBeans(Object.class, Any.Literal.INSTANCE).stream()
                .flatMap(bean -> bean.getTypes().stream())
                .map(Type::getTypeName)
                .collect(Collectors.toSet());
        if (types.contains("jakarta.ws.rs.ext.ContextResolver<" + mapper + ">") && !types.contains(mapper)) {
            String problem = "Channel " + channel
                    + " cannot use the ContextResolver of JAX-RS. To apply its JSON settings, also produce the "
                    + mapper + " as a bean";
            if (!json.isChosen()) {
                throw new IllegalArgumentException(problem + ". To run without them, set " + prefix
                        + ChannelJson.ATTRIBUTE + "=" + (json.isJsonb() ? ChannelJson.JSONB : ChannelJson.JACKSON));
            }
            LOG.log(System.Logger.Level.WARNING, problem);
        }
    }
}
