package io.rowlock.broker.topic;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.topic.metadata.DescribeTopicPartitionsHandler;
import io.rowlock.broker.topic.metadata.MetadataHandler;
import io.rowlock.protocol.ApiKey;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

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
        this.creator = newTopicCreator(node::served);
        this.createTopics = new CreateTopicsHandler(node::image, node.settings(), creator, node.clock(), node.random());
    }

    /** Creates the topics that the node's own writers lack. It does not wait for their logs, because those writers retry. */
    public AutoTopicCreation newAutoCreation() {
        TopicCreator background =
                newTopicCreator((version, topics) -> node.metadata().awaitVersion(version));
        return new AutoTopicCreation(node.staticSettings(), background, node.random(), restores);
    }

    public CreateTopicsHandler createTopics() {
        return createTopics;
    }

    @Override
    public void serve(ApiRegistry apis) {
        Supplier<MetadataImage> image = node::image;
        BrokerSettings settings = node.staticSettings();
        MetadataStore store = node.stores().metadata();
        TopicDeleter deleter = new TopicDeleter(deletion, node::served, creator, node.clock());
        PartitionAdder adder = new PartitionAdder(
                store, image, node::served, node.clock(), node.random(), this::shortageForNewTopics, node.settings());
        AutoTopicCreation autoCreation = new AutoTopicCreation(settings, creator, node.random(), restores);
        apis.serveDiscovery(
                ApiKey.METADATA, AuthorizationRule.inHandler(), new MetadataHandler(image, node.id(), autoCreation));
        apis.serveAudited(
                ApiKey.CREATE_TOPICS, TopicAuthorization.createTopics(), TopicAudit::createTopics, createTopics);
        apis.serveAudited(
                ApiKey.CREATE_PARTITIONS,
                TopicAuthorization.createPartitions(),
                TopicAudit::createPartitions,
                new CreatePartitionsHandler(
                        adder, new CompactedTopicGuard(image, node.settings(), node.peers())::guarded));
        apis.serveAudited(
                ApiKey.DELETE_TOPICS,
                TopicAuthorization.deleteTopics(image),
                TopicAudit::deleteTopics,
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

    private TopicCreator newTopicCreator(ServedTopics served) {
        return new TopicCreator(
                node.stores().metadata(),
                served,
                node.clock(),
                this::shortageForNewTopics,
                node.partitionServices().contents().ignoresCase());
    }

    /** Once this node is demoted, new partitions go to the healthy ones. */
    private @Nullable String shortageForNewTopics() {
        MetadataImage image = node.image();
        boolean othersTakeThem = Demotion.isDemoted(image, node.id())
                && image.nodes().stream().anyMatch(other -> Demotion.isHealthy(image, other.id()));
        return othersTakeThem ? null : node.partitionServices().diskReserve().lowSpaceMessage();
    }
}
