package io.rowlock.broker;

import io.rowlock.broker.api.ClientPatterns;
import io.rowlock.broker.api.ProducerIdAllocator;
import io.rowlock.broker.api.group.consumer.ConsumerGroupApis;
import io.rowlock.broker.api.offsets.ListOffsetsHandler;
import io.rowlock.broker.api.transaction.TransactionApis;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.group.CoordinatorSettings;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.epoch.SubscribedTopics;
import io.rowlock.broker.group.share.ShareGroup;
import io.rowlock.broker.group.slot.MetadataCoordinatorCluster;
import io.rowlock.broker.group.store.GroupType;
import io.rowlock.broker.group.streams.StreamsGroup;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.broker.transaction.TransactionService;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.protocol.ApiKey;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The group coordinator and the transaction coordinator of a node, which share its slots. Thread-safe. */
final class Coordinators {

    /** Each shard has at most 1 store call in flight. More shards would only make the batches smaller. */
    private static final int SHARDS_MAX = 4;

    private final int nodeId;
    private final MetadataCache metadata;
    private final GroupCoordinator groups;
    private final TransactionService transactions;
    private final TransactionApis transactionApis;
    private final ConsumerGroupApis consumerGroupApis;

    Coordinators(
            Broker.Config config,
            Broker.Ports ports,
            Broker.Stores stores,
            BrokerThreads threads,
            MetadataCache metadata,
            ReplicaManager partitions,
            PeerRequests peers,
            Supplier<BrokerSettings> liveSettings) {
        BrokerSettings settings = config.settings();
        List<OwnerExecutor> owners = threads.owners()
                .subList(0, Math.min(SHARDS_MAX, threads.owners().size()));
        ProducerIdAllocator producerIds = new ProducerIdAllocator(stores.metadata());
        this.nodeId = config.nodeId();
        this.metadata = metadata;
        this.groups = new GroupCoordinator(
                nodeId,
                CoordinatorSettings.of(liveSettings),
                stores.groups(),
                owners,
                new GroupCoordinator.Ports(
                        ports.clock(), ports.scheduler(), ports.random(), metadata::image, threads.readers()));
        groups.register(GroupType.SHARE, ShareGroup::new);
        groups.register(GroupType.STREAMS, StreamsGroup::new);
        // The coordinator of a share group computes its lag.
        peers.serve(ApiKey.LIST_OFFSETS, new ListOffsetsHandler(partitions, threads.readers()).peerService());
        this.consumerGroupApis = new ConsumerGroupApis(
                groups,
                CoordinatorSettings.of(liveSettings),
                metadata::image,
                new ClientPatterns(ports.clock(), threads.readers()));
        Supplier<CompletionStage<?>> catchUp = () -> stores.metadata()
                .changesSince(metadata.image().version())
                .thenCompose(latest -> metadata.awaitVersion(latest.version()));
        this.transactions = new TransactionService(
                settings.transactions(),
                new TransactionService.Dependencies(
                        nodeId,
                        groups,
                        stores.groups(),
                        partitions,
                        peers,
                        owners,
                        () -> producerIds.nextFrom(ProducerIdFloor.of(metadata.image())),
                        metadata::image,
                        catchUp,
                        stores.metadata().seenMarks(),
                        threads.readers()),
                ports.clock(),
                ports.scheduler(),
                ports.random());
        this.transactionApis = new TransactionApis(
                transactions,
                groups,
                producerIds,
                metadata::image,
                settings.groups().offsetMetadataMax(),
                ports.clock(),
                threads.readers());
    }

    GroupCoordinator groups() {
        return groups;
    }

    TransactionService transactions() {
        return transactions;
    }

    ConsumerGroupApis consumerGroupApis() {
        return consumerGroupApis;
    }

    TransactionApis transactionApis() {
        return transactionApis;
    }

    /** Completes when the groups and transactional ids of this node's slots are loaded. */
    CompletionStage<Void> start(LongSupplier brokerEpoch, BooleanSupplier mayFence, BooleanSupplier mayBeFenced) {
        CompletionStage<Void> loaded = groups.start(new MetadataCoordinatorCluster(
                nodeId, metadata::image, metadata.hints(), brokerEpoch, mayFence, mayBeFenced));
        metadata.addListener((previous, next, delta) -> {
            transactions.repair().onChange(previous, next);
            if (!delta.nodes().isEmpty()
                    || !FeatureLevels.finalizedIn(previous).equals(FeatureLevels.finalizedIn(next))) {
                groups.onNodesChanged();
            }
            if (SubscribedTopics.haveChanged(previous, delta)) {
                groups.onTopicsChanged();
            }
        });
        transactions.repair().start();
        return loaded.thenCompose(done -> transactions.coordinator().start());
    }

    /** Rejects further requests, and releases the slots to the other nodes. */
    CompletionStage<Void> stop() {
        transactions.repair().stop();
        return transactions.coordinator().stop().thenCompose(done -> groups.stop());
    }
}
