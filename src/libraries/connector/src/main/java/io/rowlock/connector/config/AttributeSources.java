package io.rowlock.connector.config;

import io.rowlock.client.SecurityProperties;
import io.rowlock.connector.config.Attribute.Scope;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigValue;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorFactory;
import org.jspecify.annotations.Nullable;

/**
 * Collects the attributes of one channel. The first source that sets an attribute wins, in the order of SmallRye's Kafka connector in
 * Quarkus:
 *
 * <ol>
 *   <li>the channel's properties;
 *   <li>the connector's properties;
 *   <li>the map bean that {@code kafka-configuration} names, or else the one with the channel's name;
 *   <li>the map bean {@code default-kafka-broker};
 *   <li>{@code kafka.*} properties and {@code KAFKA_*} environment variables.
 * </ol>
 */
public final class AttributeSources {

    private static final System.Logger LOG = System.getLogger(AttributeSources.class.getName());

    private static final String GLOBAL_PREFIX = "kafka.";
    static final String DEFAULT_MAP = "default-kafka-broker";
    private static final String MAP_ATTRIBUTE = "kafka-configuration";

    /** {@code quarkus-kafka-client} adds this to the default map to implement {@code tls-configuration-name}, which is built in here. */
    private static final String QUARKUS_SSL_ENGINE = "io.quarkus.kafka.client.tls.QuarkusKafkaSslEngineFactory";

    /** Every known attribute by its {@linkplain #dotted dotted} name. */
    private static final Map<String, String> KNOWN = AttributeCheck.knownNames().stream()
            .collect(Collectors.toUnmodifiableMap(AttributeSources::dotted, name -> name, (first, second) -> first));

    private final String channel;
    private final Map<String, Attribute> found = new TreeMap<>();

    private AttributeSources(String channel) {
        this.channel = channel;
    }

    /**
     * @param config the channel's configuration, as the runtime passes it to a connector
     * @param root the application's configuration
     * @throws IllegalArgumentException if {@code kafka-configuration} names no bean, or if an attribute refers to an unset property
     */
    public static Map<String, Attribute> collect(String channel, Config config, Config root, ApplicationBeans beans) {
        AttributeSources sources = new AttributeSources(channel);
        sources.addChannel(config);
        String named = config.getOptionalValue(MAP_ATTRIBUTE, String.class).orElse(null);
        String identifier = named == null ? TopicSelection.baseChannelName(channel) : named;
        Map<String, Object> map = beans.configuration(identifier);
        if (named != null && map == null) {
            throw new IllegalArgumentException("Channel " + channel + ": " + MAP_ATTRIBUTE + "=" + named
                    + " names no bean. Produce a Map<String, Object> with @Identifier(\"" + named + "\")");
        }
        sources.addMap(identifier, map);
        sources.addMap(DEFAULT_MAP, beans.configuration(DEFAULT_MAP));
        sources.addGlobal(root);
        sources.dropInherited("topic", "topics");
        sources.dropInherited("topics", "topic");
        sources.addServiceAccount();
        return sources.found;
    }

    /** A channel or the connector may have another login than the one that it inherits, and any source may have its own trust. */
    private void addServiceAccount() {
        Attribute directory = found.get("service-account-dir");
        if (directory == null || directory.value().isBlank()) {
            return;
        }
        Map<String, String> login =
                SecurityProperties.ofServiceAccount(Path.of(directory.value().strip()));
        if (found.values().stream()
                .anyMatch(each -> each.name().matches("ssl\\.truststore\\..*|tls-configuration-name")
                        && !each.value().isBlank())) {
            login.keySet().removeIf(name -> name.startsWith("ssl.truststore."));
        }
        Attribute other = found.values().stream()
                .filter(each -> !each.value().isBlank()
                        && !login.getOrDefault(each.name(), each.value().strip())
                                .equalsIgnoreCase(each.value().strip()))
                .min(Comparator.comparing(Attribute::scope))
                .orElse(null);
        if (other == null) {
            login.forEach((name, value) -> inherit(name, value, name + " of " + directory));
        } else if (other.scope().compareTo(directory.scope()) >= 0) {
            throw new IllegalArgumentException("Channel " + channel + ": " + directory
                    + " selects the login, but so does " + other + ". Remove one of them");
        }
    }

    /** The form that survives in an environment variable, which has neither case nor punctuation. */
    static String dotted(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", ".");
    }

    /** Returns the attribute that the end of a property or of an environment variable names. */
    static String attributeName(String suffix) {
        return KNOWN.getOrDefault(dotted(suffix), isVariable(suffix) ? dotted(suffix) : suffix);
    }

    private static boolean isVariable(String name) {
        return name.equals(name.toUpperCase(Locale.ROOT));
    }

    private void addChannel(Config config) {
        for (String listed : config.getPropertyNames()) {
            String name = isVariable(listed) ? dotted(listed) : listed;
            // The configuration also lists FAILURE_STRATEGY as failure.strategy. A misspelling in a file has no value
            // here.
            String known = KNOWN.getOrDefault(dotted(listed), name);
            ConfigValue value = config.getConfigValue(known);
            if (value.getValue() != null) {
                name = known;
            } else {
                value = config.getConfigValue(listed);
            }
            if (value.getValue() != null) {
                boolean isShared = String.valueOf(value.getName()).startsWith(ConnectorFactory.CONNECTOR_PREFIX);
                found.put(
                        name,
                        isShared
                                ? new Attribute(name, value.getValue(), Scope.CONNECTOR, value.getName())
                                : new Attribute(name, value.getValue(), Scope.CHANNEL, name));
            } else if (isUnresolved(value)) {
                throw new IllegalArgumentException(unresolved(value));
            }
        }
    }

    private void addMap(String identifier, @Nullable Map<String, Object> map) {
        if (map != null) {
            map.forEach((name, value) -> {
                if (value != null && !value.equals(QUARKUS_SSL_ENGINE)) {
                    inherit(name, text(value), name + " of the map bean " + identifier);
                }
            });
        }
    }

    /** Kafka's configuration maps may hold classes and lists. */
    private static String text(Object value) {
        if (value instanceof Collection<?> list) {
            return list.stream().map(AttributeSources::text).collect(Collectors.joining(","));
        }
        return value instanceof Class<?> type ? type.getName() : value.toString();
    }

    private void addGlobal(Config root) {
        // A source need not list its properties, so the known ones are always looked up.
        Map<String, String> properties = new HashMap<>();
        KNOWN.values().forEach(name -> properties.put(name, GLOBAL_PREFIX + name));
        for (String property : root.getPropertyNames()) {
            if (property.toLowerCase(Locale.ROOT).matches("kafka[._].+")) {
                String name = attributeName(property.substring(GLOBAL_PREFIX.length()));
                boolean resolves = root.getConfigValue(GLOBAL_PREFIX + name).getRawValue() != null;
                properties.put(name, resolves ? GLOBAL_PREFIX + name : property);
            }
        }
        Map<String, ConfigValue> unresolved = new TreeMap<>();
        properties.forEach((name, property) -> {
            ConfigValue value = root.getConfigValue(property);
            if (value.getValue() != null) {
                inherit(name, value.getValue(), property);
            } else if (isUnresolved(value) && !isSet(name)) {
                unresolved.put(name, value);
            }
        });
        // Unless a serde of the application receives it, an unknown property is another program's.
        boolean hasSerde = AttributeCheck.hasCustomSerde(found.values());
        unresolved.forEach((name, value) -> {
            if (hasSerde || KNOWN.containsValue(name)) {
                throw new IllegalArgumentException(unresolved(value));
            }
            LOG.log(System.Logger.Level.WARNING, unresolved(value));
        });
    }

    private static boolean isUnresolved(ConfigValue value) {
        return value.getRawValue() != null && !value.getRawValue().isEmpty();
    }

    /** Omits the value, which may contain a secret. */
    private String unresolved(ConfigValue value) {
        return "Channel " + channel + ": an expression in " + value.getName()
                + " refers to an unset property. Set that property, or give the expression a default, as in ${NAME:default}";
    }

    /** An empty value counts as unset, as everywhere in MicroProfile Config. */
    private boolean isSet(String name) {
        Attribute attribute = found.get(name);
        return attribute != null && !attribute.value().isEmpty();
    }

    private void inherit(String name, String value, String source) {
        if (!value.isEmpty() && !isSet(name)) {
            found.put(name, new Attribute(name, value, Scope.INHERITED, source));
        }
    }

    /** Drops an inherited attribute if the channel or the connector sets its alternative. */
    private void dropInherited(String name, String alternative) {
        Attribute attribute = found.get(name);
        Attribute other = found.get(alternative);
        if (attribute != null
                && attribute.scope() == Scope.INHERITED
                && other != null
                && other.scope() != Scope.INHERITED) {
            found.remove(name);
        }
    }
}
