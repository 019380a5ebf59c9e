package io.rowlock.broker.assembly;

import io.rowlock.broker.api.topics.ServedTopics;
import io.rowlock.broker.api.topics.TopicCreator;
import io.rowlock.broker.cluster.MetadataAccess;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.broker.security.acl.Authorizer;
import io.rowlock.broker.security.quota.QuotaManager;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What all features of one broker share. Thread-safe.
 *
 * @param requestReaders the reader pool, for the reads whose time the metrics report
 * @param settings supplies the current settings, including the dynamic ones
 * @param isolated whether other nodes may have fenced this one, and taken over its partitions
 */
public record BrokerContext(
        BrokerConfig config,
        BrokerPorts ports,
        BrokerStores stores,
        BrokerThreads threads,
        Executor requestReaders,
        MetadataCache metadata,
        Supplier<BrokerSettings> settings,
        PartitionServices partitionServices,
        PeerRequests peers,
        Authorizer authorizer,
        QuotaManager quotas,
        BooleanSupplier isolated) {

    int id() {
        return config.nodeId();
    }

    BrokerSettings staticSettings() {
        return config.settings();
    }

    Clock clock() {
        return ports.clock();
    }

    Scheduler scheduler() {
        return ports.scheduler();
    }

    RandomSource random() {
        return ports.random();
    }

    MetadataImage image() {
        return metadata.image();
    }

    ReplicaManager partitions() {
        return partitionServices.partitions();
    }

    /** Completes when this node has applied that metadata version, and serves its replicas of the named topics. */
    CompletionStage<Void> served(long version, Collection<String> topics) {
        return metadata.awaitVersion(version).thenCompose(seen -> partitions().settled(topics));
    }

    /** Completes when this node has applied that metadata version, without waiting for logs to open. */
    public CompletionStage<Void> applied(long version) {
        return served(version, List.of());
    }

    MetadataAccess access() {
        return new MetadataAccess(stores.metadata(), metadata, this::applied);
    }

    /** Once this node is demoted, new partitions go to the healthy ones. */
    @Nullable
    String shortageForNewTopics() {
        MetadataImage image = metadata.image();
        boolean othersTakeThem = Demotion.isDemoted(image, id())
                && image.nodes().stream().anyMatch(other -> Demotion.isHealthy(image, other.id()));
        return othersTakeThem ? null : partitionServices.diskReserve().lowSpaceMessage();
    }

    TopicCreator newTopicCreator(ServedTopics served) {
        return new TopicCreator(
                stores.metadata(),
                served,
                clock(),
                this::shortageForNewTopics,
                partitionServices.contents().ignoresCase());
    }
}
