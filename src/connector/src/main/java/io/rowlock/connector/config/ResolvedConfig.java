package io.rowlock.connector.config;

import io.smallrye.reactive.messaging.providers.impl.Configs;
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
        return new ResolvedConfig(Configs.fallback(channel, new HashMap<String, Object>(attributes)), attributes);
    }

    /** Omits the values, which may be secrets. */
    @Override
    public String toString() {
        return "ResolvedConfig" + attributes.keySet();
    }
}
