package io.rowlock.broker.outbox.deletion;

import io.rowlock.broker.cluster.MetadataAccess;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.store.DeleteTopicResult;
import io.rowlock.broker.cluster.undo.DeletedName;
import io.rowlock.broker.cluster.undo.PendingDeletion;
import io.rowlock.broker.cluster.undo.TopicStart;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.outbox.source.DatabaseConsumers;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.outbox.source.TopicConsumers;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes topics, and stores a {@link DeletedName} for each. Thread-safe and non-blocking.
 *
 * <p>A consumer has position 10 in its own database, and the topic is re-created. If the new topic began at offset 0, {@code rowlock.consume} would
 * take its first ten records for processed. That database need not be attached, so every topic continues its offsets.
 *
 * <p>The next topic also keeps the ends of the partitions that it lacks, or a partition that is added again would begin
 * at offset 0. The first active node finishes a deletion that stays marked, because a crash would otherwise leave a
 * topic that rejects all writes.
 *
 * @param databases the databases that this node knows, by name
 */
public record ConsumedTopicDeletions(
        MetadataAccess metadata,
        Supplier<BrokerSettings> settings,
        Map<String, DatabaseConsumers> databases,
        PeerRequests peers,
        Clock clock,
        Scheduler scheduler) {

    private static final System.Logger LOG = System.getLogger(ConsumedTopicDeletions.class.getName());
    private static final Duration SEARCH_LIMIT = Duration.ofSeconds(5);

    /** Like {@link MetadataStore#deleteTopics}. After a failure, the cluster may still delete them. */
    public CompletionStage<List<DeleteTopicResult>> delete(List<UUID> ids) {
        List<TopicInfo> topics = find(ids);
        return Stages.forEach(databases.entrySet(), database -> search(database.getKey(), database.getValue(), topics))
                .thenCompose(found -> {
                    List<UUID> continued = settings.get().continuesRecreatedTopics()
                            ? topics.stream().map(TopicInfo::id).toList()
                            : List.of();
                    return stopWrites(continued).thenCompose(stopped -> {
                        FinalOffsets ends = new FinalOffsets(
                                peers,
                                scheduler,
                                find(continued).stream()
                                        .filter(topic -> PendingDeletion.isIn(topic.configs()))
                                        .toList());
                        return ends.collect().thenCompose(done -> finish(ids, Set.copyOf(continued), found, ends));
                    });
                });
    }

    /** Assumes consumers in a database that does not respond. Those in the cluster's own matter only for a restore. */
    private CompletionStage<TopicConsumers> search(String source, DatabaseConsumers database, List<TopicInfo> topics) {
        boolean isAttached = !source.equals(OutboxSource.CLUSTER);
        Set<String> names = topics.stream()
                .filter(topic -> isAttached || PendingDeletion.isRestorable(topic.configs()))
                .map(TopicInfo::name)
                .collect(Collectors.toSet());
        if (names.isEmpty()) {
            return CompletableFuture.completedFuture(new TopicConsumers(Set.of(), Map.of()));
        }
        Function<String, TopicConsumers> assumed = reason -> {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "A deletion assumes that database {0} has consumers of its topics: {1}",
                    source,
                    reason);
            return new TopicConsumers(
                    names,
                    isAttached ? names.stream().collect(Collectors.toMap(name -> name, name -> Map.of())) : Map.of());
        };
        return Stages.limit(
                        database.consumersOf(names),
                        scheduler,
                        SEARCH_LIMIT,
                        () -> assumed.apply("it has not responded in time"))
                .exceptionally(failure -> assumed.apply(OutageLogger.reason(failure)));
    }

    /** Reads the positions and sinks of topics, for a restore that takes their name. Fails if a database does not respond. */
    public CompletionStage<List<ConsumerProgress>> progress(List<TopicInfo> topics) {
        return Stages.forEach(databases.entrySet(), each -> progress(each.getKey(), each.getValue(), topics))
                .thenApply(found -> found.stream().flatMap(List::stream).toList());
    }

    private CompletionStage<List<ConsumerProgress>> progress(
            String source, DatabaseConsumers database, List<TopicInfo> topics) {
        CompletionStage<Optional<List<ConsumerProgress>>> read =
                database.progress(topics).thenApply(Optional::of);
        return Stages.limit(read, scheduler, SEARCH_LIMIT, Optional::empty)
                .thenApply(found -> found.orElseThrow(() -> new IllegalStateException("it has not responded in time")))
                .exceptionallyCompose(failure ->
                        CompletableFuture.failedFuture(new IOException("cannot check whether consumers in database "
                                + source + " would skip records: " + OutageLogger.reason(failure)
                                + ". Try again when it responds, or pass --skip-backlog")));
    }

    private CompletionStage<Void> stopWrites(List<UUID> ids) {
        return ids.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : metadata.store()
                        .beginDeletion(ids, new PendingDeletion(clock.wallMillis(), 0))
                        .thenCompose(marked -> metadata.catchUp());
    }

    private CompletionStage<List<DeleteTopicResult>> finish(
            List<UUID> ids, Set<UUID> continued, List<TopicConsumers> found, FinalOffsets ends) {
        List<DeletedName> names = new ArrayList<>();
        for (TopicInfo topic : find(ids)) {
            PendingDeletion mark = PendingDeletion.of(topic.configs());
            boolean isConsumed = found.stream().anyMatch(each -> each.topics().contains(topic.name()));
            names.add(DeletedName.of(
                    topic,
                    mark == null ? clock.wallMillis() : mark.sinceMillis(),
                    mark != null && isConsumed ? mark.restorableUntilMillis() : 0,
                    continued.contains(topic.id()) ? ends.next(topic, highestPositions(topic, found)) : TopicStart.ZERO,
                    found.stream().anyMatch(each -> each.highestPositions().containsKey(topic.name()))));
        }
        return metadata.store().deleteTopics(ids, names);
    }

    private static Map<Integer, Long> highestPositions(TopicInfo topic, List<TopicConsumers> found) {
        return found.stream()
                .flatMap(each -> each.highestPositions().getOrDefault(topic.name(), Map.of()).entrySet().stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Math::max));
    }

    private List<TopicInfo> find(List<UUID> ids) {
        MetadataImage image = metadata.cache().image();
        return ids.stream()
                .distinct()
                .flatMap(id -> Stream.ofNullable(image.topic(id)))
                .toList();
    }
}
