package io.rowlock.quarkus.deployment;

import io.rowlock.connector.config.AttributeCheck;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigValue;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorFactory;

/**
 * The configuration of a channel as far as the build knows it, in the form that the connector's classes read.
 *
 * @param config throws an {@link IllegalArgumentException} for an attribute whose expression only the running service can resolve
 */
record ChannelAtBuildTime(Config config, Map<String, String> attributes) {

    /** The attributes that may differ for each instance. */
    private static final Set<String> IDS = Set.of("group.id", "transactional.id");

    /** The build's own values of these say nothing about the service's. */
    private static final Set<String> OF_THE_INSTANCE = Set.of("quarkus.uuid", "HOSTNAME");

    private static final Pattern INNERMOST_EXPRESSION = Pattern.compile("\\$\\{([^${}:]+)(?::([^${}]*))?}");
    private static final int EXPRESSIONS_MAX = 32;

    static ChannelAtBuildTime of(Config root, RowlockChannelBuildItem channel) {
        Map<String, String> attributes = new HashMap<>();
        Map<String, ConfigValue> unresolved = new HashMap<>();
        attributes.put(ConnectorFactory.CHANNEL_NAME_ATTRIBUTE, channel.name());
        Direction direction = channel.isIncoming() ? Direction.INCOMING : Direction.OUTGOING;
        for (String name : AttributeCheck.declared(direction).keySet()) {
            channel.source(root, name).ifPresent(value -> {
                if (IDS.contains(name)) {
                    attributes.put(name, id(root, value.getRawValue().strip()));
                } else if (value.getValue() != null) {
                    attributes.put(name, value.getValue().strip());
                } else {
                    attributes.put(name, value.getRawValue());
                    unresolved.put(name, value);
                }
            });
        }
        ConfigSourceInterceptor check = (context, name) -> {
            ConfigValue value = unresolved.get(name);
            if (value != null) {
                throw new IllegalArgumentException(value.getName()
                        + " has an expression that the build cannot resolve. Pass its value to the build too");
            }
            return context.proceed(name);
        };
        return new ChannelAtBuildTime(
                new SmallRyeConfigBuilder()
                        .withSources(new PropertiesConfigSource(attributes, channel.name(), 100))
                        .withInterceptors(check)
                        .build(),
                attributes);
    }

    /**
     * Resolves the expressions of an id, and replaces those that differ for each instance with {@link Needs#VARYING}. After a fixed start,
     * that is each one which the application's own settings do not define, as in {@code shop-${POD_NAME:local}}.
     */
    static String id(Config root, String raw) {
        String id = raw;
        for (int count = 0; count < EXPRESSIONS_MAX; count++) {
            Matcher expression = INNERMOST_EXPRESSION.matcher(id);
            if (!expression.find()) {
                break;
            }
            ConfigValue value = root.getConfigValue(expression.group(1));
            boolean isOwn = value.getRawValue() != null && value.getSourceOrdinal() != EnvConfigSource.ORDINAL;
            String text = value.getRawValue() == null ? expression.group(2) : value.getRawValue();
            boolean varies =
                    text == null || OF_THE_INSTANCE.contains(expression.group(1)) || (!isOwn && expression.start() > 0);
            id = id.substring(0, expression.start()) + (varies ? Needs.VARYING : text) + id.substring(expression.end());
        }
        return id.replace("${", Needs.VARYING);
    }
}
