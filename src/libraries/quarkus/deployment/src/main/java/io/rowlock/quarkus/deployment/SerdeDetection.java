package io.rowlock.quarkus.deployment;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.jboss.jandex.Type;
import org.jspecify.annotations.Nullable;

/**
 * Derives the default attributes of a channel from the signatures that use it.
 *
 * <p>An attribute such as {@code value.serializer} has priority, followed by the application's own serde for the type.
 * Otherwise text, numbers, UUIDs and bytes get Kafka's formats, and Avro's types get the serde of Confluent or
 * Apicurio if exactly one is present. Other classes, including {@code Boolean}, are JSON.
 */
final class SerdeDetection {

    private final SerdeFinder finder;
    private final Config config;
    private final RowlockChannelBuildItem channel;
    private final Map<String, String> attributes = new TreeMap<>();

    private SerdeDetection(SerdeFinder finder, Config config, RowlockChannelBuildItem channel) {
        this.finder = finder;
        this.config = config;
        this.channel = channel;
    }

    /** Returns the detected attributes, without those that the application sets. */
    static Map<String, String> detect(
            SerdeFinder finder, Config config, RowlockChannelBuildItem channel, List<ChannelUsage> usages) {
        SerdeDetection detection = new SerdeDetection(finder, config, channel);
        boolean isIncoming = channel.isIncoming();
        boolean listIsBatch = isIncoming
                && channel.configured(config, "batch")
                        .map(Boolean::parseBoolean)
                        .orElse(true);
        List<RecordType> types = usages.stream()
                .map(usage -> RecordType.of(usage.type(), isIncoming, listIsBatch))
                .toList();
        String kind = isIncoming ? "deserializer" : "serializer";
        detection.choose("key." + kind, types.stream().map(RecordType::key));
        detection.choose("value." + kind, types.stream().map(RecordType::value));
        detection.choose(
                "reply.value.deserializer",
                usages.stream()
                        .map(ChannelUsage::reply)
                        .filter(Objects::nonNull)
                        .map(reply -> RecordType.of(reply, true, false).value()));
        if (isIncoming && types.stream().anyMatch(RecordType::isBatch)) {
            detection.setDefault("batch", "true");
        }
        if (usages.stream().anyMatch(ChannelUsage::isTransactional)) {
            // Instances with the same id would fence each other, and several can run on one host.
            detection.setDefault(
                    "transactional.id", "${quarkus.application.name}-" + channel.name() + "-${quarkus.uuid}");
        }
        return detection.attributes;
    }

    /** If the signatures need different serdes, none is set, and the connector goes by each type at run time. */
    private void choose(String attribute, Stream<@Nullable Type> types) {
        if (channel.configured(config, attribute).isPresent()) {
            return;
        }
        List<Optional<SerdeFinder.Serde>> serdes = types.filter(Objects::nonNull)
                .map(type -> finder.find(type, attribute.endsWith("deserializer")))
                .distinct()
                .toList();
        if (serdes.size() == 1) {
            serdes.get(0).ifPresent(serde -> {
                attributes.put(attribute, serde.name());
                if (serde.flag() != null) {
                    setDefault(serde.flag(), "true");
                }
            });
        }
    }

    private void setDefault(String attribute, String value) {
        if (channel.configured(config, attribute).isEmpty()) {
            attributes.put(attribute, value);
        }
    }
}
