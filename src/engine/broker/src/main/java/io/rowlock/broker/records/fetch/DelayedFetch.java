package io.rowlock.broker.records.fetch;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.fetch.ReplayPacer;
import io.rowlock.ports.Scheduler.Timer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A fetch that waits for data. It checks its partitions on each change, until it has enough data or times out. Confined
 * to the connection's event loop. Only planning that may block runs on a reader thread, and the fetch does nothing else
 * meanwhile.
 */
final class DelayedFetch {

    private final RequestContext context;
    private final ConnectionFetches fetches;
    private final FetchPartitionSet partitionSet;
    private final FetchLimits limits;
    private final ReplicaManager partitions;
    private final Executor readers;
    private final Consumer<FetchPlan> completion;
    private final AtomicBoolean checkQueued = new AtomicBoolean();
    private @Nullable Timer timer;
    private boolean expired;
    private boolean planning;
    private boolean done;

    /** @param completion receives the plan to send, once, on the event loop */
    DelayedFetch(
            RequestContext context,
            ConnectionFetches fetches,
            FetchPartitionSet partitionSet,
            FetchLimits limits,
            ReplicaManager partitions,
            Executor readers,
            Consumer<FetchPlan> completion) {
        this.context = context;
        this.fetches = fetches;
        this.partitionSet = partitionSet;
        this.limits = limits;
        this.partitions = partitions;
        this.readers = readers;
        this.completion = completion;
    }

    void start(Duration maxWait) {
        expired = maxWait.isZero() || maxWait.isNegative();
        tryComplete();
        if (!done) {
            fetches.register(this);
            timer = context.scheduler().schedule(maxWait, this::expire);
        }
    }

    private void expire() {
        expired = true;
        tryComplete();
    }

    /** Stops waiting, because a newer request has arrived. */
    void forceComplete() {
        expire();
    }

    /** Schedules a check after a change. Any thread. */
    private void wake() {
        if (checkQueued.compareAndSet(false, true)) {
            context.execute(this::tryComplete);
        }
    }

    private void tryComplete() {
        checkQueued.set(false);
        if (done || planning) {
            return;
        }
        context.markResumed();
        partitionSet.awaitChange(null);
        Access access = context.access();
        partitionSet.authorizeWith(access);
        List<CachedPartition> targets = partitionSet.pending();
        targets.forEach(target -> target.resolve(partitions, access));
        if (FetchPlan.needsDisk(targets, limits)) {
            planning = true;
            planWhenPaced(targets);
        } else {
            decide(FetchPlan.of(targets, limits));
        }
    }

    private void planWhenPaced(List<CachedPartition> targets) {
        ReplayPacer.Reader pace = fetches.pace();
        if (pace == null) {
            readers.execute(() -> planOnReader(targets, false));
            return;
        }
        Runnable start = () -> readers.execute(() -> pace.read(isLimited -> planOnReader(targets, isLimited)));
        Duration pause = pace.pause();
        if (pause.isZero()) {
            start.run();
        } else {
            context.scheduler().schedule(pause, () -> {
                if (!done) {
                    start.run();
                }
            });
        }
    }

    /** Returns the bytes that it has loaded. */
    private long planOnReader(List<CachedPartition> targets, boolean isLimited) {
        FetchPlan plan = FetchPlan.of(targets, limits).prefetched(limits);
        long loaded = plan.coldBytes() + (isLimited ? 0 : plan.readAhead(limits));
        context.execute(() -> {
            planning = false;
            decide(plan);
        });
        return loaded;
    }

    private void decide(FetchPlan plan) {
        if (done) {
            plan.release();
        } else if (expired || plan.satisfies(limits) || hasAwaitedProgress(plan)) {
            finish(plan);
        } else {
            plan.results().stream().filter(this::canWait).forEach(result -> partitionSet.markIdle(result.target()));
            plan.release();
            context.markDelayed();
            partitionSet.awaitChange(this::wake);
        }
    }

    /** Whether a follower that serves consumers lacks the current high watermark or log start offset. */
    private boolean hasAwaitedProgress(FetchPlan plan) {
        return partitionSet.fetcherKind() == FetcherKind.SERVING_REPLICAS
                && plan.results().stream().anyMatch(DelayedFetch::hasUnsentOffsets);
    }

    private static boolean hasUnsentOffsets(PartitionFetchResult result) {
        return !result.target().wasSent(result);
    }

    /** A new high watermark does not wake a follower, but must be in its next response. */
    private boolean canWait(PartitionFetchResult result) {
        return result.isIdle() && !(limits.forReplica() && hasUnsentOffsets(result));
    }

    private void finish(FetchPlan plan) {
        end();
        fetches.unregister(this);
        completion.accept(plan);
    }

    /** Called when the connection has closed. */
    void cancel() {
        end();
        partitionSet.clear();
    }

    private void end() {
        done = true;
        partitionSet.awaitChange(null);
        if (timer != null) {
            timer.cancel();
        }
    }
}
