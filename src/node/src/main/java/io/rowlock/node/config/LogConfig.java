package io.rowlock.node.config;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.util.Optional;

/** The log storage settings. */
@ConfigMapping(prefix = "rowlock.log")
public interface LogConfig {

    /** What an acknowledgement promises: {@code fsync}, {@code replicated} or {@code async}. */
    @WithDefault("fsync")
    String durability();

    /** The maximum number of open segment files. The default depends on the process's limit. */
    Optional<String> openFiles();

    /** The free space to reserve on the data directory's disk, in bytes or with K, M, G or T. */
    @WithDefault("1G")
    String diskReserve();

    /** The size up to which the journal grows, in bytes or with K, M, G or T. 0 turns it off. */
    @WithDefault("1G")
    String journalSize();

    /** The largest write to a partition that goes to the journal. */
    @WithDefault("256K")
    String journalThreshold();
}
