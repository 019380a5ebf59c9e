package io.rowlock.broker.admin;

import io.rowlock.broker.admin.configs.AlterConfigsHandler;
import io.rowlock.broker.admin.configs.ConfigAlterer;
import io.rowlock.broker.admin.configs.ConfigAuthorization;
import io.rowlock.broker.admin.configs.ConfigChanges;
import io.rowlock.broker.admin.configs.DescribeConfigsHandler;
import io.rowlock.broker.admin.configs.IncrementalAlterConfigsHandler;
import io.rowlock.broker.admin.configs.ListConfigResourcesHandler;
import io.rowlock.broker.admin.configs.NodeDescription;
import io.rowlock.broker.admin.configs.PreviewConfigsHandler;
import io.rowlock.broker.admin.replicas.AlterPartitionReassignmentsHandler;
import io.rowlock.broker.admin.replicas.AlterReplicaLogDirsHandler;
import io.rowlock.broker.admin.replicas.DescribeLogDirsHandler;
import io.rowlock.broker.admin.replicas.DescribeProducersHandler;
import io.rowlock.broker.admin.replicas.ElectLeadersHandler;
import io.rowlock.broker.admin.replicas.ListPartitionReassignmentsHandler;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.lag.ConsumerAssembly;
import io.rowlock.broker.lag.RetentionHolds;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.reporting.DirectoryContents;
import io.rowlock.broker.records.RecordAuthorization;
import io.rowlock.broker.topic.metadata.DescribeClusterHandler;
import io.rowlock.protocol.ApiKey;
import java.util.function.Supplier;

/** The APIs that administer the cluster's nodes, settings and replicas. */
public final class ClusterAssembly implements FeatureAssembly {

    private final BrokerContext node;
    private final RetentionHolds holds;
    private final NodeDescription description;

    public ClusterAssembly(BrokerContext node, NodeDescription description, ConsumerAssembly consumers) {
        this.node = node;
        this.holds = consumers.holds();
        this.description = description;
    }

    @Override
    public void serve(ApiRegistry apis) {
        serveNodes(apis);
        serveConfigs(apis);
        serveReplicas(apis);
    }

    private void serveNodes(ApiRegistry apis) {
        Supplier<MetadataImage> image = node::image;
        apis.serveDiscovery(
                ApiKey.DESCRIBE_CLUSTER, AuthorizationRule.inHandler(), new DescribeClusterHandler(image, node.id()));
        MetadataUpdates updates = new MetadataUpdates(node::applied);
        apis.serveAudited(
                ApiKey.UPDATE_FEATURES,
                ClusterAuthorization.updateFeatures(),
                AdminChanges::updateFeatures,
                new UpdateFeaturesHandler(node.stores().metadata(), updates));
        apis.serveAudited(
                ApiKey.UNREGISTER_BROKER,
                ClusterAuthorization.unregisterBroker(),
                AdminChanges::unregisterBroker,
                new UnregisterBrokerHandler(node.stores().metadata(), updates));
    }

    private void serveConfigs(ApiRegistry apis) {
        Supplier<MetadataImage> image = node::image;
        ConfigAlterer alterer = new ConfigAlterer(
                node.stores().metadata(),
                image,
                node::applied,
                node.staticSettings(),
                node.id(),
                node.ports().logLevels());
        apis.serve(
                ApiKey.DESCRIBE_CONFIGS,
                ConfigAuthorization.describeConfigs(),
                new DescribeConfigsHandler(image, node.settings(), node.ports().logLevels(), description));
        apis.serveAudited(
                ApiKey.ALTER_CONFIGS,
                ConfigAuthorization.alterConfigs(),
                ConfigChanges::alterConfigs,
                new AlterConfigsHandler(alterer));
        apis.serveAudited(
                ApiKey.INCREMENTAL_ALTER_CONFIGS,
                ConfigAuthorization.incrementalAlterConfigs(),
                ConfigChanges::incrementalAlterConfigs,
                new IncrementalAlterConfigsHandler(alterer));
        apis.serve(
                ApiKey.PREVIEW_CONFIGS,
                ConfigAuthorization.previewConfigs(),
                new PreviewConfigsHandler(
                        node.id(),
                        image,
                        node.staticSettings(),
                        node.partitions(),
                        holds::firstHeld,
                        node.clock(),
                        node.requestReaders()));
        apis.serve(
                ApiKey.LIST_CONFIG_RESOURCES,
                ConfigAuthorization.listConfigResources(),
                new ListConfigResourcesHandler(image));
    }

    private void serveReplicas(ApiRegistry apis) {
        Supplier<MetadataImage> image = node::image;
        ReplicaManager partitions = node.partitions();
        DirectoryContents contents = node.partitionServices().contents();
        apis.serve(
                ApiKey.DESCRIBE_LOG_DIRS,
                ClusterAuthorization.describeLogDirs(),
                new DescribeLogDirsHandler(contents, node.requestReaders()));
        apis.serve(
                ApiKey.ALTER_REPLICA_LOG_DIRS,
                ClusterAuthorization.alterReplicaLogDirs(),
                new AlterReplicaLogDirsHandler(partitions, contents));
        apis.serve(
                ApiKey.DESCRIBE_PRODUCERS,
                RecordAuthorization.describeProducers(),
                new DescribeProducersHandler(image, partitions, DescribeProducersHandler.PRODUCERS_MAX));
        apis.serveAudited(
                ApiKey.ELECT_LEADERS,
                ClusterAuthorization.electLeaders(),
                AdminChanges::electLeaders,
                new ElectLeadersHandler(image, node.stores().leadership()));
        apis.serveAudited(
                ApiKey.ALTER_PARTITION_REASSIGNMENTS,
                ClusterAuthorization.alterReassignments(),
                AdminChanges::alterReassignments,
                new AlterPartitionReassignmentsHandler(image, node.stores().leadership(), node::applied));
        apis.serve(
                ApiKey.LIST_PARTITION_REASSIGNMENTS,
                ClusterAuthorization.listReassignments(),
                new ListPartitionReassignmentsHandler(image));
    }
}
