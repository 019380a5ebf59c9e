package io.rowlock.quarkus.deployment;

import io.quarkus.runtime.annotations.ConfigDocDefault;
import io.quarkus.runtime.annotations.ConfigPhase;
import io.quarkus.runtime.annotations.ConfigRoot;
import io.smallrye.config.ConfigMapping;
import java.util.List;
import java.util.Optional;

/** What a service needs in a cluster, beyond what its channels show. In the lists, a final {@code *} makes a name a prefix. */
@ConfigRoot(phase = ConfigPhase.BUILD_TIME)
@ConfigMapping(prefix = NeedsConfig.PREFIX)
public interface NeedsConfig {

    String PREFIX = "quarkus.rowlock.needs";

    /** The user as which the service logs in. */
    @ConfigDocDefault("its service account in Kubernetes")
    Optional<String> user();

    /** The user as which the nodes relay the service's outbox, and fill its inboxes and tables. */
    @ConfigDocDefault("the service's user")
    Optional<String> databaseUser();

    /** Further topics that the service reads, as with {@code rowlock.materialize}. */
    Optional<List<String>> reads();

    /** Further topics that the service writes, as with {@code rowlock.produce}. */
    Optional<List<String>> writes();

    /** The topics of the tables that the service publishes. They are compacted. */
    Optional<List<String>> publishes();

    /** The topics for which channels without an outbox schedule records. */
    Optional<List<String>> schedules();

    /** The subjects that the service registers, and that are not named after its topics. */
    Optional<List<String>> registers();
}
