package io.rowlock.node.config;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.util.Optional;

/** The settings of the console, the HTTP API and the schema registry. {@link HttpSettings} validates them. */
@ConfigMapping(prefix = "rowlock.http")
public interface HttpConfig {

    @WithDefault("true")
    String enabled();

    @WithDefault("false")
    String allowRemote();

    @WithDefault("false")
    String metricsLogin();

    Optional<String> allowedHosts();

    @WithDefault("4M")
    String maxBodySize();

    @WithDefault("256")
    String maxRequests();

    @WithDefault("8h")
    String sessionLifetime();
}
