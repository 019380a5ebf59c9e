package io.rowlock.node.config;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** The lease settings: how long a node counts as alive after its last renewal. */
@ConfigMapping(prefix = "rowlock.lease")
public interface LeaseConfig {

    @WithDefault("6s")
    String ttl();
}
