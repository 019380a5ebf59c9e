package io.rowlock.node.boot;

import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.store.metadata.ChangeNotifications;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Starts following the cluster's metadata, and waits until it contains this node's registration. */
final class MetadataStep implements Step {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final MetadataCache metadata;
    private final ChangeNotifications announcements;
    private final LongSupplier version;

    /** @param version supplies the version to wait for, when the step starts */
    MetadataStep(MetadataCache metadata, ChangeNotifications announcements, LongSupplier version) {
        this.metadata = metadata;
        this.announcements = announcements;
        this.version = version;
    }

    @Override
    public String name() {
        return "metadata";
    }

    @Override
    public void start() throws InterruptedException {
        metadata.start();
        try {
            MembershipStep.await(metadata.awaitVersion(version.getAsLong()), LIMIT);
        } catch (MetadataUnavailableException e) {
            metadata.close();
            throw new StartupException(
                    ExitCode.DATABASE,
                    "Cannot load the cluster's metadata from PostgreSQL: " + e.getMessage()
                            + " Check PostgreSQL, and start the node again.",
                    e);
        }
        announcements.start();
    }

    @Override
    public void stop() throws SQLException, InterruptedException {
        metadata.close();
        announcements.close();
    }
}
