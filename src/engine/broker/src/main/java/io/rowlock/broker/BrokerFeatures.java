package io.rowlock.broker;

import io.rowlock.broker.admin.ClusterAssembly;
import io.rowlock.broker.admin.configs.NodeDefaultsAssembly;
import io.rowlock.broker.admin.configs.NodeDescription;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.BrokerLease;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.backup.BackupAssembly;
import io.rowlock.broker.backup.TopicRestoreAssembly;
import io.rowlock.broker.backup.undo.BacklogCheck;
import io.rowlock.broker.balancer.BalancerAssembly;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.demotion.DemotionAssembly;
import io.rowlock.broker.doctor.DoctorAssembly;
import io.rowlock.broker.erasure.ErasureAssembly;
import io.rowlock.broker.gateway.GatewayAssembly;
import io.rowlock.broker.group.api.GroupAssembly;
import io.rowlock.broker.lag.ConsumerAssembly;
import io.rowlock.broker.link.LinkAssembly;
import io.rowlock.broker.link.spi.LinkPorts;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.offsetstopic.OffsetsTopicAssembly;
import io.rowlock.broker.outbox.OutboxAssembly;
import io.rowlock.broker.outbox.OutboxRelay;
import io.rowlock.broker.outbox.attach.DatabaseAssembly;
import io.rowlock.broker.outbox.attach.DatabasePorts;
import io.rowlock.broker.outbox.deletion.DeletionAssembly;
import io.rowlock.broker.outbox.source.DatabaseConsumers;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.records.RecordAssembly;
import io.rowlock.broker.records.ReplicationAssembly;
import io.rowlock.broker.repair.RepairAssembly;
import io.rowlock.broker.security.api.DelegationTokenAssembly;
import io.rowlock.broker.security.api.SecurityAssembly;
import io.rowlock.broker.share.api.ShareAssembly;
import io.rowlock.broker.telemetry.TelemetryAssembly;
import io.rowlock.broker.topic.AutoTopicCreation;
import io.rowlock.broker.topic.TopicAssembly;
import io.rowlock.broker.transaction.api.TransactionAssembly;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the features of a broker, and lists them. The fields are those that a host or the broker's own steps call. */
final class BrokerFeatures {

    final SecurityAssembly security;
    final GroupAssembly groups;
    final TransactionAssembly transactions;
    final ConsumerAssembly consumers;
    final DemotionAssembly demotions;
    final GatewayAssembly gateway;
    final DoctorAssembly doctor;
    final DatabaseAssembly databases;

    /** In the order of their start. */
    final List<FeatureAssembly> all;

    private final DeletionAssembly deletions;
    private final OutboxAssembly outbox;

    /**
     * What single features need, beyond the context that all share.
     *
     * @param backup exists before the context, because the partitions read from it
     * @param linkPorts available once the broker starts
     * @param databasePorts likewise
     * @param metrics writes the metrics of the whole broker
     * @param alerts reports the problems of the whole broker
     */
    record Inputs(
            BrokerConfig config,
            CoordinatorStore coordinatorStore,
            BrokerLease lease,
            BackupAssembly backup,
            NodeDescription description,
            long fetchSessionBytesMax,
            Supplier<LinkPorts> linkPorts,
            Supplier<@Nullable DatabasePorts> databasePorts,
            Consumer<MetricSink> metrics,
            Consumer<AlertSink> alerts) {}

    BrokerFeatures(BrokerContext node, Inputs inputs) {
        CoordinatorStore store = inputs.coordinatorStore();
        BackupAssembly backup = inputs.backup();
        backup.attachTo(node);
        this.deletions = new DeletionAssembly(node);
        TopicAssembly topics = new TopicAssembly(node, TopicRestoreAssembly.deletion(node, backup, deletions::delete));
        AutoTopicCreation autoCreation = topics.newAutoCreation();
        DelegationTokenAssembly tokens = new DelegationTokenAssembly(node);
        TelemetryAssembly telemetry = new TelemetryAssembly(node);
        this.security = new SecurityAssembly(node, tokens);
        this.groups = new GroupAssembly(node, store, topics);
        this.transactions = new TransactionAssembly(node, store, groups);
        this.outbox = new OutboxAssembly(node, autoCreation);
        this.consumers = new ConsumerAssembly(node, store.consumers(), store);
        this.demotions = new DemotionAssembly(node);
        this.gateway = new GatewayAssembly(node, security);
        this.doctor = new DoctorAssembly(node, inputs.lease(), inputs.metrics(), inputs.alerts(), telemetry.clients());
        LinkAssembly links = new LinkAssembly(node, groups.coordinator(), autoCreation, inputs.linkPorts());
        this.databases = new DatabaseAssembly(node, links.cipher(), inputs.databasePorts());
        this.all = List.of(
                new RecordAssembly(node, transactions.transactions(), consumers, inputs.fetchSessionBytesMax()),
                topics,
                new ClusterAssembly(node, inputs.description(), consumers),
                new NodeDefaultsAssembly(node),
                doctor,
                groups,
                transactions,
                new ShareAssembly(
                        node, store.shares(), groups.coordinator(), autoCreation, consumers.droppedQueueRecords()::add),
                security,
                tokens,
                telemetry,
                outbox,
                databases,
                links,
                new RepairAssembly(node),
                backup,
                deletions,
                new TopicRestoreAssembly(
                        node, backup, autoCreation, deletions::delete, new BacklogCheck(deletions::progress)),
                new ErasureAssembly(node, backup, inputs.config().backup()),
                consumers,
                new OffsetsTopicAssembly(node, store, autoCreation),
                gateway,
                new ReplicationAssembly(node, KafkaListeners.PEER_CONNECTIONS_MAX, inputs.fetchSessionBytesMax()),
                new BalancerAssembly(node),
                demotions);
    }

    /** Creates the relay for a database, and lets the features that look for consumers search it. */
    OutboxRelay attach(String name, OutboxSource source, Executor thread, Executor sinkThread) {
        OutboxRelay relay = outbox.newRelay(name, source, thread, sinkThread);
        addConsumers(name, relay);
        return relay;
    }

    /** Forgets a database's relay. Its consumers then count as unreachable. */
    void suspend(String name, String reason) {
        outbox.removeRelay(name);
        addConsumers(name, new DatabaseConsumers.Suspended(reason));
    }

    /** Forgets a database's relay and its consumers. */
    void detach(String name) {
        outbox.removeRelay(name);
        deletions.removeSource(name);
        consumers.removeSource(name);
    }

    private void addConsumers(String name, DatabaseConsumers database) {
        deletions.addSource(name, database);
        consumers.addSource(name, database);
    }
}
