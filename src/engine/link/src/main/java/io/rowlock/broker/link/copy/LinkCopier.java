package io.rowlock.broker.link.copy;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.link.source.LinkClient;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.source.SourceTopics;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.broker.partition.Partition;
import io.rowlock.ports.async.SerialExecutor;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs the copies of one link on this node, and finds their leaders in the source. Confined to the link's executor. */
final class LinkCopier {

    /** Finds a re-created topic or a new leader also while no request fails. */
    private static final long METADATA_AGE_MAX_NANOS = Duration.ofSeconds(5).toNanos();

    private final LinkClient client;
    private final SerialExecutor executor;
    private final CopyContext context;
    private final Map<PartitionId, PartitionCopy> copies = new LinkedHashMap<>();
    private final Map<Integer, SourceFetcher> fetchers = new TreeMap<>();

    /** The copies that wait for this node's image to catch up. */
    private final Set<PartitionCopy> starting = new LinkedHashSet<>();

    private boolean refreshing;
    private long refreshedAtNanos;
    private boolean wakeQueued;

    LinkCopier(
            LinkEnvironment environment,
            LinkClient client,
            HistoryWriter history,
            SerialExecutor executor,
            AtomicLong copiedBytes) {
        this.client = client;
        this.executor = executor;
        this.context = new CopyContext(environment, client, history, executor, copiedBytes, this::wake);
    }

    LinkDefinition definition() {
        return client.definition();
    }

    @Nullable
    PartitionCopy copyOf(PartitionId id) {
        return copies.get(id);
    }

    /** Starts and ends copies, so that exactly these partitions have one. Called periodically. */
    void update(List<Partition> led) {
        executor.assertOwned();
        Map<PartitionId, PartitionCopy> before = new LinkedHashMap<>(copies);
        copies.clear();
        for (Partition partition : led) {
            PartitionId id = partition.key().id();
            LinkedTopic link = partition.settings().link();
            int epoch = partition.view().leaderEpoch();
            PartitionCopy known = before.get(id);
            if (link != null && known != null && known.isFor(partition, epoch, link)) {
                copies.put(id, known);
                before.remove(id);
            } else if (link != null) {
                PartitionCopy added = new PartitionCopy(context, partition, epoch, link);
                copies.put(id, added);
                starting.add(added);
            }
        }
        before.values().forEach(PartitionCopy::close);
        before.values().forEach(starting::remove);
        if (!refreshing
                && !copies.isEmpty()
                && (context.takeMetadataStale()
                        || !starting.isEmpty()
                        || context.nowNanos() - refreshedAtNanos > METADATA_AGE_MAX_NANOS)) {
            refresh();
        }
    }

    private void refresh() {
        refreshing = true;
        List<PartitionCopy> queried = List.copyOf(copies.values());
        List<PartitionCopy> waiting = List.copyOf(starting);
        Set<String> topics =
                queried.stream().map(copy -> copy.id().topic()).collect(Collectors.toCollection(TreeSet::new));
        // A former leader may have announced a source epoch after the election, and replicated its records to this
        // node.
        CompletionStage<Boolean> caughtUp = waiting.isEmpty()
                ? CompletableFuture.completedFuture(true)
                : context.environment().metadata().catchUp().handle((done, failure) -> failure == null);
        context.whenDone(caughtUp, (current, none) -> {
            if (current) {
                waiting.forEach(starting::remove);
            }
            context.whenDone(client.source().metadata(topics), (response, failure) -> {
                refreshing = false;
                refreshedAtNanos = context.nowNanos();
                Set<PartitionCopy> running = new HashSet<>(copies.values());
                List<PartitionCopy> remaining =
                        queried.stream().filter(running::contains).toList();
                if (failure == null) {
                    onMetadata(remaining, new SourceTopics(response));
                } else {
                    context.markMetadataStale();
                    remaining.forEach(copy -> copy.note(LinkException.describe(failure), false));
                }
            });
        });
    }

    private void onMetadata(List<PartitionCopy> queried, SourceTopics topics) {
        for (PartitionCopy copy : queried) {
            if (starting.contains(copy)) {
                copy.note("the new leader cannot read from PostgreSQL where the copy continues", false);
            } else {
                copy.onMetadata(topics);
            }
        }
        Map<Integer, List<PartitionCopy>> byBroker = copies.values().stream()
                .filter(copy -> copy.source().broker() >= 0)
                .collect(Collectors.groupingBy(copy -> copy.source().broker()));
        byBroker.keySet().forEach(broker -> fetchers.computeIfAbsent(broker, id -> new SourceFetcher(context, id)));
        fetchers.forEach((broker, fetcher) -> fetcher.assign(byBroker.getOrDefault(broker, List.of())));
    }

    /** Runs the fetchers after the queued tasks, so that one request serves all copies that those tasks make ready. */
    private void wake() {
        executor.assertOwned();
        if (!wakeQueued) {
            wakeQueued = true;
            executor.execute(() -> {
                wakeQueued = false;
                fetchers.values().forEach(SourceFetcher::run);
            });
        }
    }

    void close() {
        update(List.of());
        client.source().close();
    }
}
