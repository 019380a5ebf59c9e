package io.rowlock.connector.config;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.eclipse.microprofile.config.Config;

/**
 * The configuration of one channel, including what it inherits.
 *
 * @param config for the generated configuration classes
 * @param attributes all attributes by name, for the application's serdes and strategies
 */
public record ResolvedConfig(Config config, Map<String, String> attributes) {

    /** @param channel the channel's configuration, as the runtime passes it to a connector */
    public static ResolvedConfig of(Config channel, Collection<Attribute> effective) {
        Map<String, String> attributes = new HashMap<>();
        effective.forEach(attribute -> attributes.put(attribute.name(), attribute.value()));
        return new ResolvedConfig(new LayeredConfig(Map.of(), channel, Map.copyOf(attributes)), attributes);
    }

    /** Returns {@link #config} with another value for one attribute. */
    public Config configWith(String name, String value) {
        return new LayeredConfig(Map.of(name, value), config, Map.of());
    }

    /** Returns a configuration with other values for some attributes. */
    public ResolvedConfig with(Map<String, String> overrides) {
        Map<String, String> all = new HashMap<>(attributes);
        all.putAll(overrides);
        return new ResolvedConfig(new LayeredConfig(overrides, config, Map.of()), all);
    }

    /** Omits the values, which may be secrets. */
    @Override
    public String toString() {
        return "ResolvedConfig" + attributes.keySet();
    }
}
