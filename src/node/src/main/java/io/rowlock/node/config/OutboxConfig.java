package io.rowlock.node.config;

import io.smallrye.config.ConfigMapping;
import java.util.Map;
import java.util.Optional;

/** The applications' databases whose outboxes the node relays. */
@ConfigMapping(prefix = "rowlock.outbox")
public interface OutboxConfig {
    Map<String, Source> sources();

    /** One database. */
    interface Source {
        Optional<String> url();

        Optional<String> username();

        Optional<String> password();

        Optional<String> principal();
    }
}
