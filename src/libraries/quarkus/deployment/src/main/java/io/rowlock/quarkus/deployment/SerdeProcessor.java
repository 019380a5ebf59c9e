package io.rowlock.quarkus.deployment;

import io.quarkus.bootstrap.classloading.QuarkusClassLoader;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.deployment.builditem.RunTimeConfigurationDefaultBuildItem;
import io.quarkus.deployment.builditem.nativeimage.ReflectiveClassBuildItem;
import io.quarkus.deployment.builditem.nativeimage.ReflectiveHierarchyBuildItem;
import io.quarkus.deployment.builditem.nativeimage.RuntimeInitializedClassBuildItem;
import io.rowlock.connector.serde.Decoder;
import io.rowlock.connector.support.Timers;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.jandex.DotName;
import org.jboss.jandex.Type;
import org.jboss.logging.Logger;

/** Sets the detected serdes as defaults, and registers the classes that channels use through reflection for native images. */
public class SerdeProcessor {

    private static final Logger LOG = Logger.getLogger(SerdeProcessor.class);
    private static final String AUTODETECTION = "quarkus.messaging.kafka.serializer-autodetection.enabled";

    /** The attributes whose values are class names. */
    private static final List<String> CLASS_ATTRIBUTES = List.of(
            "key.serializer",
            "value.serializer",
            "key.deserializer",
            "value.deserializer",
            "reply.value.deserializer",
            "partitioner.class",
            "checkpoint.state-type");

    @BuildStep
    void serdes(
            List<RowlockChannelBuildItem> channels,
            CombinedIndexBuildItem index,
            BuildProducer<RunTimeConfigurationDefaultBuildItem> defaults,
            BuildProducer<ReflectiveClassBuildItem> classes,
            BuildProducer<ReflectiveHierarchyBuildItem> payloads) {
        Config config = ConfigProvider.getConfig();
        SerdeFinder finder = new SerdeFinder(index.getIndex(), index.getComputingIndex());
        boolean detects = config.getOptionalValue(AUTODETECTION, Boolean.class).orElse(true);
        for (RowlockChannelBuildItem channel : channels) {
            List<ChannelUsage> usages = ChannelUsage.find(index.getIndex(), channel);
            Map<String, String> detected = detects ? SerdeDetection.detect(finder, config, channel, usages) : Map.of();
            LOG.debugf("Detected %s for channel %s", detected, channel.name());
            detected.forEach((attribute, value) ->
                    defaults.produce(new RunTimeConfigurationDefaultBuildItem(channel.property(attribute), value)));
            for (ChannelUsage usage : usages) {
                // The connector reads generic types from the members of this class.
                classes.produce(reflective(usage.declaringClass().name().toString()));
                payloadTypes(usage, channel.isIncoming()).forEach(type -> payloads.produce(hierarchy(type)));
            }
            for (String attribute : CLASS_ATTRIBUTES) {
                channel.configured(config, attribute)
                        .or(() -> Optional.ofNullable(detected.get(attribute)))
                        .ifPresent(value -> register(attribute, value, classes, payloads));
            }
        }
    }

    static Stream<Type> payloadTypes(ChannelUsage usage, boolean isIncoming) {
        return Stream.of(usage.type(), usage.reply())
                .filter(Objects::nonNull)
                .map(type -> RecordType.of(type, isIncoming, true))
                .flatMap(record -> Stream.of(record.key(), record.value()))
                .filter(Objects::nonNull);
    }

    private static void register(
            String attribute,
            String value,
            BuildProducer<ReflectiveClassBuildItem> classes,
            BuildProducer<ReflectiveHierarchyBuildItem> payloads) {
        String name = value.replace(Decoder.JSON_PREFIX, "");
        // The built-in serdes have the names of classes that the application need not have.
        if (!name.startsWith("java.") && !QuarkusClassLoader.isClassPresentAtRuntime(name)) {
            return;
        }
        classes.produce(reflective(name));
        if (value.startsWith(Decoder.JSON_PREFIX) || attribute.equals("checkpoint.state-type")) {
            payloads.produce(hierarchy(Type.create(DotName.createSimple(name), Type.Kind.CLASS)));
        }
    }

    private static ReflectiveClassBuildItem reflective(String className) {
        return ReflectiveClassBuildItem.builder(className)
                .constructors()
                .methods()
                .fields()
                .reason(SerdeProcessor.class.getName())
                .build();
    }

    private static ReflectiveHierarchyBuildItem hierarchy(Type type) {
        return ReflectiveHierarchyBuildItem.builder(type)
                .ignoreTypePredicate(name -> ReflectiveHierarchyBuildItem.DefaultIgnoreTypePredicate.INSTANCE.test(name)
                        || name.toString().startsWith("io.vertx."))
                .source(SerdeProcessor.class.getName())
                .build();
    }

    /** This class holds an executor. The jar {@code rowlock-protocol} declares the run-time initialization of the codecs itself. */
    @BuildStep
    RuntimeInitializedClassBuildItem timers() {
        return new RuntimeInitializedClassBuildItem(Timers.class.getName());
    }
}
