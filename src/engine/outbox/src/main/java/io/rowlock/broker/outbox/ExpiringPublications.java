package io.rowlock.broker.outbox;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.partition.PartitionSettings;
import io.rowlock.log.retention.RetentionConfig;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Finds the topics of published tables whose retention would delete the rows that do not change. Confined to the relay's thread. */
final class ExpiringPublications {

    /** An ordinary topic costs one query in this time. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final OutboxSource source;
    private final RelayEnvironment environment;
    private final Set<String> unpublished = new HashSet<>();
    private long forgottenNanos;

    ExpiringPublications(OutboxSource source, RelayEnvironment environment) {
        this.source = source;
        this.environment = environment;
        this.forgottenNanos = environment.clock().monotonicNanos();
    }

    static boolean expires(PartitionSettings settings) {
        RetentionConfig retention = settings.log().retention();
        return retention.deleteEnabled()
                && (retention.millis() != RetentionConfig.UNLIMITED || retention.bytes() != RetentionConfig.UNLIMITED);
    }

    /** Returns such topics among those of the rows. */
    CompletionStage<Set<String>> among(List<OutboxRow> rows, MetadataImage image) {
        long now = environment.clock().monotonicNanos();
        if (now - forgottenNanos >= INTERVAL.toNanos()) {
            unpublished.clear();
            forgottenNanos = now;
        }
        Set<String> doubtful = new TreeSet<>();
        rows.stream()
                .map(OutboxRow::topic)
                .filter(name -> !unpublished.contains(name))
                .forEach(doubtful::add);
        doubtful.removeIf(name -> {
            TopicInfo topic = image.topic(name);
            return topic == null || !expires(environment.settings().apply(topic));
        });
        if (doubtful.isEmpty()) {
            return CompletableFuture.completedFuture(Set.of());
        }
        return source.publishedTopics(doubtful).thenApply(published -> {
            doubtful.stream().filter(name -> !published.contains(name)).forEach(unpublished::add);
            return published;
        });
    }
}
