package io.rowlock.broker.outbox;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.placement.TopicService;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.cluster.undo.TopicStart;
import io.rowlock.broker.config.topic.TieringConfigs;
import io.rowlock.broker.config.topic.TopicConfigs;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.ports.async.Stages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Auto-creates the topics of a source's rows. That of a published table is compacted, or retention would delete the rows that do not change.
 *
 * <p>A consumer can start before the table has a row, and auto-create the topic with the defaults. A topic that has never had a record
 * therefore counts as missing, unless somebody has chosen its retention. In any other topic, compaction could delete a producer's records.
 */
record MissingTopics(OutboxSource source, RelayEnvironment environment) {

    /** Whether {@link #create} may be called for a published table's topic that exists. */
    static boolean mayAdopt(TopicInfo topic, Principal principal, TopicRights rights) {
        return hasDefaultRetention(topic.configs()) && rights.mayCreate(principal, topic.name());
    }

    private static boolean hasDefaultRetention(Map<String, String> configs) {
        return Stream.of(
                        TopicConfigs.CLEANUP_POLICY,
                        TopicConfigs.RETENTION_MS,
                        TopicConfigs.RETENTION_BYTES,
                        TieringConfigs.ENABLE)
                .noneMatch(setting -> configs.containsKey(setting.name()));
    }

    /** Completes with the reason for each topic that was rejected. Call it on the relay's thread. */
    CompletionStage<Map<String, String>> create(Set<String> topics, MetadataImage image) {
        TopicService service = environment.autoCreation();
        return source.publishedTopics(topics).thenCompose(published -> {
            if (published.isEmpty()) {
                return service.createMissing(topics, Map.of(), image);
            }
            List<String> others =
                    topics.stream().filter(topic -> !published.contains(topic)).toList();
            List<TopicInfo> existing = published.stream()
                    .map(image::topic)
                    .filter(Objects::nonNull)
                    .toList();
            return service.createMissing(published, OutboxSource.PUBLISHED_TOPIC_CONFIGS, image)
                    .thenCombine(service.createMissing(others, Map.of(), image), (first, second) -> {
                        Map<String, String> errors = new HashMap<>(first);
                        errors.putAll(second);
                        return errors;
                    })
                    .thenCompose(errors ->
                            Stages.forEach(existing, this::compactIfUnused).thenApply(done -> errors));
        });
    }

    private CompletionStage<?> compactIfUnused(TopicInfo topic) {
        CompletionStage<Boolean> unused = CompletableFuture.completedFuture(true);
        for (PartitionInfo partition : topic.partitions()) {
            unused = unused.thenCompose(
                    soFar -> soFar ? isUnused(topic, partition) : CompletableFuture.completedFuture(false));
        }
        ConfigChange change = new ConfigChange(new ConfigResource.Topic(topic.name()), (current, overrides) -> {
            Map<String, String> next = new HashMap<>(current);
            if (hasDefaultRetention(current)) {
                OutboxSource.PUBLISHED_TOPIC_CONFIGS.forEach(next::putIfAbsent);
            }
            return new ConfigChange.Decision.Replace(next);
        });
        return unused.thenCompose(
                all -> all ? environment.alterConfigs().apply(change) : CompletableFuture.completedFuture(null));
    }

    private CompletionStage<Boolean> isUnused(TopicInfo topic, PartitionInfo partition) {
        return LogEnds.of(
                        environment,
                        topic.name(),
                        partition,
                        "the topic of a published table is checked for records in its partitions")
                .thenApply(end -> end == TopicStart.of(topic.configs()).offset(partition.index()));
    }
}
