package io.rowlock.broker;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.DisconnectWhenIsolated;
import io.rowlock.broker.api.LeaderHints;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.api.OffsetForLeaderEpochHandler;
import io.rowlock.broker.api.PeerServiceHandler;
import io.rowlock.broker.api.acl.AclApis;
import io.rowlock.broker.api.audit.AdminChanges;
import io.rowlock.broker.api.audit.ChangeAudit;
import io.rowlock.broker.api.audit.ConfigChanges;
import io.rowlock.broker.api.authorization.ClusterAuthorization;
import io.rowlock.broker.api.authorization.ConfigAuthorization;
import io.rowlock.broker.api.authorization.GroupAuthorization;
import io.rowlock.broker.api.authorization.OffsetAuthorization;
import io.rowlock.broker.api.authorization.RecordAuthorization;
import io.rowlock.broker.api.authorization.TopicAuthorization;
import io.rowlock.broker.api.cluster.UnregisterBrokerHandler;
import io.rowlock.broker.api.cluster.UpdateFeaturesHandler;
import io.rowlock.broker.api.configs.AlterConfigsHandler;
import io.rowlock.broker.api.configs.ConfigAlterer;
import io.rowlock.broker.api.configs.DescribeConfigsHandler;
import io.rowlock.broker.api.configs.IncrementalAlterConfigsHandler;
import io.rowlock.broker.api.configs.ListConfigResourcesHandler;
import io.rowlock.broker.api.configs.NodeDescription;
import io.rowlock.broker.api.fetch.FetchHandler;
import io.rowlock.broker.api.fetch.FetchSessionQuota;
import io.rowlock.broker.api.fetch.ReplicaFetchHandler;
import io.rowlock.broker.api.group.DeleteGroupsHandler;
import io.rowlock.broker.api.group.DescribeGroupsHandler;
import io.rowlock.broker.api.group.FindCoordinatorHandler;
import io.rowlock.broker.api.group.HeartbeatHandler;
import io.rowlock.broker.api.group.JoinGroupHandler;
import io.rowlock.broker.api.group.LeaveGroupHandler;
import io.rowlock.broker.api.group.ListGroupsHandler;
import io.rowlock.broker.api.group.OffsetCommitHandler;
import io.rowlock.broker.api.group.OffsetDeleteHandler;
import io.rowlock.broker.api.group.OffsetFetchHandler;
import io.rowlock.broker.api.group.SyncGroupHandler;
import io.rowlock.broker.api.metadata.DescribeClusterHandler;
import io.rowlock.broker.api.metadata.DescribeTopicPartitionsHandler;
import io.rowlock.broker.api.metadata.MetadataHandler;
import io.rowlock.broker.api.offsets.DeleteRecordsHandler;
import io.rowlock.broker.api.offsets.ListOffsetsHandler;
import io.rowlock.broker.api.produce.BatchValidationPool;
import io.rowlock.broker.api.produce.ProduceHandler;
import io.rowlock.broker.api.produce.ReplicationCheck;
import io.rowlock.broker.api.quota.QuotaApis;
import io.rowlock.broker.api.replicas.AlterPartitionReassignmentsHandler;
import io.rowlock.broker.api.replicas.AlterReplicaLogDirsHandler;
import io.rowlock.broker.api.replicas.DescribeLogDirsHandler;
import io.rowlock.broker.api.replicas.DescribeProducersHandler;
import io.rowlock.broker.api.replicas.ElectLeadersHandler;
import io.rowlock.broker.api.replicas.ListPartitionReassignmentsHandler;
import io.rowlock.broker.api.sasl.SaslApis;
import io.rowlock.broker.api.share.ShareApis;
import io.rowlock.broker.api.sharegroup.ShareGroupApis;
import io.rowlock.broker.api.streamsgroup.StreamsGroupApis;
import io.rowlock.broker.api.topics.AutoTopicCreation;
import io.rowlock.broker.api.topics.CreatePartitionsHandler;
import io.rowlock.broker.api.topics.CreateTopicsHandler;
import io.rowlock.broker.api.topics.DeleteTopicsHandler;
import io.rowlock.broker.api.topics.PartitionAdder;
import io.rowlock.broker.api.topics.ServedTopics;
import io.rowlock.broker.api.topics.TopicCreator;
import io.rowlock.broker.api.topics.TopicDeleter;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.TopicConfigs;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.reporting.DirectoryContents;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.broker.replication.ReplicationThrottle;
import io.rowlock.broker.security.acl.Authorizer;
import io.rowlock.broker.security.sasl.Authenticator;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RandomSource;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Declares the APIs that a node serves, and wires up their handlers. */
final class ServedApis {

    private final Broker.Config config;
    private final Broker.Ports ports;
    private final Broker.Stores stores;
    private final BrokerThreads threads;
    private final DynamicBrokerSettings liveSettings;
    private final PartitionServices partitionServices;
    private final ReplicaManager partitions;
    private final Coordinators coordinators;
    private final PeerRequests peerRequests;
    private final Supplier<MetadataImage> image;
    private final BooleanSupplier shouldDisconnectClients;
    private final ServedTopics served;
    private final FetchSessionQuota fetchSessions;
    private final FetchSessionQuota replicaSessions;
    private final ApiTable.Builder apis = new ApiTable.Builder();

    /**
     * @param image supplies the latest metadata
     * @param shouldDisconnectClients whether this node may have been fenced
     * @param fetchSessions the quota shared by all client connections
     * @param replicaSessions the quota shared by all peers
     */
    ServedApis(
            Broker.Config config,
            Broker.Ports ports,
            Broker.Stores stores,
            BrokerThreads threads,
            DynamicBrokerSettings liveSettings,
            PartitionServices partitionServices,
            Coordinators coordinators,
            PeerRequests peerRequests,
            Supplier<MetadataImage> image,
            BooleanSupplier shouldDisconnectClients,
            ServedTopics served,
            FetchSessionQuota fetchSessions,
            FetchSessionQuota replicaSessions) {
        this.config = config;
        this.ports = ports;
        this.stores = stores;
        this.threads = threads;
        this.liveSettings = liveSettings;
        this.partitionServices = partitionServices;
        this.partitions = partitionServices.partitions();
        this.coordinators = coordinators;
        this.peerRequests = peerRequests;
        this.image = image;
        this.shouldDisconnectClients = shouldDisconnectClients;
        this.served = served;
        this.fetchSessions = fetchSessions;
        this.replicaSessions = replicaSessions;
    }

    /** Builds the table. Call it once. */
    ApiTable table(
            String clusterId,
            NodeDescription node,
            Authenticator authenticator,
            Authorizer authorizer,
            ShareApis shares) {
        serveRecords();
        shares.register(apis);
        serveCluster();
        serveTopics();
        serveConfigs(node);
        serveGroups();
        serveReplicas();
        serveFollowers();
        peerRequests
                .services()
                .forEach((key, service) -> apis.serve(
                        key, AuthorizationRule.peersOnly(), new PeerServiceHandler(service), ListenerKind.PEER));
        coordinators.transactionApis().register(apis);
        ShareGroupApis.register(apis, coordinators.groups(), peerRequests, image);
        coordinators.consumerGroupApis().register(apis);
        SaslApis.register(apis, authenticator, image, stores.metadata(), new MetadataUpdates(this::applied));
        QuotaApis.register(apis, image, stores.metadata(), new MetadataUpdates(this::applied));
        return apis.build(clusterId, config.nodeId(), image, authorizer);
    }

    private <Q extends ApiMessage, R extends ApiMessage> void serveClientApi(
            ApiKey key, AuthorizationRule<Q, R> rule, ApiHandler<Q, R> handler) {
        apis.serve(key, rule, handler, ListenerKind.CLIENT);
    }

    /** Serves an API whose changes go to the audit log. */
    private <Q extends ApiMessage, R extends ApiMessage> void serveAdminApi(
            ApiKey key, AuthorizationRule<Q, R> rule, ChangeAudit<Q, R> audit, ApiHandler<Q, R> handler) {
        serveClientApi(key, rule, audit.around(key, handler));
    }

    /**
     * Serves an API whose response directs clients to nodes. A node that may have been fenced disconnects the client
     * instead.
     */
    private <Q extends ApiMessage, R extends ApiMessage> void serveDiscoveryApi(
            ApiKey key, AuthorizationRule<Q, R> rule, ApiHandler<Q, R> handler) {
        serveClientApi(
                key, rule, new DisconnectWhenIsolated<>(handler, request -> shouldDisconnectClients.getAsBoolean()));
    }

    private void serveRecords() {
        BrokerSettings settings = config.settings();
        BatchValidationPool validationPool = new BatchValidationPool(threads.validators(), ports.clock());
        LeaderHints hints = new LeaderHints(image);
        ReplicationCheck followers = new ReplicationCheck(image);
        ProduceHandler produce = new ProduceHandler(
                partitions,
                ports.clock(),
                validationPool,
                settings.validatesEveryRecord(),
                coordinators.transactions());
        serveClientApi(
                ApiKey.PRODUCE,
                RecordAuthorization.produce(image),
                new DisconnectWhenIsolated<>(
                        hints.wrapProduce(produce),
                        request -> shouldDisconnectClients.getAsBoolean() && followers.waitsForFollowers(request)));
        serveClientApi(
                ApiKey.FETCH,
                RecordAuthorization.fetch(),
                hints.wrapFetch(new FetchHandler(
                        partitions,
                        threads.readers(),
                        ports.random(),
                        fetchSessions,
                        settings.fetchMaxBytes(),
                        image,
                        config.nodeId(),
                        settings.replication().nearestRead())));
        serveClientApi(
                ApiKey.LIST_OFFSETS,
                RecordAuthorization.listOffsets(),
                new ListOffsetsHandler(partitions, threads.readers()));
        serveAdminApi(
                ApiKey.DELETE_RECORDS,
                RecordAuthorization.deleteRecords(),
                AdminChanges::deleteRecords,
                new DeleteRecordsHandler(partitions, partitionServices.logStarts()));
        serveClientApi(
                ApiKey.OFFSET_FOR_LEADER_EPOCH,
                RecordAuthorization.offsetForLeaderEpoch(),
                new OffsetForLeaderEpochHandler(partitions));
    }

    private void serveCluster() {
        serveDiscoveryApi(
                ApiKey.DESCRIBE_TOPIC_PARTITIONS,
                AuthorizationRule.inHandler(),
                new DescribeTopicPartitionsHandler(image, config.settings()));
        serveDiscoveryApi(
                ApiKey.DESCRIBE_CLUSTER,
                AuthorizationRule.inHandler(),
                new DescribeClusterHandler(image, config.nodeId()));
        MetadataUpdates updates = new MetadataUpdates(this::applied);
        serveAdminApi(
                ApiKey.UPDATE_FEATURES,
                ClusterAuthorization.updateFeatures(),
                AdminChanges::updateFeatures,
                new UpdateFeaturesHandler(stores.metadata(), updates));
        serveAdminApi(
                ApiKey.UNREGISTER_BROKER,
                ClusterAuthorization.unregisterBroker(),
                AdminChanges::unregisterBroker,
                new UnregisterBrokerHandler(stores.metadata(), updates));
        AclApis.serve(apis, image, stores.metadata(), updates);
    }

    private void serveTopics() {
        Clock clock = ports.clock();
        RandomSource random = ports.random();
        BrokerSettings settings = config.settings();
        MetadataStore store = stores.metadata();
        Supplier<@Nullable String> shortage = partitionServices.diskReserve()::lowSpaceMessage;
        TopicCreator creator = new TopicCreator(
                store, served, clock, shortage, partitionServices.contents().ignoresCase());
        TopicDeleter deleter = new TopicDeleter(store, served, creator, clock);
        PartitionAdder adder = new PartitionAdder(store, image, served, clock, random, shortage);
        AutoTopicCreation autoCreation = new AutoTopicCreation(settings, creator, random);
        serveDiscoveryApi(
                ApiKey.METADATA,
                AuthorizationRule.inHandler(),
                new MetadataHandler(image, config.nodeId(), autoCreation));
        CreateTopicsHandler createTopics = new CreateTopicsHandler(image, liveSettings, creator, clock, random);
        StreamsGroupApis.register(apis, coordinators.groups(), createTopics, image);
        serveAdminApi(
                ApiKey.CREATE_TOPICS, TopicAuthorization.createTopics(), AdminChanges::createTopics, createTopics);
        serveAdminApi(
                ApiKey.CREATE_PARTITIONS,
                TopicAuthorization.createPartitions(),
                AdminChanges::createPartitions,
                new CreatePartitionsHandler(adder));
        serveAdminApi(
                ApiKey.DELETE_TOPICS,
                TopicAuthorization.deleteTopics(image),
                AdminChanges::deleteTopics,
                new DeleteTopicsHandler(image, settings, deleter));
    }

    /** Completes when this node has applied that metadata version, without waiting for logs to open. */
    private CompletionStage<Void> applied(long version) {
        return served.await(version, List.of());
    }

    private void serveConfigs(NodeDescription node) {
        ConfigAlterer alterer = new ConfigAlterer(
                stores.metadata(), image, this::applied, config.settings(), config.nodeId(), ports.logLevels());
        serveClientApi(
                ApiKey.DESCRIBE_CONFIGS,
                ConfigAuthorization.describeConfigs(),
                new DescribeConfigsHandler(image, liveSettings, ports.logLevels(), node));
        serveAdminApi(
                ApiKey.ALTER_CONFIGS,
                ConfigAuthorization.alterConfigs(),
                ConfigChanges::alterConfigs,
                new AlterConfigsHandler(alterer));
        serveAdminApi(
                ApiKey.INCREMENTAL_ALTER_CONFIGS,
                ConfigAuthorization.incrementalAlterConfigs(),
                ConfigChanges::incrementalAlterConfigs,
                new IncrementalAlterConfigsHandler(alterer));
        serveClientApi(
                ApiKey.LIST_CONFIG_RESOURCES,
                ConfigAuthorization.listConfigResources(),
                new ListConfigResourcesHandler(image));
    }

    private void serveGroups() {
        GroupCoordinator groups = coordinators.groups();
        int metadataMax = config.settings().groups().offsetMetadataMax();
        serveDiscoveryApi(
                ApiKey.FIND_COORDINATOR,
                GroupAuthorization.findCoordinator(),
                new FindCoordinatorHandler(groups, image));
        serveClientApi(ApiKey.JOIN_GROUP, GroupAuthorization.joinGroup(), new JoinGroupHandler(groups));
        serveClientApi(ApiKey.SYNC_GROUP, GroupAuthorization.syncGroup(), new SyncGroupHandler(groups));
        serveClientApi(ApiKey.HEARTBEAT, GroupAuthorization.heartbeat(), new HeartbeatHandler(groups));
        serveClientApi(ApiKey.LEAVE_GROUP, GroupAuthorization.leaveGroup(), new LeaveGroupHandler(groups));
        serveClientApi(ApiKey.DESCRIBE_GROUPS, GroupAuthorization.describeGroups(), new DescribeGroupsHandler(groups));
        serveClientApi(ApiKey.LIST_GROUPS, GroupAuthorization.listGroups(), new ListGroupsHandler(groups));
        serveAdminApi(
                ApiKey.DELETE_GROUPS,
                GroupAuthorization.deleteGroups(),
                AdminChanges::deleteGroups,
                new DeleteGroupsHandler(groups));
        serveClientApi(
                ApiKey.OFFSET_COMMIT,
                OffsetAuthorization.offsetCommit(image),
                new OffsetCommitHandler(groups, image, metadataMax));
        serveClientApi(
                ApiKey.OFFSET_FETCH, OffsetAuthorization.offsetFetch(image), new OffsetFetchHandler(groups, image));
        serveAdminApi(
                ApiKey.OFFSET_DELETE,
                OffsetAuthorization.offsetDelete(),
                AdminChanges::offsetDelete,
                new OffsetDeleteHandler(groups, image));
    }

    private void serveReplicas() {
        DirectoryContents contents = partitionServices.contents();
        serveClientApi(
                ApiKey.DESCRIBE_LOG_DIRS,
                ClusterAuthorization.describeLogDirs(),
                new DescribeLogDirsHandler(contents, threads.readers()));
        serveClientApi(
                ApiKey.ALTER_REPLICA_LOG_DIRS,
                ClusterAuthorization.alterReplicaLogDirs(),
                new AlterReplicaLogDirsHandler(partitions, contents));
        serveClientApi(
                ApiKey.DESCRIBE_PRODUCERS,
                RecordAuthorization.describeProducers(),
                new DescribeProducersHandler(image, partitions, DescribeProducersHandler.PRODUCERS_MAX));
        serveAdminApi(
                ApiKey.ELECT_LEADERS,
                ClusterAuthorization.electLeaders(),
                AdminChanges::electLeaders,
                new ElectLeadersHandler(image, stores.leadership()));
        serveAdminApi(
                ApiKey.ALTER_PARTITION_REASSIGNMENTS,
                ClusterAuthorization.alterReassignments(),
                AdminChanges::alterReassignments,
                new AlterPartitionReassignmentsHandler(image, stores.leadership(), this::applied));
        serveClientApi(
                ApiKey.LIST_PARTITION_REASSIGNMENTS,
                ClusterAuthorization.listReassignments(),
                new ListPartitionReassignmentsHandler(image));
    }

    private void serveFollowers() {
        apis.serve(
                ApiKey.FETCH,
                ReplicaFetchHandler.LOWEST_VERSION,
                ApiKey.FETCH.highestStableVersion(),
                AuthorizationRule.peersOnly(),
                new ReplicaFetchHandler(
                        partitions,
                        threads.readers(),
                        ports.clock(),
                        ports.random(),
                        replicaSessions,
                        image,
                        config.nodeId(),
                        new ReplicationThrottle(
                                TopicConfigs.LEADER_REPLICATION_THROTTLED_REPLICAS.name(),
                                () -> liveSettings.get().throttle().fromLeaders(),
                                image,
                                config.nodeId(),
                                ports.clock()),
                        config.settings().replication().nearestRead()),
                ListenerKind.PEER);
    }
}
