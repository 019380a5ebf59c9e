package io.rowlock.connector;

import io.rowlock.client.Consumer;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.NotAssignedException;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.RebalanceListener;
import io.rowlock.client.TopicPartition;
import io.rowlock.ports.Clock;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Knows a channel's partitions, and commits what the application has done of them. One commit is under way at a time, so that none is
 * overtaken by an older one. Confined to the client's event loop but for what says otherwise.
 */
final class Commits implements RebalanceListener {

    private static final System.Logger LOG = System.getLogger(Commits.class.getName());

    /** How many records a warning names. */
    private static final int TOLD_MAX = 10;

    /** Where nothing is committed many applications acknowledge nothing. */
    private static final int IGNORED_MAX = 10_000;

    private final CommitStrategy strategy;
    private final @Nullable CommitHandler handler;
    private final boolean resumes;
    private final Executor loop;
    private final Clock clock;
    private volatile Duration patience;
    /** Replaced as a whole, for readers elsewhere. */
    private volatile Map<TopicPartition, PartitionProgress> partitions = Map.of();

    private @Nullable Consumer consumer;
    private CompletionStage<@Nullable Void> last = CompletableFuture.completedStage(null);
    private boolean isBusy;

    /**
     * @param handler for {@link CommitStrategy#CUSTOM}, which hears of partitions elsewhere; null for the others
     * @param resumes whether reading begins where the group has committed
     * @param patience how long a revocation waits for what is in process
     */
    Commits(
            CommitStrategy strategy,
            @Nullable CommitHandler handler,
            boolean resumes,
            Executor loop,
            Clock clock,
            Duration patience) {
        this.strategy = strategy;
        this.handler = handler;
        this.resumes = resumes;
        this.loop = loop;
        this.clock = clock;
        this.patience = patience;
    }

    /** Any thread. */
    Map<TopicPartition, PartitionProgress> partitions() {
        return partitions;
    }

    /** Has revocations from now on wait for nothing. Any thread. */
    void hurry() {
        patience = Duration.ZERO;
    }

    /** Notes that the application gets a record. Any thread, for one record after the other. */
    Delivery deliver(PartitionProgress partition, long offset) {
        Delivery delivery = partition.deliver(offset, clock.monotonicNanos());
        if (strategy == CommitStrategy.DELIVERED) {
            delivery.done();
        }
        return delivery;
    }

    /** The application gets a record that had to wait for others. Any thread. */
    void begin(Delivery delivery) {
        delivery.begin(clock.monotonicNanos());
    }

    /** The application is done with a record. Any thread. Completes when the strategy says that this counts; fails if the application's own does. */
    CompletionStage<@Nullable Void> done(Delivery delivery, IncomingRecord record) {
        return done(delivery, (custom, by) -> custom.done(by, record));
    }

    /** As {@link #done}, for a record that the failure strategy has dealt with. */
    CompletionStage<@Nullable Void> failed(Delivery delivery, IncomingRecord record) {
        return done(delivery, (custom, by) -> custom.failed(by, record));
    }

    private CompletionStage<@Nullable Void> done(
            Delivery delivery, BiFunction<CommitHandler, Consumer, Uni<Void>> question) {
        if (handler != null) {
            return ask(question)
                    .onFailure(NotAssignedException.class)
                    .recoverWithUni(failure -> {
                        // No fault of anybody's: it was in process for longer than its partition could wait.
                        LOG.log(System.Logger.Level.WARNING, "Not committed, and to be read again: {0}", delivery);
                        return Uni.createFrom().voidItem();
                    })
                    .onTermination()
                    .invoke(delivery::done)
                    .subscribeAsCompletionStage();
        }
        delivery.done();
        return strategy == CommitStrategy.LATEST
                ? CompletableFuture.supplyAsync(() -> commit(() -> current(delivery.partition())), loop)
                        .thenCompose(commit -> commit)
                : CompletableFuture.completedStage(null);
    }

    /** What the application's handler makes of something, where it is to hear of it; nothing if there is none, or no partition was there yet. */
    private Uni<Void> ask(BiFunction<CommitHandler, Consumer, Uni<Void>> question) {
        return Uni.createFrom()
                .deferred(() -> handler == null || consumer == null
                        ? Uni.createFrom().voidItem()
                        : question.apply(handler, consumer))
                .runSubscriptionOn(loop);
    }

    /** What a record's message gets from the application's handler. Any thread, for one record after the other. */
    List<Object> metadata(IncomingRecord record) {
        return handler == null ? List.of() : handler.metadata(record);
    }

    /** Nothing if the partition went: its revocation commits what it waited for, and whoever comes later must not set the group back. */
    private static List<PartitionProgress> current(PartitionProgress partition) {
        return partition.isRevoked() ? List.of() : List.of(partition);
    }

    /** Commits what is due now and then, unless the last time is not over yet. */
    void commitDue() {
        if (!isBusy) {
            isBusy = true;
            commit(() -> partitions.values())
                    .thenCompose(done -> partitions.isEmpty()
                            ? CompletableFuture.completedStage(null)
                            : ask(CommitHandler::commitDue).subscribeAsCompletionStage())
                    .whenComplete((done, failure) -> {
                        isBusy = false;
                        if (failure != null) {
                            LOG.log(System.Logger.Level.WARNING, "Not committed", failure);
                        }
                    });
        }
    }

    /** Never fails: what is not committed now is due the next time, or read again by the next owner. */
    private CompletionStage<@Nullable Void> commit(Supplier<Collection<PartitionProgress>> of) {
        last = last.thenCompose(before -> commitNow(of.get()));
        return last;
    }

    private CompletionStage<@Nullable Void> commitNow(Collection<PartitionProgress> of) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (PartitionProgress each : of) {
            OffsetAndMetadata due = due(each);
            if (due != null) {
                offsets.put(each.id(), due);
            }
        }
        if (offsets.isEmpty() || consumer == null) {
            return CompletableFuture.completedStage(null);
        }
        return consumer.commit(offsets).subscribeAsCompletionStage().handle((done, failure) -> {
            if (failure == null) {
                of.forEach(each -> {
                    OffsetAndMetadata what = offsets.get(each.id());
                    if (what != null) {
                        each.committed(what);
                    }
                });
            } else {
                LOG.log(System.Logger.Level.WARNING, "Not committed: {0}, because {1}", offsets, failure);
            }
            return null;
        });
    }

    /** Null if there is no news. */
    private @Nullable OffsetAndMetadata due(PartitionProgress partition) {
        return switch (strategy) {
            case THROTTLED, DELIVERED -> partition.dueInOrder();
            case LATEST -> partition.dueAtLatest();
            case IGNORE, CUSTOM -> null;
        };
    }

    /** How long it takes until something with that timestamp is so old; zero if it is. Any thread. */
    Duration untilOld(long timestampMillis, Duration age) {
        return Duration.ofMillis(Math.max(0, timestampMillis + age.toMillis() - clock.wallMillis()));
    }

    /** The record that has been in process for the longest time, if it is longer than {@code limit}; null if there is none. */
    @Nullable
    Delivery slowest(Duration limit) {
        Delivery slowest = null;
        for (PartitionProgress each : partitions.values()) {
            Delivery oldest = each.oldest();
            if (oldest != null && (slowest == null || oldest.atNanos() - slowest.atNanos() < 0)) {
                slowest = oldest;
            }
        }
        return slowest == null || clock.monotonicNanos() - slowest.atNanos() < limit.toNanos() ? null : slowest;
    }

    @Override
    public Uni<Void> assigned(Consumer by, Set<TopicPartition> added) {
        consumer = by;
        // Before anything else: where the answer takes too long, their records come without it.
        add(added);
        return resumes && strategy == CommitStrategy.THROTTLED
                ? by.committed(added)
                        .invoke(this::resume)
                        .onFailure()
                        .invoke(this::logUnknown)
                        .onFailure()
                        .recoverWithNull()
                        .replaceWithVoid()
                : Uni.createFrom().voidItem();
    }

    private void resume(Map<TopicPartition, OffsetAndMetadata> committed) {
        committed.forEach((id, last) -> {
            PartitionProgress partition = partitions.get(id);
            if (partition != null) {
                partition.resume(DoneAhead.of(last));
            }
        });
    }

    private void logUnknown(Throwable failure) {
        LOG.log(System.Logger.Level.WARNING, "Records that were done may come again, because {0}", failure);
    }

    private void add(Set<TopicPartition> added) {
        int openMax = strategy == CommitStrategy.IGNORE ? IGNORED_MAX : Integer.MAX_VALUE;
        Map<TopicPartition, PartitionProgress> all = new HashMap<>(partitions);
        for (TopicPartition each : added) {
            all.put(each, new PartitionProgress(each, openMax, loop));
        }
        partitions = Map.copyOf(all);
    }

    /** Drops what is queued, waits for what is in process, and commits. */
    @Override
    public Uni<Void> revoked(Consumer by, Set<TopicPartition> removed) {
        List<PartitionProgress> given = remove(removed);
        Uni<Void> idle = Uni.createFrom()
                .completionStage(() -> CompletableFuture.allOf(given.stream()
                        .map(each -> each.idle().toCompletableFuture())
                        .toArray(CompletableFuture[]::new)));
        Uni<Void> waiting = patience.isZero()
                ? Uni.createFrom().voidItem()
                : idle.ifNoItem()
                        .after(patience)
                        .on(Timers.SCHEDULER)
                        .fail()
                        .emitOn(loop)
                        .onFailure()
                        .recoverWithUni(() -> {
                            LOG.log(
                                    System.Logger.Level.WARNING,
                                    "Still in process after {0} ms, and to be read again by the next owner: {1}",
                                    patience.toMillis(),
                                    given.stream()
                                            .flatMap(PartitionProgress::inProcess)
                                            .limit(TOLD_MAX)
                                            .toList());
                            return Uni.createFrom().voidItem();
                        });
        return waiting.emitOn(loop).chain(() -> Uni.createFrom().completionStage(() -> commit(() -> given)));
    }

    @Override
    public Uni<Void> lost(Consumer by, Set<TopicPartition> removed) {
        remove(removed);
        return Uni.createFrom().voidItem();
    }

    private List<PartitionProgress> remove(Set<TopicPartition> removed) {
        Map<TopicPartition, PartitionProgress> all = new HashMap<>(partitions);
        List<PartitionProgress> given = new ArrayList<>();
        for (TopicPartition each : removed) {
            PartitionProgress progress = all.remove(each);
            if (progress != null) {
                progress.revoke();
                given.add(progress);
            }
        }
        partitions = Map.copyOf(all);
        return given;
    }
}
