package io.rowlock.node.registry;

import io.agroal.api.AgroalDataSource;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Disk;
import io.rowlock.ports.Scheduler;
import io.rowlock.registry.SchemaRegistry;
import io.rowlock.registry.store.RegistryFile;
import io.rowlock.registry.store.RegistryReplica;
import io.rowlock.registry.store.StoreUnavailableException;
import io.rowlock.store.database.SharedPool;
import io.rowlock.store.metadata.PostgresMetadataStore;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The node's schema registry. It loads all schemas at the start, so that it can serve them during a later outage of PostgreSQL. */
@Singleton
public class NodeRegistry {

    private static final System.Logger LOG = System.getLogger(NodeRegistry.class.getName());

    private record Running(SchemaRegistry registry, PostgresRegistryStore store, RegistryBackup backup) {}

    private final AgroalDataSource dataSource;
    private final SharedPool sharedPool;
    private volatile @Nullable Running running;

    NodeRegistry(AgroalDataSource dataSource, PostgresMetadataStore metadata) {
        this.sharedPool = metadata.sharedPool();
        this.dataSource = dataSource;
    }

    /** Blocks. If PostgreSQL is down, the registry starts with the data directory's copy. */
    public void start(Disk disk, Path directory, Clock clock, Scheduler scheduler) {
        RegistryBackup backup = new RegistryBackup(RegistryFile.in(disk, directory), scheduler);
        PostgresRegistryStore store = new PostgresRegistryStore(dataSource, sharedPool);
        RegistryReplica replica = new RegistryReplica(store, clock, backup.read(), backup::onChange);
        running = new Running(new SchemaRegistry(replica, clock, scheduler), store, backup);
        boolean complete = false;
        try {
            complete = replica.refresh();
        } catch (StoreUnavailableException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot load the schema registry yet: {0}", e.getMessage());
        }
        if (!complete) {
            onChange();
        }
    }

    /** Reports that another node, or a restore, may have changed the tables. Does not block. */
    public void onChange() {
        registry().onChange();
    }

    /** Valid after {@link #start}. */
    public SchemaRegistry registry() {
        return running().registry();
    }

    /** Returns null until the registry has reached PostgreSQL. */
    @Nullable
    String clusterId() {
        return running().store().clusterId();
    }

    private Running running() {
        return Objects.requireNonNull(running, "the schema registry has not started");
    }

    public void stop() {
        running().registry().close();
        running().store().close();
        running().backup().close();
    }
}
