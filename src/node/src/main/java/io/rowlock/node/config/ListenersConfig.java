package io.rowlock.node.config;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithParentName;
import java.util.Map;
import java.util.Optional;

/** The listener settings. */
@ConfigMapping(prefix = "rowlock.listeners")
public interface ListenersConfig {

    /** By name. {@code client} and {@code peer} are there by default. */
    @WithParentName
    Map<String, Listener> byName();

    /** One listener. */
    interface Listener {

        /** The address to bind. */
        @WithDefault("127.0.0.1")
        String host();

        Optional<String> port();

        /**
         * The host that clients and peers connect to. Defaults to the bound host, or to the machine's name for a
         * wildcard address.
         */
        Optional<String> advertisedHost();

        Optional<String> advertisedPort();

        @WithDefault("PLAINTEXT")
        String protocol();

        Optional<String> tlsConfigurationName();

        @WithDefault("none")
        String clientAuth();

        @WithDefault("auto")
        String tlsEngine();

        Optional<String> saslMechanisms();
    }
}
