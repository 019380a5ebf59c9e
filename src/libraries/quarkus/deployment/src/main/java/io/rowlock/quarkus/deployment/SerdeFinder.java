package io.rowlock.quarkus.deployment;

import io.quarkus.bootstrap.classloading.QuarkusClassLoader;
import io.quarkus.deployment.util.JandexUtil;
import io.rowlock.connector.serde.Decoder;
import io.rowlock.connector.serde.Encoder;
import io.rowlock.quarkus.runtime.WireFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.Type;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Chooses the serializer or deserializer of a type, in the order of Quarkus' Kafka extension. */
final class SerdeFinder {

    private static final Logger LOG = Logger.getLogger(SerdeFinder.class);
    private static final String KAFKA = "org.apache.kafka.common.serialization.";
    private static final String QUARKUS = "io.quarkus.kafka.client.serialization.";

    /** The prefixes of the types that an application's serde may implement or extend. */
    private static final List<String> BASES = List.of(
            "io.rowlock.connector.",
            KAFKA,
            "io.rowlock.quarkus.ObjectMapper",
            QUARKUS + "ObjectMapper",
            QUARKUS + "Jsonb");

    /** The class prefix of each Avro library's serdes, and its attribute that makes it return generated classes. */
    private static final Map<String, String> AVRO_LIBRARIES = Map.of(
            "io.confluent.kafka.serializers.KafkaAvro", "specific.avro.reader",
            "io.apicurio.registry.serde.avro.AvroKafka", "apicurio.registry.use-specific-avro-reader");

    /** @param flag an attribute that must be true for this serde, or null */
    record Serde(String name, @Nullable String flag) {}

    private final IndexView index;
    private final IndexView computingIndex;

    /** @param computingIndex also finds classes that are not indexed, such as the superclasses of a serde */
    SerdeFinder(IndexView index, IndexView computingIndex) {
        this.index = index;
        this.computingIndex = computingIndex;
    }

    /** Returns nothing if the connector is to choose at run time. */
    Optional<Serde> find(Type type, boolean isDeserializer) {
        String kind = isDeserializer ? "Deserializer" : "Serializer";
        String name = type.name().toString();
        Optional<String> known = ofApplication(type, kind).or(() -> WireFormat.basicSerde(name, kind));
        if (known.isPresent()) {
            return Optional.of(new Serde(known.get(), null));
        }
        if (name.equals("org.apache.kafka.common.utils.Bytes")) {
            return Optional.of(new Serde(KAFKA + "Bytes" + kind, null));
        }
        ClassInfo info = index.getClassByName(type.name());
        boolean isGenerated = info != null && info.hasDeclaredAnnotation("org.apache.avro.specific.AvroGenerated");
        if (isGenerated || name.equals("org.apache.avro.generic.GenericRecord")) {
            return avro(name, kind, isGenerated && isDeserializer);
        }
        if (!isDeserializer) {
            return Optional.of(new Serde(Encoder.JSON, null));
        }
        // The connector reads a generic type with the same mapper, and takes its arguments from the signature.
        return type.kind() == Type.Kind.PARAMETERIZED_TYPE
                ? Optional.empty()
                : Optional.of(new Serde(Decoder.JSON_PREFIX + name, null));
    }

    private Optional<String> ofApplication(Type type, String kind) {
        return BASES.stream()
                .map(prefix -> DotName.createSimple(prefix + kind))
                .flatMap(base -> Stream.concat(
                                index.getAllKnownImplementations(base).stream(),
                                index.getAllKnownSubclasses(base).stream())
                        .filter(serde ->
                                !serde.isAbstract() && serde.hasNoArgsConstructor() && handles(serde, base, type))
                        .map(serde -> serde.name().toString())
                        .sorted())
                .findFirst();
    }

    private boolean handles(ClassInfo serde, DotName base, Type type) {
        return JandexUtil.resolveTypeParameters(serde.name(), base, computingIndex).stream()
                .filter(argument -> argument.kind() != Type.Kind.TYPE_VARIABLE)
                .anyMatch(argument -> argument.name().equals(type.name())
                        && (argument.equals(type) || !isSpecific(argument) || !isSpecific(type)));
    }

    /** Whether a type has a class as an argument. A serde of {@code List<Order>} must not receive a {@code List<Invoice>}. */
    private static boolean isSpecific(Type type) {
        return RecordType.arguments(type).stream().anyMatch(argument -> argument.kind() == Type.Kind.CLASS);
    }

    private static Optional<Serde> avro(String type, String kind, boolean readsGenerated) {
        List<String> present = AVRO_LIBRARIES.keySet().stream()
                .filter(prefix -> QuarkusClassLoader.isClassPresentAtRuntime(prefix + kind))
                .toList();
        if (present.size() != 1) {
            LOG.warnf(
                    "Cannot choose a %s for the Avro type %s, because the application has %d Avro serde libraries. Name the class in the"
                            + " channel's attributes",
                    kind, type, present.size());
            return Optional.empty();
        }
        return Optional.of(
                new Serde(present.get(0) + kind, readsGenerated ? AVRO_LIBRARIES.get(present.get(0)) : null));
    }
}
