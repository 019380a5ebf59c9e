package io.rowlock.quarkus.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.deployment.builditem.GeneratedResourceBuildItem;
import io.quarkus.deployment.pkg.NativeConfig;
import io.rowlock.connector.serde.SealedTypes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.Type;

/**
 * Keeps the sealed hierarchies of payloads in a native executable. Quarkus registers only the subclasses in its index, and has no
 * build item for a {@code permits} clause.
 */
public class SealedPayloadsProcessor {

    @BuildStep
    void hierarchies(
            NativeConfig executable,
            List<RowlockChannelBuildItem> channels,
            CombinedIndexBuildItem index,
            BuildProducer<GeneratedResourceBuildItem> resources) {
        if (!executable.enabled()) {
            return;
        }
        resources.produce(new GeneratedResourceBuildItem(
                "META-INF/native-image/io.rowlock/sealed-payloads/reflect-config.json",
                reflectionConfig(channels, index.getIndex()).encode().getBytes(UTF_8)));
    }

    static JsonArray reflectionConfig(List<RowlockChannelBuildItem> channels, IndexView index) {
        JsonArray config = new JsonArray();
        channels.stream()
                .flatMap(channel -> ChannelUsage.find(index, channel).stream()
                        .flatMap(usage -> SerdeProcessor.payloadTypes(usage, channel.isIncoming())))
                .flatMap(SealedPayloadsProcessor::classes)
                .flatMap(payload -> SealedTypes.reflectedClasses(payload).stream())
                .map(Class::getName)
                .distinct()
                .sorted()
                .forEach(name -> config.add(JsonObject.of(
                        "name", name,
                        "allPermittedSubclasses", true,
                        "allDeclaredConstructors", true,
                        "allDeclaredMethods", true,
                        "allDeclaredFields", true,
                        "allRecordComponents", true)));
        return config;
    }

    private static Stream<Class<?>> classes(Type type) {
        return switch (type.kind()) {
            case ARRAY -> classes(type.asArrayType().elementType());
            case WILDCARD_TYPE -> classes(type.asWildcardType().extendsBound());
            case CLASS, PARAMETERIZED_TYPE ->
                Stream.concat(
                        Stream.of(load(type.name().toString())),
                        RecordType.arguments(type).stream().flatMap(SealedPayloadsProcessor::classes));
            default -> Stream.empty();
        };
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, Thread.currentThread().getContextClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("Cannot load the payload class " + name, e);
        }
    }
}
