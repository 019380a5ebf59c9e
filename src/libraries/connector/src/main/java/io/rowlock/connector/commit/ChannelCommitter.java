package io.rowlock.connector.commit;

import io.rowlock.client.Consumer;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.NotAssignedException;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.RebalanceListener;
import io.rowlock.client.StartOffset;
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
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the partitions of one consumer and commits the offsets that the application has acknowledged. Confined to the
 * client's event loop, except where a method says otherwise.
 *
 * <p>Commits run one at a time. Each computes its offsets only when its turn comes, so queued commits collapse into one
 * request and an older offset never follows a newer one.
 */
public final class ChannelCommitter implements RebalanceListener {

    private static final System.Logger LOG = System.getLogger(ChannelCommitter.class.getName());

    /** The maximum number of records that a warning lists. */
    private static final int LOGGED_RECORDS_MAX = 10;

    /**
     * The maximum number of unacknowledged records tracked with {@code ignore}, where many applications never
     * acknowledge.
     */
    private static final int IGNORED_MAX = 10_000;

    private final CommitStrategy strategy;
    private final @Nullable CommitHandler handler;
    private final boolean resumes;
    private final Executor loop;
    private final Clock clock;
    private volatile Duration revokeTimeout;
    /** Copy-on-write, because other threads read it. */
    private volatile Map<TopicPartition, PartitionAckTracker> partitions = Map.of();

    private volatile @Nullable LongSupplier horizon;
    private @Nullable Consumer consumer;
    private CompletionStage<@Nullable Void> lastCommit = CompletableFuture.completedStage(null);
    private boolean isPeriodicCommitRunning;

    /**
     * @param handler the handler for {@link CommitStrategy#CUSTOM}, otherwise null. The caller registers it as a
     *     rebalance listener
     * @param resumes whether consumption starts at the group's committed offsets
     * @param revokeTimeout how long a revocation waits for records in process
     */
    public ChannelCommitter(
            CommitStrategy strategy,
            @Nullable CommitHandler handler,
            boolean resumes,
            Executor loop,
            Clock clock,
            Duration revokeTimeout) {
        this.strategy = strategy;
        this.handler = handler;
        this.resumes = resumes;
        this.loop = loop;
        this.clock = clock;
        this.revokeTimeout = revokeTimeout;
    }

    /** Any thread. */
    public Map<TopicPartition, PartitionAckTracker> partitions() {
        return partitions;
    }

    /** Makes later revocations proceed without waiting for records in process. Any thread. */
    public void disableRevokeWait() {
        revokeTimeout = Duration.ZERO;
    }

    /**
     * Makes a throttled channel commit only the acks from before a time. Any thread.
     *
     * @param horizonNanos returns that time on the monotonic clock. Null commits all acks again
     */
    public void trail(@Nullable LongSupplier horizonNanos) {
        horizon = horizonNanos;
    }

    /** Starts tracking a record for the application. Any thread, one record at a time. */
    public DeliveredRecord deliver(PartitionAckTracker partition, long offset) {
        DeliveredRecord delivery = partition.deliver(offset, clock.monotonicNanos());
        if (strategy == CommitStrategy.DELIVERED) {
            delivery.markDone();
        }
        return delivery;
    }

    /** Marks a queued record as in process. Any thread. */
    public void begin(DeliveredRecord delivery) {
        delivery.begin(clock.monotonicNanos());
    }

    /**
     * Handles an acknowledgment. Completes when the strategy has processed it, and fails if a custom handler fails. Any
     * thread.
     */
    public CompletionStage<@Nullable Void> done(DeliveredRecord delivery, IncomingRecord record) {
        return done(delivery, (custom, owner) -> custom.done(owner, record));
    }

    /** Like {@link #done}, for a record that the failure strategy has handled. */
    public CompletionStage<@Nullable Void> failed(DeliveredRecord delivery, IncomingRecord record) {
        return done(delivery, (custom, owner) -> custom.failed(owner, record));
    }

    private CompletionStage<@Nullable Void> done(
            DeliveredRecord delivery, BiFunction<CommitHandler, Consumer, Uni<Void>> call) {
        if (handler != null) {
            return callHandler(call)
                    .onFailure(NotAssignedException.class)
                    .recoverWithUni(failure -> {
                        // The partition was revoked before the record finished. That is not a channel failure.
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "Did not commit {0}, because its partition was revoked. The next owner reads it again",
                                delivery);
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

    /** Calls the custom handler on the event loop. Does nothing without a handler, or before the first assignment. */
    private Uni<Void> callHandler(BiFunction<CommitHandler, Consumer, Uni<Void>> call) {
        return Uni.createFrom()
                .deferred(() -> handler == null || consumer == null
                        ? Uni.createFrom().voidItem()
                        : call.apply(handler, consumer))
                .runSubscriptionOn(loop);
    }

    /** Returns the custom handler's metadata for a record. Any thread, one record at a time. */
    public List<Object> metadata(IncomingRecord record) {
        return handler == null ? List.of() : handler.metadata(record);
    }

    /**
     * Excludes a revoked partition. The revocation makes the last commit, and a late ack must not move the offset back.
     */
    private static List<PartitionAckTracker> unlessRevoked(PartitionAckTracker partition) {
        return partition.isRevoked() ? List.of() : List.of(partition);
    }

    /** Runs the periodic commit, unless the previous one is still running. */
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
                            LOG.log(System.Logger.Level.WARNING, "The periodic commit failed", failure);
                        }
                    });
        }
    }

    /**
     * Never fails. After a failed commit, the next commit includes the offsets, or the next owner reads the records
     * again.
     */
    private CompletionStage<@Nullable Void> commit(Supplier<Collection<PartitionAckTracker>> trackers) {
        lastCommit = lastCommit.thenCompose(before -> commitNow(trackers.get()));
        return lastCommit;
    }

    private CompletionStage<@Nullable Void> commitNow(Collection<PartitionAckTracker> trackers) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (PartitionAckTracker each : trackers) {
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
                trackers.forEach(each -> {
                    OffsetAndMetadata what = offsets.get(each.id());
                    if (what != null) {
                        each.committed(what);
                    }
                });
            } else {
                LOG.log(System.Logger.Level.WARNING, "Failed to commit the offsets {0}: {1}", offsets, failure);
            }
            return null;
        });
    }

    /** Returns null if there is nothing new to commit. */
    private @Nullable OffsetAndMetadata offsetToCommit(PartitionAckTracker partition) {
        LongSupplier limit = horizon;
        return switch (strategy) {
            case THROTTLED, DELIVERED ->
                limit == null
                        ? partition.nextThrottledCommit()
                        : partition.nextTrailingCommit(clock.monotonicNanos(), limit.getAsLong());
            case LATEST -> partition.nextLatestCommit();
            case IGNORE, CUSTOM -> null;
        };
    }

    /** Returns the time until a record with this timestamp reaches {@code age}, or zero if it has. Any thread. */
    public Duration remainingDelay(long timestampMillis, Duration age) {
        return Duration.ofMillis(Math.max(0, timestampMillis + age.toMillis() - clock.wallMillis()));
    }

    /** Returns the oldest record in process if it is at least {@code limit} old, otherwise null. */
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
    public Uni<Void> assigned(Consumer owner, Set<TopicPartition> added) {
        consumer = owner;
        // Register the partitions first: if fetching the offsets takes too long, their records arrive anyway.
        add(added);
        return resumes && strategy == CommitStrategy.THROTTLED
                ? owner.committed(added)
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
        LOG.log(
                System.Logger.Level.WARNING,
                "Failed to fetch the committed offsets, so acknowledged records may be delivered again: {0}",
                failure);
    }

    private void add(Set<TopicPartition> added) {
        int openMax = strategy == CommitStrategy.IGNORE ? IGNORED_MAX : Integer.MAX_VALUE;
        Map<TopicPartition, PartitionAckTracker> all = new HashMap<>(partitions);
        for (TopicPartition each : added) {
            all.put(each, new PartitionAckTracker(each, openMax, loop));
        }
        partitions = Map.copyOf(all);
    }

    /** Drops the queued records of assigned partitions, which the caller has paused and will seek. */
    public void restart(Set<TopicPartition> assigned) {
        remove(assigned);
        add(assigned);
    }

    /**
     * Returns where a revoked partition continues after a failure. The group's offset says nothing about that if the application seeks, or
     * if the strategy commits past gaps or not at all.
     */
    StartOffset restartOffset(PartitionAckTracker revoked, long failedOffset) {
        return resumes && strategy == CommitStrategy.THROTTLED
                ? StartOffset.committedOr(failedOffset)
                : StartOffset.at(revoked.firstUnacked(failedOffset));
    }

    /** Drops queued records, waits for those in process, and commits. */
    @Override
    public Uni<Void> revoked(Consumer owner, Set<TopicPartition> removed) {
        List<PartitionAckTracker> revoked = remove(removed);
        Uni<Void> idle = Uni.createFrom()
                .completionStage(() -> CompletableFuture.allOf(revoked.stream()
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
                                    "Records are still in process after revoke-timeout ({0} ms). The next owner reads them again: {1}",
                                    revokeTimeout.toMillis(),
                                    revoked.stream()
                                            .flatMap(PartitionAckTracker::inProcess)
                                            .limit(LOGGED_RECORDS_MAX)
                                            .toList());
                            return Uni.createFrom().voidItem();
                        });
        return waiting.emitOn(loop).chain(() -> Uni.createFrom().completionStage(() -> commit(() -> revoked)));
    }

    @Override
    public Uni<Void> lost(Consumer owner, Set<TopicPartition> removed) {
        remove(removed);
        return Uni.createFrom().voidItem();
    }

    private List<PartitionAckTracker> remove(Set<TopicPartition> removed) {
        Map<TopicPartition, PartitionAckTracker> all = new HashMap<>(partitions);
        List<PartitionAckTracker> revoked = new ArrayList<>();
        for (TopicPartition each : removed) {
            PartitionAckTracker progress = all.remove(each);
            if (progress != null) {
                progress.revoke();
                revoked.add(progress);
            }
        }
        partitions = Map.copyOf(all);
        return revoked;
    }
}
