package io.rowlock.broker.link.control;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.link.source.SourcePartition;
import io.rowlock.broker.link.spi.LinkEnvironment;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** A topic of this cluster together with its link state, as one image has it. */
record LocalTopic(TopicInfo info, LinkedTopic link) {

    /** The topics that the link copies or has copied, by name. */
    static List<LocalTopic> of(MetadataImage image, String link) {
        return all(image).stream()
                .filter(topic -> topic.link.link().equals(link))
                .toList();
    }

    static List<LocalTopic> all(MetadataImage image) {
        return image.topics().stream()
                .filter(topic -> LinkedTopic.wasLinked(topic.configs()))
                .sorted(Comparator.comparing(TopicInfo::name))
                .map(topic -> new LocalTopic(topic, Objects.requireNonNull(LinkedTopic.of(topic.configs()))))
                .toList();
    }

    static List<TopicInfo> infos(List<LocalTopic> topics) {
        return topics.stream().map(LocalTopic::info).toList();
    }

    String name() {
        return info.name();
    }

    boolean isCopying() {
        return link.state() == LinkedTopic.State.COPYING;
    }

    int partitionCount() {
        return info.partitions().size();
    }

    PartitionId id(int index) {
        return new PartitionId(info.id(), index);
    }

    SourcePartition inSource(int index) {
        return new SourcePartition(name(), index);
    }

    /** A change that applies only while the stored topic still has this state. */
    ConfigChange change(UnaryOperator<Map<String, String>> edit) {
        return new ConfigChange(
                new ConfigResource.Topic(name()),
                (current, overrides) -> new ConfigChange.Decision.Replace(
                        link.equals(LinkedTopic.of(current)) ? edit.apply(current) : current));
    }

    /** Moves the topic on, unless another coordinator has done so. */
    ConfigChange changeTo(LinkedTopic next) {
        return change(next::addTo);
    }

    ConfigChange failOver(long nowMillis) {
        return change(configs -> link.addFailover(configs, nowMillis));
    }

    /** Commits the changes, and completes when this node has applied them. Skips topics that were deleted. */
    static CompletionStage<Void> commit(LinkEnvironment node, List<ConfigChange> changes) {
        return changes.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : node.metadata()
                        .store()
                        .alterConfigs(changes)
                        .thenCompose(results -> node.metadata().catchUp())
                        .thenCompose(current -> node.metadata().applied().apply(0));
    }
}
