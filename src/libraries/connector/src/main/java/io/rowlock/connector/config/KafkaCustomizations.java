package io.rowlock.connector.config;

import io.rowlock.connector.config.Attribute.Scope;
import io.rowlock.connector.security.SecurityAttributes;
import io.smallrye.reactive.messaging.annotations.ConnectorAttribute;
import io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/** Rejects a channel that would run without something that the application has set up for SmallRye's connector or Kafka's clients. */
public final class KafkaCustomizations {

    private static final String IGNORE = "ignore-kafka-customizations";
    private static final String SMALLRYE_PREFIX = "mp.messaging.connector.smallrye.kafka.";

    private final String channel;
    private final Direction direction;
    private final Map<String, Attribute> attributes;

    public KafkaCustomizations(String channel, Direction direction, Map<String, Attribute> attributes) {
        this.channel = channel;
        this.direction = direction;
        this.attributes = attributes;
    }

    /** @throws IllegalArgumentException unless the channel has stated that it runs without them */
    public void reject(Object ignored, String advice) {
        Attribute choice = attributes.get(IGNORE);
        if (choice == null || !Boolean.parseBoolean(choice.value().strip())) {
            throw new IllegalArgumentException(
                    "Channel " + channel + ": the connector rowlock cannot apply " + ignored + ". " + advice
                            + ". To run without that, set mp.messaging."
                            + direction.name().toLowerCase(Locale.ROOT) + "."
                            + TopicSelection.baseChannelName(channel) + "." + IGNORE + "=true");
        }
    }

    /** @throws IllegalArgumentException if the channel would run without an interceptor, or with other settings than under SmallRye's connector */
    public void checkProperties(Config root) {
        // AttributeCheck rejects those of the channel and the connector.
        Attribute interceptors = attributes.get("interceptor.classes");
        if (interceptors != null && interceptors.scope() == Scope.INHERITED) {
            reject(interceptors, "Use an IncomingInterceptor or an OutgoingInterceptor instead");
        }
        Set<String> leftovers = new TreeSet<>();
        for (String property : root.getPropertyNames()) {
            if (AttributeSources.dotted(property).startsWith(SMALLRYE_PREFIX)
                    && wouldChangeChannel(
                            AttributeSources.attributeName(property.substring(SMALLRYE_PREFIX.length())),
                            root.getConfigValue(property).getValue())) {
                leftovers.add(property);
            }
        }
        if (!leftovers.isEmpty()) {
            reject(leftovers, "Copy them to mp.messaging.connector.rowlock.*");
        }
    }

    private boolean wouldChangeChannel(String name, @Nullable String value) {
        Attribute own = attributes.get(name);
        if (value == null
                || value.isBlank()
                || (own != null
                        && (own.scope() != Scope.INHERITED || own.value().equals(value)))) {
            return false;
        }
        ConnectorAttribute declared = AttributeCheck.declared(direction).get(name);
        if (declared != null) {
            return own != null || !declared.defaultValue().equals(value.strip());
        }
        if (UnsupportedAttributes.isKnown(name)) {
            return name.startsWith("interceptor");
        }
        return SecurityAttributes.covers(name)
                || (!AttributeCheck.knownNames().contains(name) && AttributeCheck.hasCustomSerde(attributes.values()));
    }
}
