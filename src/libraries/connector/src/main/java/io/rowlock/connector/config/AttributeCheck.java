package io.rowlock.connector.config;

import io.rowlock.connector.attribute.ConnectorAttributes;
import io.rowlock.connector.config.Attribute.Scope;
import io.rowlock.connector.config.UnsupportedAttributes.Missing;
import io.rowlock.connector.security.SecurityAttributes;
import io.rowlock.connector.serde.BasicFormat;
import io.rowlock.connector.serde.Decoder;
import io.rowlock.connector.serde.Encoder;
import io.rowlock.ports.DidYouMean;
import io.smallrye.reactive.messaging.annotations.ConnectorAttribute;
import io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigValue;
import org.jspecify.annotations.Nullable;

/**
 * Checks the attributes of a channel at the start, so that none is ignored silently. Shared attributes may be for the other direction.
 * An inherited attribute fails the start only if running without it would be unsafe or wrong, because {@code kafka.*} and {@code
 * KAFKA_*} also hold the settings of other programs.
 */
public final class AttributeCheck {

    private static final System.Logger LOG = System.getLogger(AttributeCheck.class.getName());

    /** Attributes that the messaging runtime itself reads, for every connector. */
    private static final Set<String> RUNTIME_ATTRIBUTES = Set.of(
            "connector",
            "type",
            "channel-name",
            "enabled",
            "concurrency",
            "broadcast",
            "merge",
            "pausable",
            "initially-paused");

    /** All attributes that the connector declares. */
    public static final List<ConnectorAttribute> ATTRIBUTES = Stream.of(
                    ConnectorAttributes.class, GroupAttributes.class)
            .flatMap(type -> Arrays.stream(type.getAnnotationsByType(ConnectorAttribute.class)))
            .toList();

    private final String channel;
    private final Direction direction;
    private final Map<String, ConnectorAttribute> own;
    private final Map<String, ConnectorAttribute> ofOtherDirection;
    private final Config root;
    private final @Nullable Attribute protocol;
    /** The serde and partitioner classes that the channel names. */
    private final List<String> serdes;

    private final List<Attribute> inherited = new ArrayList<>();
    private final List<Attribute> forSerdes = new ArrayList<>();
    private final List<Attribute> unused = new ArrayList<>();

    private AttributeCheck(String channel, Direction direction, Map<String, Attribute> attributes, Config root) {
        boolean isIncoming = direction == Direction.INCOMING;
        this.channel = channel;
        this.direction = direction;
        this.own = declared(direction);
        this.ofOtherDirection = declared(isIncoming ? Direction.OUTGOING : Direction.INCOMING);
        this.root = root;
        this.protocol = attributes.get(SecurityAttributes.PROTOCOL);
        this.serdes = attributes.values().stream()
                .filter(each -> own.containsKey(each.name()) && each.name().matches(".*serializer|partitioner\\.class"))
                .map(each -> each.value().strip())
                .toList();
    }

    /** The attributes that the connector declares for a direction, by name. */
    public static Map<String, ConnectorAttribute> declared(Direction direction) {
        return ATTRIBUTES.stream()
                .filter(each -> each.direction() == direction || each.direction() == Direction.INCOMING_AND_OUTGOING)
                .collect(Collectors.toMap(ConnectorAttribute::name, each -> each));
    }

    /** The names of all attributes that the connector, the runtime, SmallRye's connector or Kafka's clients declare. */
    public static Set<String> knownNames() {
        Set<String> names = new HashSet<>(RUNTIME_ATTRIBUTES);
        ATTRIBUTES.stream().map(ConnectorAttribute::name).forEach(names::add);
        names.addAll(UnsupportedAttributes.names());
        names.addAll(SecurityAttributes.names());
        names.add(Encoder.NULL_AS_NULL);
        return names;
    }

    /**
     * Returns the attributes that the channel runs with, and logs those that have no effect.
     *
     * @param root the application's configuration
     * @throws IllegalArgumentException if an attribute is misspelt or asks for an unsupported feature
     */
    public static List<Attribute> check(
            String channel, Direction direction, Map<String, Attribute> attributes, Config root) {
        AttributeCheck check = new AttributeCheck(channel, direction, attributes, root);
        List<Attribute> effective = new ArrayList<>();
        for (Attribute attribute : attributes.values()) {
            if (check.accept(attribute)) {
                effective.add(attribute);
            }
        }
        check.logSummary();
        return effective;
    }

    /** Returns false if the channel is to use the attribute's default instead. */
    private boolean accept(Attribute attribute) {
        String name = attribute.name();
        ConnectorAttribute declared = own.get(name);
        if (declared != null) {
            if (name.equals("transactional.id")
                    && attribute.scope() != Scope.CHANNEL
                    && !attribute.value().isBlank()) {
                throw rejection(attribute + "=" + attribute.value().strip()
                        + " must be set for one channel, because channels with the same id fence each other");
            }
            return attribute.scope() != Scope.INHERITED || acceptInherited(attribute, declared);
        }
        if (ofOtherDirection.containsKey(name) && !RUNTIME_ATTRIBUTES.contains(name)) {
            if (attribute.scope() == Scope.CHANNEL) {
                throw rejection(name + " is for the other direction");
            }
        } else if (SecurityAttributes.covers(name)) {
            checkSecurity(attribute);
        } else if (UnsupportedAttributes.isKnown(name)) {
            checkUnsupported(attribute);
        } else if (!isReadByBuiltInSerde(name)
                && (!RUNTIME_ATTRIBUTES.contains(name) || attribute.scope() == Scope.INHERITED)) {
            checkUnknown(attribute);
        }
        return true;
    }

    private boolean acceptInherited(Attribute attribute, ConnectorAttribute declared) {
        String value = attribute.value().strip();
        if (declared.type().matches("int|long") && !value.matches("[-+]?\\d{1,18}")) {
            throw rejection(attribute + " must be a whole number, not '" + value + "'");
        }
        if (UnsupportedAttributes.hasSafeDefault(attribute.name(), value)) {
            warn(attribute + "=" + value + " is not supported. The channel uses " + declared.defaultValue());
            return false;
        }
        inherited.add(attribute);
        return true;
    }

    /** A shared attribute that the channel's protocol does not read is only reported, because it may be for other channels. */
    private void checkSecurity(Attribute attribute) {
        String used = protocol == null || protocol.value().isBlank()
                ? "PLAINTEXT"
                : protocol.value().strip();
        if (SecurityAttributes.appliesTo(attribute.name(), used)) {
            if (!SecurityAttributes.names().contains(attribute.name())
                    && !attribute.value().isBlank()) {
                throw rejection("this connector does not support " + attribute
                        + DidYouMean.hint(attribute.name(), SecurityAttributes.names()));
            }
            if (attribute.scope() == Scope.INHERITED) {
                inherited.add(attribute);
            }
        } else if (!attribute.value().isBlank()) {
            String problem = attribute + " has no effect, because " + SecurityAttributes.PROTOCOL + " is " + used;
            if (attribute.scope() == Scope.CHANNEL || (attribute.scope() == Scope.CONNECTOR && protocol == null)) {
                throw rejection(problem);
            }
            warn(problem);
        }
    }

    private void checkUnsupported(Attribute attribute) {
        String why = UnsupportedAttributes.whyWithoutEffect(attribute.name()).orElse(null);
        if (why != null) {
            warn(attribute + " has no effect, because " + why);
            return;
        }
        Missing missing = UnsupportedAttributes.missing(attribute.name(), attribute.value())
                .orElse(null);
        if (missing == null || (attribute.scope() != Scope.CHANNEL && !missing.appliesTo(direction))) {
            return;
        }
        String problem = "this connector does not have " + attribute
                + (missing.isEssential() ? "=" + attribute.value().strip() : "") + " yet" + missing.advice();
        if (attribute.scope() != Scope.INHERITED || missing.isEssential()) {
            throw rejection(problem);
        }
        warn(problem + ". The channel runs without it");
    }

    private boolean isReadByBuiltInSerde(String name) {
        return name.equals(Encoder.NULL_AS_NULL)
                ? serdes.contains(Encoder.OBJECT_MAPPER) || serdes.contains(Encoder.JSON)
                : name.matches("((key|value)\\.)?(de)?serializer\\.encoding")
                        && serdes.stream().anyMatch(serde -> serde.matches(".*\\.(String|UUID)(S|Des)erializer"));
    }

    private void checkUnknown(Attribute attribute) {
        String name = attribute.name();
        String hint = DidYouMean.hint(name, own.keySet());
        boolean hasSerde = serdes.stream().anyMatch(AttributeCheck::isCustomSerde);
        boolean mayBeForOthers = hasSerde || (attribute.scope() == Scope.CONNECTOR && anyChannelHasCustomSerde());
        if (attribute.scope() != Scope.INHERITED && (!mayBeForOthers || !hint.isEmpty())) {
            throw rejection("there is no attribute " + name + hint);
        }
        if (!hint.isEmpty()) {
            warn(attribute + " is not an attribute" + hint);
        } else if (hasSerde && !name.matches("(dead-letter-queue|delayed-retry-topic)\\..*")) {
            forSerdes.add(attribute);
        } else if (!isFromDevService(attribute)) {
            unused.add(attribute);
        }
    }

    /** The Dev Service sets the registry's URL for all channels: as a default value in dev mode, and in its own source in tests. */
    private boolean isFromDevService(Attribute attribute) {
        // Quarkus' Kafka extension copies kafka.* into a map bean, which is then the attribute's source.
        ConfigValue value = root.getConfigValue(
                attribute.scope() == Scope.INHERITED ? "kafka." + attribute.name() : attribute.source());
        return attribute.value().equals(value.getValue())
                && (value.getSourceOrdinal() < 0 || "DevServicesConfigSource".equals(value.getSourceName()));
    }

    private boolean anyChannelHasCustomSerde() {
        return StreamSupport.stream(root.getPropertyNames().spliterator(), false)
                .filter(property -> property.toLowerCase(Locale.ROOT)
                        .matches("(mp.messaging|kafka).*(serializer|partitioner.class)"))
                .map(property -> root.getConfigValue(property).getValue())
                .anyMatch(className -> className != null && isCustomSerde(className.strip()));
    }

    static boolean hasCustomSerde(Collection<Attribute> attributes) {
        return attributes.stream()
                .anyMatch(each -> each.name().matches("(reply\\.)?(key|value)\\.(de)?serializer|partitioner\\.class")
                        && isCustomSerde(each.value().strip()));
    }

    static boolean isCustomSerde(String className) {
        return !className.isEmpty()
                && !className.equals(Encoder.OBJECT_MAPPER)
                && !className.equals(Encoder.JSON)
                && !className.startsWith(Decoder.JSON_PREFIX)
                && BasicFormat.forClassName(className, "Serializer") == null
                && BasicFormat.forClassName(className, "Deserializer") == null;
    }

    private void logSummary() {
        if (!inherited.isEmpty()) {
            LOG.log(System.Logger.Level.INFO, "Channel {0} uses {1}", channel, inherited);
        }
        if (!forSerdes.isEmpty()) {
            LOG.log(System.Logger.Level.INFO, "Channel {0} passes {1} only to its serdes", channel, forSerdes);
        }
        if (!unused.isEmpty()) {
            warn("the connector does not use " + unused
                    + ". If these are settings of a serializer or deserializer, name its class for the channel");
        }
    }

    private void warn(String problem) {
        LOG.log(System.Logger.Level.WARNING, "Channel {0}: {1}", channel, problem);
    }

    private IllegalArgumentException rejection(String why) {
        return new IllegalArgumentException("Channel " + channel + ": " + why);
    }
}
