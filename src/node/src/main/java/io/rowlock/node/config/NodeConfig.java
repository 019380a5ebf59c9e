package io.rowlock.node.config;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.util.Optional;

/**
 * The node's identity and data directory. Values are strings, so that {@link NodeSettings} can give its own error
 * messages.
 */
@ConfigMapping(prefix = "rowlock")
public interface NodeConfig {

    /** The node's id: 0 or more, and unique in the cluster. */
    @WithDefault("1")
    String nodeId();

    /** The directory for all of the node's data. */
    @WithDefault("data")
    String dataDir();

    /** The failure domain, if any. */
    Optional<String> rack();

    /** {@code auto} or {@code manual}. */
    @WithDefault("auto")
    String featureUpgrade();
}
