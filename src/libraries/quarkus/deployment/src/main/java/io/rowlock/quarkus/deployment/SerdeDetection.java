package io.rowlock.quarkus.deployment;

import io.rowlock.connector.config.ResultShapes;
import io.rowlock.connector.serde.Encoder;
import io.rowlock.quarkus.runtime.WireFormat;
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
                .map(usage ->
                        RecordType.of(usage.type(), isIncoming, isIncoming ? listIsBatch : detection.maySplit(usage)))
                .toList();
        String kind = isIncoming ? "deserializer" : "serializer";
        detection.choose("key." + kind, types.stream().map(RecordType::key));
        detection.choose("value." + kind, types.stream().map(RecordType::value));
        if (!isIncoming && channel.configured(config, ResultShapes.ATTRIBUTE).isEmpty()) {
            types.stream()
                    .filter(RecordType::isBatch)
                    .map(RecordType::value)
                    .filter(Objects::nonNull)
                    .forEach(detection::leaveBasicFormatOpen);
        }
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
            detection.setDefault("transactional.id", defaultTransactionalId(channel));
        }
        return detection.attributes;
    }

    /** Instances with the same id would fence each other, and several can run on one host. */
    static String defaultTransactionalId(RowlockChannelBuildItem channel) {
        return "${quarkus.application.name}-" + channel.name() + "-${quarkus.uuid}";
    }

    /** Without the attribute, the connector splits a method's result or rejects the start, unless a serializer takes it whole. */
    private boolean maySplit(ChannelUsage usage) {
        Type whole = RecordType.of(usage.type(), false, false).value();
        return channel.configured(config, ResultShapes.ATTRIBUTE)
                .map(Boolean::parseBoolean)
                .orElseGet(() -> usage.isOneResult()
                        && whole != null
                        && finder.find(whole, false)
                                .filter(serde -> serde.name().equals(Encoder.JSON))
                                .isPresent());
    }

    /** The application may set the attribute only at run time, and the format of an element could not write the whole result. */
    private void leaveBasicFormatOpen(Type element) {
        WireFormat.basicSerde(element.name().toString(), "Serializer")
                .ifPresent(serde -> attributes.remove("value.serializer", serde));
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
