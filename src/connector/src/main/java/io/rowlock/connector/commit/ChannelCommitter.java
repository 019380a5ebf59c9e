package io.rowlock.connector.commit;

import io.rowlock.client.Consumer;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.NotAssignedException;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.RebalanceListener;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.CommitHandler;
import io.rowlock.connector.support.Timers;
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
public final class ChannelCommitter implements RebalanceListener {

    private static final System.Logger LOG = System.getLogger(ChannelCommitter.class.getName());

    /** How many records a warning names. */
    private static final int LOGGED_RECORDS_MAX = 10;

    /** Where nothing is committed many applications acknowledge nothing. */
    private static final int IGNORED_MAX = 10_000;

    private final CommitStrategy strategy;
    private final @Nullable CommitHandler handler;
    private final boolean resumes;
    private final Executor loop;
    private final Clock clock;
    private volatile Duration revokeTimeout;
    /** Replaced as a whole, for readers elsewhere. */
    private volatile Map<TopicPartition, PartitionAckTracker> partitions = Map.of();

    private @Nullable Consumer consumer;
    private CompletionStage<@Nullable Void> lastCommit = CompletableFuture.completedStage(null);
    private boolean isPeriodicCommitRunning;

    /**
     * @param handler for {@link CommitStrategy#CUSTOM}, which hears of partitions elsewhere; null for the others
     * @param resumes whether reading begins where the group has committed
     * @param patience how long a revocation waits for what is in process
     */
    public ChannelCommitter(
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
        this.revokeTimeout = patience;
    }

    /** Any thread. */
    public Map<TopicPartition, PartitionAckTracker> partitions() {
        return partitions;
    }

    /** Has revocations from now on wait for nothing. Any thread. */
    public void disableRevokeWait() {
        revokeTimeout = Duration.ZERO;
    }

    /** Notes that the application gets a record. Any thread, for one record after the other. */
    public DeliveredRecord deliver(PartitionAckTracker partition, long offset) {
        DeliveredRecord delivery = partition.deliver(offset, clock.monotonicNanos());
        if (strategy == CommitStrategy.DELIVERED) {
            delivery.markDone();
        }
        return delivery;
    }

    /** The application gets a record that had to wait for others. Any thread. */
    public void begin(DeliveredRecord delivery) {
        delivery.begin(clock.monotonicNanos());
    }

    /** The application is done with a record. Any thread. Completes when the strategy says that this counts; fails if the application's own does. */
    public CompletionStage<@Nullable Void> done(DeliveredRecord delivery, IncomingRecord record) {
        return done(delivery, (custom, by) -> custom.done(by, record));
    }

    /** As {@link #done}, for a record that the failure strategy has dealt with. */
    public CompletionStage<@Nullable Void> failed(DeliveredRecord delivery, IncomingRecord record) {
        return done(delivery, (custom, by) -> custom.failed(by, record));
    }

    private CompletionStage<@Nullable Void> done(
            DeliveredRecord delivery, BiFunction<CommitHandler, Consumer, Uni<Void>> question) {
        if (handler != null) {
            return callHandler(question)
                    .onFailure(NotAssignedException.class)
                    .recoverWithUni(failure -> {
                        // No fault of anybody's: it was in process for longer than its partition could wait.
                        LOG.log(System.Logger.Level.WARNING, "Not committed, and to be read again: {0}", delivery);
                        return Uni.createFrom().voidItem();
                    })
                    .onTermination()
                    .invoke(delivery::markDone)
                    .subscribeAsCompletionStage();
        }
        delivery.markDone();
        return strategy == CommitStrategy.LATEST
                ? CompletableFuture.supplyAsync(() -> commit(() -> unlessRevoked(delivery.partition())), loop)
                        .thenCompose(commit -> commit)
                : CompletableFuture.completedStage(null);
    }

    /** What the application's handler makes of something, where it is to hear of it; nothing if there is none, or no partition was there yet. */
    private Uni<Void> callHandler(BiFunction<CommitHandler, Consumer, Uni<Void>> question) {
        return Uni.createFrom()
                .deferred(() -> handler == null || consumer == null
                        ? Uni.createFrom().voidItem()
                        : question.apply(handler, consumer))
                .runSubscriptionOn(loop);
    }

    /** What a record's message gets from the application's handler. Any thread, for one record after the other. */
    public List<Object> metadata(IncomingRecord record) {
        return handler == null ? List.of() : handler.metadata(record);
    }

    /** Nothing if the partition went: its revocation commits what it waited for, and whoever comes later must not set the group back. */
    private static List<PartitionAckTracker> unlessRevoked(PartitionAckTracker partition) {
        return partition.isRevoked() ? List.of() : List.of(partition);
    }

    /** Commits what is due now and then, unless the last time is not over yet. */
    public void commitDue() {
        if (!isPeriodicCommitRunning) {
            isPeriodicCommitRunning = true;
            commit(() -> partitions.values())
                    .thenCompose(done -> partitions.isEmpty()
                            ? CompletableFuture.completedStage(null)
                            : callHandler(CommitHandler::commitDue).subscribeAsCompletionStage())
                    .whenComplete((done, failure) -> {
                        isPeriodicCommitRunning = false;
                        if (failure != null) {
                            LOG.log(System.Logger.Level.WARNING, "Not committed", failure);
                        }
                    });
        }
    }

    /** Never fails: what is not committed now is due the next time, or read again by the next owner. */
    private CompletionStage<@Nullable Void> commit(Supplier<Collection<PartitionAckTracker>> of) {
        lastCommit = lastCommit.thenCompose(before -> commitNow(of.get()));
        return lastCommit;
    }

    private CompletionStage<@Nullable Void> commitNow(Collection<PartitionAckTracker> of) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (PartitionAckTracker each : of) {
            OffsetAndMetadata due = offsetToCommit(each);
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
    private @Nullable OffsetAndMetadata offsetToCommit(PartitionAckTracker partition) {
        return switch (strategy) {
            case THROTTLED, DELIVERED -> partition.nextThrottledCommit();
            case LATEST -> partition.nextLatestCommit();
            case IGNORE, CUSTOM -> null;
        };
    }

    /** How long it takes until something with that timestamp is so old; zero if it is. Any thread. */
    public Duration remainingDelay(long timestampMillis, Duration age) {
        return Duration.ofMillis(Math.max(0, timestampMillis + age.toMillis() - clock.wallMillis()));
    }

    /** The record that has been in process for the longest time, if it is longer than {@code limit}; null if there is none. */
    public @Nullable DeliveredRecord oldestInProcess(Duration limit) {
        DeliveredRecord slowest = null;
        for (PartitionAckTracker each : partitions.values()) {
            DeliveredRecord oldest = each.oldest();
            if (oldest != null && (slowest == null || oldest.startNanos() - slowest.startNanos() < 0)) {
                slowest = oldest;
            }
        }
        return slowest == null || clock.monotonicNanos() - slowest.startNanos() < limit.toNanos() ? null : slowest;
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
                        .invoke(this::logOffsetFetchFailure)
                        .onFailure()
                        .recoverWithNull()
                        .replaceWithVoid()
                : Uni.createFrom().voidItem();
    }

    private void resume(Map<TopicPartition, OffsetAndMetadata> committed) {
        committed.forEach((id, last) -> {
            PartitionAckTracker partition = partitions.get(id);
            if (partition != null) {
                partition.resume(AckedOffsetRanges.decode(last));
            }
        });
    }

    private void logOffsetFetchFailure(Throwable failure) {
        LOG.log(System.Logger.Level.WARNING, "Records that were done may come again, because {0}", failure);
    }

    private void add(Set<TopicPartition> added) {
        int openMax = strategy == CommitStrategy.IGNORE ? IGNORED_MAX : Integer.MAX_VALUE;
        Map<TopicPartition, PartitionAckTracker> all = new HashMap<>(partitions);
        for (TopicPartition each : added) {
            all.put(each, new PartitionAckTracker(each, openMax, loop));
        }
        partitions = Map.copyOf(all);
    }

    /** Drops what is queued, waits for what is in process, and commits. */
    @Override
    public Uni<Void> revoked(Consumer by, Set<TopicPartition> removed) {
        List<PartitionAckTracker> given = remove(removed);
        Uni<Void> idle = Uni.createFrom()
                .completionStage(() -> CompletableFuture.allOf(given.stream()
                        .map(each -> each.idle().toCompletableFuture())
                        .toArray(CompletableFuture[]::new)));
        Uni<Void> waiting = revokeTimeout.isZero()
                ? Uni.createFrom().voidItem()
                : idle.ifNoItem()
                        .after(revokeTimeout)
                        .on(Timers.SCHEDULER)
                        .fail()
                        .emitOn(loop)
                        .onFailure()
                        .recoverWithUni(() -> {
                            LOG.log(
                                    System.Logger.Level.WARNING,
                                    "Still in process after {0} ms, and to be read again by the next owner: {1}",
                                    revokeTimeout.toMillis(),
                                    given.stream()
                                            .flatMap(PartitionAckTracker::inProcess)
                                            .limit(LOGGED_RECORDS_MAX)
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

    private List<PartitionAckTracker> remove(Set<TopicPartition> removed) {
        Map<TopicPartition, PartitionAckTracker> all = new HashMap<>(partitions);
        List<PartitionAckTracker> given = new ArrayList<>();
        for (TopicPartition each : removed) {
            PartitionAckTracker progress = all.remove(each);
            if (progress != null) {
                progress.revoke();
                given.add(progress);
            }
        }
        partitions = Map.copyOf(all);
        return given;
    }
}
