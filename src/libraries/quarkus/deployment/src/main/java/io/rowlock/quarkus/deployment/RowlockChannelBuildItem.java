package io.rowlock.quarkus.deployment;

import io.quarkus.builder.item.MultiBuildItem;
import io.rowlock.connector.attribute.ConnectorAttributes;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigValue;

/** A channel that the connector {@code rowlock} manages. */
public final class RowlockChannelBuildItem extends MultiBuildItem {

    static final String CONNECTOR_PREFIX = "mp.messaging.connector." + ConnectorAttributes.NAME + ".";

    private final String name;
    private final boolean incoming;

    RowlockChannelBuildItem(String name, boolean incoming) {
        this.name = name;
        this.incoming = incoming;
    }

    public String name() {
        return name;
    }

    public boolean isIncoming() {
        return incoming;
    }

    /** Returns the name of the property that sets an attribute for this channel. */
    public String property(String attribute) {
        return "mp.messaging." + (incoming ? "incoming." : "outgoing.") + (name.contains(".") ? '"' + name + '"' : name)
                + "." + attribute;
    }

    /** Returns an attribute's value at build time, from the channel, the connector or {@code kafka.*}. */
    public Optional<String> configured(Config config, String attribute) {
        return source(config, attribute).map(value -> text(value).strip());
    }

    /** Returns the property that sets an attribute. Its value is null if an expression in it cannot be resolved. */
    Optional<ConfigValue> source(Config config, String attribute) {
        return Stream.of(property(attribute), CONNECTOR_PREFIX + attribute, "kafka." + attribute)
                .map(config::getConfigValue)
                .filter(value -> !text(value).isBlank())
                .findFirst();
    }

    private static String text(ConfigValue value) {
        return Objects.requireNonNullElse(value.getValue(), Objects.requireNonNullElse(value.getRawValue(), ""));
    }
}
