package io.rowlock.broker.assembly;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.audit.AdminChanges;
import io.rowlock.broker.api.authorization.TopicAuthorization;
import io.rowlock.broker.api.metadata.DescribeTopicPartitionsHandler;
import io.rowlock.broker.api.metadata.MetadataHandler;
import io.rowlock.broker.api.topics.AutoTopicCreation;
import io.rowlock.broker.api.topics.AwaitedRestores;
import io.rowlock.broker.api.topics.CompactedTopicGuard;
import io.rowlock.broker.api.topics.CreatePartitionsHandler;
import io.rowlock.broker.api.topics.CreateTopicsHandler;
import io.rowlock.broker.api.topics.DeleteTopicsHandler;
import io.rowlock.broker.api.topics.PartitionAdder;
import io.rowlock.broker.api.topics.TopicCreator;
import io.rowlock.broker.api.topics.TopicDeleter;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.protocol.ApiKey;
import java.util.function.Supplier;

/** The APIs that describe, create, extend and delete topics. */
public final class TopicAssembly implements FeatureAssembly {

    private final BrokerContext node;
    private final TopicCreator creator;
    private final TopicDeleter.Deletion deletion;
    private final CreateTopicsHandler createTopics;
    private final AwaitedRestores restores;

    public TopicAssembly(BrokerContext node, TopicDeleter.Deletion deletion) {
        this.deletion = deletion;
        this.node = node;
        this.restores = new AwaitedRestores(node.clock());
        this.creator = node.newTopicCreator(node::served);
        this.createTopics = new CreateTopicsHandler(node::image, node.settings(), creator, node.clock(), node.random());
    }

    /** Creates the topics that the node's own writers lack. It does not wait for their logs, because those writers retry. */
    public AutoTopicCreation newAutoCreation() {
        TopicCreator background =
                node.newTopicCreator((version, topics) -> node.metadata().awaitVersion(version));
        return new AutoTopicCreation(node.staticSettings(), background, node.random(), restores);
    }

    CreateTopicsHandler createTopics() {
        return createTopics;
    }

    @Override
    public void serve(ApiRegistry apis) {
        Supplier<MetadataImage> image = node::image;
        BrokerSettings settings = node.staticSettings();
        MetadataStore store = node.stores().metadata();
        TopicDeleter deleter = new TopicDeleter(deletion, node::served, creator, node.clock());
        PartitionAdder adder = new PartitionAdder(
                store, image, node::served, node.clock(), node.random(), node::shortageForNewTopics, node.settings());
        AutoTopicCreation autoCreation = new AutoTopicCreation(settings, creator, node.random(), restores);
        apis.serveDiscovery(
                ApiKey.METADATA, AuthorizationRule.inHandler(), new MetadataHandler(image, node.id(), autoCreation));
        apis.serveAudited(
                ApiKey.CREATE_TOPICS, TopicAuthorization.createTopics(), AdminChanges::createTopics, createTopics);
        apis.serveAudited(
                ApiKey.CREATE_PARTITIONS,
                TopicAuthorization.createPartitions(),
                AdminChanges::createPartitions,
                new CreatePartitionsHandler(
                        adder, new CompactedTopicGuard(image, node.settings(), node.peers())::guarded));
        apis.serveAudited(
                ApiKey.DELETE_TOPICS,
                TopicAuthorization.deleteTopics(image),
                AdminChanges::deleteTopics,
                new DeleteTopicsHandler(image, settings, deleter));
        apis.serveDiscovery(
                ApiKey.DESCRIBE_TOPIC_PARTITIONS,
                AuthorizationRule.inHandler(),
                new DescribeTopicPartitionsHandler(image, settings));
    }

    @Override
    public void report(AlertSink alerts) {
        restores.report(node.image(), alerts);
    }
}
