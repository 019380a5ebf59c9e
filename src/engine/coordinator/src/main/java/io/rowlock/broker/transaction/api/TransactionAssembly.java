package io.rowlock.broker.transaction.api;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.assembly.NodeStanding;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.api.GroupAssembly;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.transaction.TransactionService;
import java.util.concurrent.CompletionStage;

/** The transaction coordinator, which shares the group coordinator's slots, and the APIs of transactions. */
public final class TransactionAssembly implements FeatureAssembly {

    private final BrokerContext node;
    private final GroupAssembly groupAssembly;
    private final TransactionService transactions;
    private final TransactionApis transactionApis;

    public TransactionAssembly(BrokerContext node, CoordinatorStore store, GroupAssembly groupAssembly) {
        this.node = node;
        this.groupAssembly = groupAssembly;
        GroupCoordinator groups = groupAssembly.coordinator();
        BrokerSettings settings = node.staticSettings();
        ProducerIdAllocator producerIds = new ProducerIdAllocator(node.stores().metadata());
        this.transactions = new TransactionService(
                settings.transactions(),
                new TransactionService.Dependencies(
                        node.id(),
                        groups.slotManager(),
                        groups::coordinatorNodeId,
                        store,
                        node.partitions(),
                        node.peers(),
                        groupAssembly.shards(),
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

    public TransactionService transactions() {
        return transactions;
    }

    @Override
    public void serve(ApiRegistry apis) {
        transactionApis.register(apis.table());
    }

    /** Loads the transactional ids once the groups are loaded, so the groups must be listed first. */
    @Override
    public CompletionStage<Void> load(NodeStanding standing) {
        node.metadata()
                .addListener((previous, next, delta) -> transactions.repair().onChange(previous, next));
        transactions.repair().start();
        return groupAssembly
                .loaded()
                .thenCompose(done -> transactions.coordinator().start());
    }

    @Override
    public void read(MetricSink sink) {
        transactions.coordinator().read(sink);
    }

    @Override
    public void report(AlertSink alerts) {
        transactions.coordinator().report(alerts);
    }

    /** Rejects further requests, and completes when the accepted ones are done. Call it before the groups release the slots. */
    public CompletionStage<Void> drain() {
        transactions.repair().stop();
        return transactions.coordinator().stop();
    }
}
