package io.rowlock.broker.offsetstopic;

import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.coordinator.store.group.GroupStore;
import io.rowlock.broker.topic.AutoTopicCreation;

/** The publisher of {@code __consumer_offsets}. */
public final class OffsetsTopicAssembly implements FeatureAssembly {

    private final BrokerContext node;
    private final OffsetsPublisher publisher;

    public OffsetsTopicAssembly(BrokerContext node, GroupStore store, AutoTopicCreation autoCreation) {
        this.node = node;
        this.publisher = new OffsetsPublisher(new OffsetsPublisher.Environment(
                node.id(),
                node::image,
                node.settings(),
                store,
                node.partitions(),
                autoCreation,
                node.clock(),
                node.scheduler(),
                node.threads().readers()));
    }

    @Override
    public void start() {
        node.metadata().addListener((previous, next, delta) -> publisher.startIfEnabled());
        publisher.startIfEnabled();
    }

    @Override
    public void stop() {
        publisher.stop();
    }
}
