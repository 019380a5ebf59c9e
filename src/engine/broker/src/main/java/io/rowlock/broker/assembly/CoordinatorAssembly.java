package io.rowlock.broker.assembly;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.api.ProducerIdAllocator;
import io.rowlock.broker.api.transaction.TransactionApis;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.coordinator.slot.MetadataCoordinatorCluster;
import io.rowlock.broker.group.CoordinatorSettings;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.epoch.SubscribedTopics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.transaction.TransactionService;
import io.rowlock.ports.OwnerExecutor;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** The group coordinator and the transaction coordinator, which share the node's slots, and the APIs of transactions. */
public final class CoordinatorAssembly implements FeatureAssembly {

    /** Each shard has at most 1 store call in flight. More shards would only make the batches smaller. */
    private static final int SHARDS_MAX = 4;

    private final BrokerContext node;
    private final GroupCoordinator groups;
    private final TransactionService transactions;
    private final TransactionApis transactionApis;

    public CoordinatorAssembly(BrokerContext node) {
        this.node = node;
        BrokerSettings settings = node.staticSettings();
        List<OwnerExecutor> owners = node.threads()
                .owners()
                .subList(0, Math.min(SHARDS_MAX, node.threads().owners().size()));
        ProducerIdAllocator producerIds = new ProducerIdAllocator(node.stores().metadata());
        this.groups = new GroupCoordinator(
                node.id(),
                CoordinatorSettings.of(node.settings()),
                node.stores().groups(),
                owners,
                new GroupCoordinator.Ports(
                        node.clock(),
                        node.scheduler(),
                        node.random(),
                        node::image,
                        node.threads().readers()));
        this.transactions = new TransactionService(
                settings.transactions(),
                new TransactionService.Dependencies(
                        node.id(),
                        groups.slotManager(),
                        groups::coordinatorNodeId,
                        node.stores().groups(),
                        node.partitions(),
                        node.peers(),
                        owners,
                        () -> producerIds.nextFrom(ProducerIdFloor.of(node.image())),
                        node::image,
                        node.access()::catchUp,
                        node.stores().metadata().seenSequences(),
                        node.threads().readers()),
                node.clock(),
                node.scheduler(),
                node.random());
        this.transactionApis = new TransactionApis(
                transactions,
                groups,
                producerIds,
                node::image,
                settings.groups().offsetMetadataMax(),
                node.clock(),
                node.threads().readers());
    }

    GroupCoordinator groups() {
        return groups;
    }

    TransactionService transactions() {
        return transactions;
    }

    @Override
    public void serve(ApiRegistry apis) {
        transactionApis.register(apis.table());
    }

    @Override
    public void read(MetricSink sink) {
        transactions.coordinator().read(sink);
    }

    @Override
    public void report(AlertSink alerts) {
        groups.report(alerts);
        transactions.coordinator().report(alerts);
    }

    /** Completes when the groups and transactional ids of this node's slots are loaded. */
    public CompletionStage<Void> start(
            LongSupplier brokerEpoch, BooleanSupplier mayFence, BooleanSupplier mayBeFenced, BooleanSupplier stale) {
        CompletionStage<Void> loaded = groups.start(new MetadataCoordinatorCluster(
                node.id(), node::image, node.metadata().hints(), brokerEpoch, mayFence, mayBeFenced, stale));
        node.metadata().addListener((previous, next, delta) -> {
            transactions.repair().onChange(previous, next);
            if (!delta.nodes().isEmpty()
                    || !previous.entries()
                            .get(Demotion.STORED)
                            .equals(next.entries().get(Demotion.STORED))) {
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
    public CompletionStage<Void> drain() {
        transactions.repair().stop();
        return transactions.coordinator().stop().thenCompose(done -> groups.stop());
    }

    /** Stops at once, without releasing the slots. */
    @Override
    public void stop() {
        groups.close();
    }
}
