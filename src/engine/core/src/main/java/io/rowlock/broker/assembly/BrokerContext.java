package io.rowlock.broker.assembly;

import io.rowlock.broker.access.acl.Authorizer;
import io.rowlock.broker.access.quota.QuotaManager;
import io.rowlock.broker.cluster.MetadataAccess;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * What all features of one broker share. Thread-safe.
 *
 * @param requestReaders the reader pool, for the reads whose time the metrics report
 * @param settings supplies the current settings, including the dynamic ones
 * @param isolated whether other nodes may have fenced this one, and taken over its partitions
 */
public record BrokerContext(
        CoreConfig config,
        BrokerPorts ports,
        MetadataStores stores,
        BrokerThreads threads,
        LogDirectory directory,
        Executor requestReaders,
        MetadataCache metadata,
        Supplier<BrokerSettings> settings,
        PartitionServices partitionServices,
        PeerRequests peers,
        Authorizer authorizer,
        QuotaManager quotas,
        BooleanSupplier isolated) {

    public int id() {
        return config.nodeId();
    }

    public BrokerSettings staticSettings() {
        return config.settings();
    }

    public Clock clock() {
        return ports.clock();
    }

    public Scheduler scheduler() {
        return ports.scheduler();
    }

    public RandomSource random() {
        return ports.random();
    }

    public MetadataImage image() {
        return metadata.image();
    }

    public ReplicaManager partitions() {
        return partitionServices.partitions();
    }

    /** Completes when this node has applied that metadata version, and serves its replicas of the named topics. */
    public CompletionStage<Void> served(long version, Collection<String> topics) {
        return metadata.awaitVersion(version).thenCompose(seen -> partitions().settled(topics));
    }

    /** Completes when this node has applied that metadata version, without waiting for logs to open. */
    public CompletionStage<Void> applied(long version) {
        return served(version, List.of());
    }

    public MetadataAccess access() {
        return new MetadataAccess(stores.metadata(), metadata, this::applied);
    }
}
