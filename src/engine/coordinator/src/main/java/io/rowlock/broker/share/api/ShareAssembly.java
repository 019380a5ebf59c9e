package io.rowlock.broker.share.api;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.api.ListOffsetsHandler;
import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.coordinator.store.share.SharePartitionKey;
import io.rowlock.broker.coordinator.store.share.ShareStateStore;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.share.ShareGroup;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.share.SharePartitions;
import io.rowlock.broker.share.api.fetch.ShareApis;
import io.rowlock.broker.share.api.fetch.ShareSessions;
import io.rowlock.broker.share.api.group.ShareGroupApis;
import io.rowlock.broker.share.deadletter.DeadLetterAppendService;
import io.rowlock.broker.share.deadletter.DeadLetterWriter;
import io.rowlock.broker.share.records.InFlightRecords;
import io.rowlock.broker.topic.AutoTopicCreation;
import io.rowlock.protocol.ApiKey;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/** Share groups, their share-partitions and their dead letters. */
public final class ShareAssembly implements FeatureAssembly {

    private final DeadLetterWriter deadLetters;
    private final BrokerContext node;
    private final GroupCoordinator groups;
    private final ShareApis shareApis;
    private final SharePartitions shares;

    /** @param dropped receives the records that a queue gives up */
    public ShareAssembly(
            BrokerContext node,
            ShareStateStore store,
            GroupCoordinator groups,
            AutoTopicCreation autoCreation,
            BiConsumer<SharePartitionKey, InFlightRecords.Dropped> dropped) {
        this.node = node;
        this.groups = groups;
        groups.register(GroupType.SHARE, ShareGroup::new);
        Executor readers = node.threads().readers();
        // The coordinator of a share group computes its lag.
        node.peers().serve(ApiKey.LIST_OFFSETS, new ListOffsetsHandler(node.partitions(), readers).peerService());
        node.peers().serve(ApiKey.DEAD_LETTER_APPEND, new DeadLetterAppendService(node.partitions(), node.clock()));
        this.deadLetters = new DeadLetterWriter(new DeadLetterWriter.Environment(
                node::image,
                node.partitionServices()::settingsOf,
                (name, configs) -> autoCreation.createDeadLetterTopic(name, configs, node.image()),
                node.peers(),
                readers,
                node.clock()));
        this.shares = new SharePartitions(new SharePartitions.Environment(
                node.partitions(),
                store,
                deadLetters,
                dropped,
                node::image,
                node.settings(),
                node.threads().owners().get(0),
                readers,
                node.clock(),
                node.scheduler()));
        this.shareApis = new ShareApis(
                shares,
                new ShareSessions(shares),
                node::image,
                node.settings().get().fetchMaxBytes());
    }

    @Override
    public void serve(ApiRegistry apis) {
        shareApis.register(apis.table());
        ShareGroupApis.register(apis.table(), groups, node.peers(), node::image);
    }

    @Override
    public void read(MetricSink sink) {
        shareApis.read(sink);
    }

    @Override
    public void beginShutdown() {
        shares.beginShutdown();
    }

    @Override
    public void report(AlertSink alerts) {
        shares.report(alerts);
        deadLetters.forEachFailure((topic, message) -> alerts.report(AlertKind.DEAD_LETTERS_FAILING, topic, message));
    }
}
