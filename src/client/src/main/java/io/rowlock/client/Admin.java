package io.rowlock.client;

import static java.util.stream.Collectors.toMap;

import io.rowlock.client.internal.ClientLoop;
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
 * Lists, describes and creates topics, and looks up offsets.
 *
 * <p>Each operation retries retriable errors for up to 1 minute, and then fails with a {@link TimedOutException}. Any
 * other broker error fails it with a {@link RefusedException}. Thread-safe and non-blocking. Results arrive on the
 * client's event loop.
 */
public final class Admin {

    /** The default of Kafka's {@code default.api.timeout.ms}. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ClientLoop loop;
    private final TopicCatalog topics;
    private final OffsetLookup offsets;
    private final RetryPolicy retries;

    Admin(ClientConfig config, ClientMetadata cluster, ClientLoop loop) {
        this.loop = loop;
        this.topics = new TopicCatalog(config, cluster);
        this.offsets = new OffsetLookup(config, cluster, IsolationLevel.READ_UNCOMMITTED);
        this.retries = new RetryPolicy(config, loop);
    }

    /** Lists the names of all topics except Kafka's internal ones. */
    public Uni<Set<String>> topics() {
        return withRetries("listing topics", topics::names);
    }

    /** Describes topics, keyed by name. Topics that do not exist are left out, and are not created. */
    public Uni<Map<String, TopicDescription>> describeTopics(Collection<String> names) {
        List<String> some = List.copyOf(names);
        return withRetries("describing topics", () -> topics.describe(some));
    }

    /** Creates topics. A topic that already exists is left unchanged, and causes no error. */
    public Uni<Void> createTopics(Collection<NewTopic> wanted) {
        List<NewTopic> some = List.copyOf(wanted);
        return withRetries("creating topics", () -> topics.create(some));
    }

    /** Looks up the log start offset of each partition. */
    public Uni<Map<TopicPartition, Long>> earliestOffsets(Collection<TopicPartition> partitions) {
        return offsets(partitions, OffsetLookup.EARLIEST);
    }

    /** Looks up the end offset of each partition, which is the offset of its next record. */
    public Uni<Map<TopicPartition, Long>> latestOffsets(Collection<TopicPartition> partitions) {
        return offsets(partitions, OffsetLookup.LATEST);
    }

    /**
     * Looks up the first offset of each partition whose timestamp is at or after the given one. If there is no such
     * record, the result is the end offset.
     */
    public Uni<Map<TopicPartition, Long>> offsetsSince(Map<TopicPartition, Long> timestampsMillis) {
        return offsets(Map.copyOf(timestampsMillis));
    }

    private Uni<Map<TopicPartition, Long>> offsets(Collection<TopicPartition> partitions, long time) {
        return offsets(partitions.stream().distinct().collect(toMap(Function.identity(), partition -> time)));
    }

    private Uni<Map<TopicPartition, Long>> offsets(Map<TopicPartition, Long> times) {
        return withRetries("looking up offsets", () -> offsets.findAll(times));
    }

    private <T> Uni<T> withRetries(String what, Supplier<CompletionStage<T>> operation) {
        return Uni.createFrom()
                .completionStage(() -> CompletableFuture.supplyAsync(
                                () -> retries.retryWithin(TIMEOUT, what, operation), loop.loop())
                        .thenCompose(response -> response));
    }
}
