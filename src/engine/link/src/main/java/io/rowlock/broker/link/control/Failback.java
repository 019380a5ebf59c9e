package io.rowlock.broker.link.control;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.link.source.LinkClient;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import io.rowlock.protocol.message.DescribeLinksResponse.TopicOrigin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Lets a link take over a topic that exists in this cluster, if the source's topic is a promoted copy of it. The local log must end
 * where that copy ended, so that it is a prefix of the source's.
 */
record Failback(LinkEnvironment node, LinkClient client) {

    /** Whether the source's topic was promoted from the local one, and the local one was not promoted from it since. */
    static boolean applies(TopicInfo local, @Nullable TopicOrigin origin, UUID sourceTopicId) {
        if (origin == null
                || !origin.sourceTopicId().equals(local.id())
                || origin.copiedEnds().size() != local.partitions().size()) {
            return false;
        }
        LinkedTopic earlier = LinkedTopic.of(local.configs());
        return earlier == null
                || (earlier.state().isFinal()
                        && (!earlier.sourceTopicId().equals(sourceTopicId)
                                || origin.copiedEnds().get(0)
                                        > earlier.boundaries().get(0)));
    }

    /** Returns why the topic cannot be taken over, if so. */
    CompletionStage<Optional<LinkFinding>> check(TopicInfo local, TopicOrigin origin) {
        return Progress.read(node, List.of(local)).thenApply(progress -> obstacle(local, origin, progress));
    }

    private Optional<LinkFinding> obstacle(TopicInfo local, TopicOrigin origin, Progress progress) {
        String subject = Findings.topic(local.name());
        if (!progress.all(local, any -> true)) {
            return Optional.of(
                    Findings.blocking(subject, "the failback waits until all its partitions have a leader here"));
        }
        List<Long> ends = progress.values(local, report -> report.logEnd());
        List<String> tails = IntStream.range(0, ends.size())
                .filter(index -> !ends.get(index).equals(origin.copiedEnds().get(index)))
                .mapToObj(index -> "partition " + index + " from offset "
                        + origin.copiedEnds().get(index))
                .limit(100)
                .toList();
        if (!tails.isEmpty()) {
            return Optional.of(
                    Findings.blocking(
                            subject,
                            "it has an extra tail that the source lacks: " + String.join(", ", tails)
                                    + ". Save those records in another topic, with any earlier transaction that the failover has aborted."
                                    + " rowlock doctor lists that transaction's first offset in the other cluster. Then delete this topic. The link then copies it again"));
        }
        return progress.all(local, report -> report.lastStableOffset() == report.logEnd())
                ? Optional.empty()
                : Optional.of(Findings.blocking(subject, "the failback waits for the topic's open transactions"));
    }

    /**
     * Takes the next step. The topic is sealed first, and compared again once its leaders have applied the seal. A topic with a tail
     * is never sealed, because it may be in use.
     */
    CompletionStage<Optional<LinkFinding>> advance(TopicInfo local, TopicOrigin origin, UUID sourceTopicId) {
        return Progress.read(node, List.of(local)).thenCompose(progress -> {
            Optional<LinkFinding> obstacle = obstacle(local, origin, progress);
            if (obstacle.isPresent()) {
                return CompletableFuture.completedFuture(obstacle);
            }
            if (progress.all(local, report -> report.sealed())) {
                LinkedTopic link = LinkedTopic.copying(
                        client.definition().name(), node.random().uuid(), sourceTopicId);
                long now = node.clock().wallMillis();
                return change(
                                local,
                                current -> LinkedTopic.isSealed(current) ? link.addForFailback(current, now) : current)
                        .thenApply(done -> Optional.empty());
            }
            return change(local, current -> LinkedTopic.withSeal(current, true))
                    .thenApply(done -> Optional.of(Findings.blocking(
                            Findings.topic(local.name()),
                            "the failback waits until the topic's leaders have sealed it")));
        });
    }

    private CompletionStage<Void> change(TopicInfo local, UnaryOperator<Map<String, String>> edit) {
        return LocalTopic.commit(
                node,
                List.of(new ConfigChange(
                        new ConfigResource.Topic(local.name()),
                        (current, overrides) -> new ConfigChange.Decision.Replace(
                                current.equals(local.configs()) ? edit.apply(current) : current))));
    }
}
