package io.rowlock.broker.group.api;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.api.ClientPatterns;
import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.assembly.NodeStanding;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.coordinator.slot.MetadataCoordinatorCluster;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.group.CoordinatorSettings;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.api.consumer.ConsumerGroupApis;
import io.rowlock.broker.group.api.streams.StreamsGroupApis;
import io.rowlock.broker.group.epoch.SubscribedTopics;
import io.rowlock.broker.group.streams.StreamsGroup;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.topic.CreateTopicsHandler;
import io.rowlock.broker.topic.TopicAssembly;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.protocol.ApiKey;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The group coordinator, and the APIs of classic, consumer and streams groups, and of their offsets. */
public final class GroupAssembly implements FeatureAssembly {

    /** Each shard has at most 1 store call in flight. More shards would only make the batches smaller. */
    private static final int SHARDS_MAX = 4;

    private final BrokerContext node;
    private final List<OwnerExecutor> shards;
    private final GroupCoordinator groups;
    private final ConsumerGroupApis consumerGroups;
    private final CreateTopicsHandler createTopics;
    private volatile @Nullable CompletionStage<Void> loaded;

    public GroupAssembly(BrokerContext node, CoordinatorStore store, TopicAssembly topics) {
        this.node = node;
        List<OwnerExecutor> owners = node.threads().owners();
        this.shards = owners.subList(0, Math.min(SHARDS_MAX, owners.size()));
        this.groups = new GroupCoordinator(
                node.id(),
                CoordinatorSettings.of(node.settings()),
                store,
                shards,
                new GroupCoordinator.Ports(
                        node.clock(),
                        node.scheduler(),
                        node.random(),
                        node::image,
                        node.threads().readers()));
        this.createTopics = topics.createTopics();
        this.consumerGroups = new ConsumerGroupApis(
                groups,
                CoordinatorSettings.of(node.settings()),
                node::image,
                new ClientPatterns(node.clock(), node.threads().readers()));
        groups.register(GroupType.STREAMS, StreamsGroup::new);
    }

    public GroupCoordinator coordinator() {
        return groups;
    }

    /** The owner threads of the slots. */
    public List<OwnerExecutor> shards() {
        return shards;
    }

    @Override
    public CompletionStage<Void> load(NodeStanding standing) {
        Membership membership = standing.membership();
        loaded = groups.start(new MetadataCoordinatorCluster(
                node.id(),
                node::image,
                node.metadata().hints(),
                membership::brokerEpoch,
                membership::isSteady,
                standing.mayBeFenced(),
                standing.isMetadataStale()));
        node.metadata().addListener((previous, next, delta) -> {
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
        return loaded();
    }

    /** Completes when the groups of this node's first slots are loaded. Call it after {@link #load}. */
    public CompletionStage<Void> loaded() {
        return Objects.requireNonNull(loaded);
    }

    @Override
    public void serve(ApiRegistry apis) {
        Supplier<MetadataImage> image = node::image;
        int metadataMax = node.staticSettings().groups().offsetMetadataMax();
        apis.serveDiscovery(
                ApiKey.FIND_COORDINATOR,
                GroupAuthorization.findCoordinator(),
                new FindCoordinatorHandler(groups, image));
        apis.serve(ApiKey.JOIN_GROUP, GroupAuthorization.joinGroup(), new JoinGroupHandler(groups));
        apis.serve(ApiKey.SYNC_GROUP, GroupAuthorization.syncGroup(), new SyncGroupHandler(groups));
        apis.serve(ApiKey.HEARTBEAT, GroupAuthorization.heartbeat(), new HeartbeatHandler(groups));
        apis.serve(ApiKey.LEAVE_GROUP, GroupAuthorization.leaveGroup(), new LeaveGroupHandler(groups));
        apis.serve(ApiKey.DESCRIBE_GROUPS, GroupAuthorization.describeGroups(), new DescribeGroupsHandler(groups));
        apis.serve(ApiKey.LIST_GROUPS, GroupAuthorization.listGroups(), new ListGroupsHandler(groups));
        apis.serveAudited(
                ApiKey.DELETE_GROUPS,
                GroupAuthorization.deleteGroups(),
                GroupAudit::deleteGroups,
                new DeleteGroupsHandler(groups));
        apis.serve(
                ApiKey.OFFSET_COMMIT,
                OffsetAuthorization.offsetCommit(image),
                new OffsetCommitHandler(groups, image, metadataMax));
        apis.serve(ApiKey.OFFSET_FETCH, OffsetAuthorization.offsetFetch(image), new OffsetFetchHandler(groups, image));
        apis.serveAudited(
                ApiKey.OFFSET_DELETE,
                OffsetAuthorization.offsetDelete(),
                GroupAudit::offsetDelete,
                new OffsetDeleteHandler(groups, image));
        consumerGroups.register(apis.table());
        StreamsGroupApis.register(apis.table(), groups, createTopics, image);
    }

    @Override
    public void read(MetricSink sink) {
        groups.read(sink);
    }

    @Override
    public void report(AlertSink alerts) {
        groups.report(alerts);
    }

    /** Rejects further requests, and releases the slots to the other nodes. */
    public CompletionStage<Void> drain() {
        return groups.stop();
    }

    /** Stops at once, without releasing the slots. */
    @Override
    public void stop() {
        groups.close();
    }
}
