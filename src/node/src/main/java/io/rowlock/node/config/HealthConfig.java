package io.rowlock.node.config;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** The settings of the health checks. */
@ConfigMapping(prefix = "rowlock.health")
public interface HealthConfig {

    /** How long a critical thread may hang before the liveness check fails. */
    @WithDefault("60s")
    String stuckAfter();
}
