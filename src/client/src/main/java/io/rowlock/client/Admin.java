package io.rowlock.client;

import static java.util.stream.Collectors.toMap;

import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.RetriableClientException;
import io.rowlock.client.internal.RetryPolicy;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.metadata.OffsetLookup;
import io.rowlock.client.internal.metadata.TopicCatalog;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Looks after topics. Everything is tried again for up to a minute while brokers cannot do it, and then fails with a {@link
 * TimedOutException}; what they do not want to do fails with a {@link RefusedException}. Thread-safe, never blocks; answers come on
 * the client's event loop.
 */
public final class Admin {

    /** As with Kafka's clients. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ClientLoop loop;
    private final TopicCatalog topics;
    private final OffsetLookup offsets;
    private final RetryPolicy retries;

    public Admin(ClientConfig config, ClientMetadata cluster, ClientLoop loop) {
        this.loop = loop;
        this.topics = new TopicCatalog(config, cluster);
        this.offsets = new OffsetLookup(config, cluster, IsolationLevel.READ_UNCOMMITTED);
        this.retries = new RetryPolicy(config, loop);
    }

    /** The names of all topics but Kafka's internal ones. */
    public Uni<Set<String>> topics() {
        return withRetries("listing topics", topics::names);
    }

    /** Those of them that exist, by name. None is created by this. */
    public Uni<Map<String, TopicDescription>> describeTopics(Collection<String> names) {
        List<String> some = List.copyOf(names);
        return withRetries("describing topics", () -> topics.describe(some));
    }

    /** Creates them; those that exist stay as they are. */
    public Uni<Void> createTopics(Collection<NewTopic> wanted) {
        List<NewTopic> some = List.copyOf(wanted);
        return withRetries("creating topics", () -> topics.create(some));
    }

    /** The offset of the first record that each has, or would have. */
    public Uni<Map<TopicPartition, Long>> earliestOffsets(Collection<TopicPartition> partitions) {
        return offsets(partitions, OffsetLookup.EARLIEST);
    }

    /** The offset that the next record of each will have. */
    public Uni<Map<TopicPartition, Long>> latestOffsets(Collection<TopicPartition> partitions) {
        return offsets(partitions, OffsetLookup.LATEST);
    }

    /** The offset of the first record whose timestamp is not before the one given; where there is none, the next record's. */
    public Uni<Map<TopicPartition, Long>> offsetsSince(Map<TopicPartition, Long> timestampsMillis) {
        return offsets(Map.copyOf(timestampsMillis));
    }

    private Uni<Map<TopicPartition, Long>> offsets(Collection<TopicPartition> partitions, long time) {
        return offsets(partitions.stream().distinct().collect(toMap(Function.identity(), partition -> time)));
    }

    private Uni<Map<TopicPartition, Long>> offsets(Map<TopicPartition, Long> times) {
        return withRetries(
                "looking offsets up",
                () -> offsets.find(times).thenApply(found -> {
                    if (found.size() < times.size()) {
                        throw new RetriableClientException(
                                "no leader answered for " + (times.size() - found.size()) + " partitions", null);
                    }
                    return found.entrySet().stream()
                            .collect(toMap(
                                    Map.Entry::getKey, each -> each.getValue().offset()));
                }));
    }

    private <T> Uni<T> withRetries(String what, Supplier<CompletionStage<T>> question) {
        return Uni.createFrom()
                .completionStage(() -> CompletableFuture.supplyAsync(
                                () -> retries.retryWithin(TIMEOUT, what, question), loop.loop())
                        .thenCompose(answer -> answer));
    }
}
