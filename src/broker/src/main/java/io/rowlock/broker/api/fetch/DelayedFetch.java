package io.rowlock.broker.api.fetch;

import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.ports.Scheduler.Timer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A fetch under way: looks at what its client is interested in, again whenever something changes, until there is enough to
 * send or the time is up. Confined to the connection's event loop; only planning that may block moves to a reader thread,
 * and nothing else happens to the fetch meanwhile.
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

    /** @param completion gets the plan to send, once, on the event loop */
    DelayedFetch(
            RequestContext context,
            ConnectionFetches fetches,
            FetchPartitionSet interest,
            FetchLimits limits,
            ReplicaManager partitions,
            Executor readers,
            Consumer<FetchPlan> completion) {
        this.context = context;
        this.fetches = fetches;
        this.partitionSet = interest;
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

    /** Waits for nothing any more: something newer was asked. */
    void forceComplete() {
        expire();
    }

    /** Any thread: something changed. */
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
        List<CachedPartition> targets = partitionSet.pending();
        targets.forEach(target -> target.resolve(partitions));
        if (FetchPlan.needsDisk(targets, limits)) {
            planning = true;
            readers.execute(() -> planOnReader(targets));
        } else {
            decide(FetchPlan.of(targets, limits));
        }
    }

    private void planOnReader(List<CachedPartition> targets) {
        FetchPlan plan = FetchPlan.of(targets, limits).prefetched(limits);
        context.execute(() -> {
            planning = false;
            decide(plan);
        });
    }

    private void decide(FetchPlan plan) {
        if (done) {
            plan.release();
        } else if (expired || plan.satisfies(limits) || hasAwaitedProgress(plan)) {
            finish(plan);
        } else {
            plan.results().stream().filter(this::canWait).forEach(answer -> partitionSet.markIdle(answer.target()));
            plan.release();
            context.markDelayed();
            partitionSet.awaitChange(this::wake);
        }
    }

    /** Whether a replica that serves consumers does not know yet how much it may show them. */
    private boolean hasAwaitedProgress(FetchPlan plan) {
        return partitionSet.fetcherKind() == FetcherKind.SERVING_REPLICAS
                && plan.results().stream().anyMatch(DelayedFetch::hasUnsentOffsets);
    }

    private static boolean hasUnsentOffsets(PartitionFetchResult answer) {
        return !answer.target().wasSent(answer.highWatermark(), answer.logStartOffset());
    }

    /** A replica hears with the answer how far the others are, though nobody wakes for that alone. */
    private boolean canWait(PartitionFetchResult answer) {
        return answer.isIdle() && !(limits.forReplica() && hasUnsentOffsets(answer));
    }

    private void finish(FetchPlan plan) {
        end();
        fetches.unregister(this);
        completion.accept(plan);
    }

    /** The connection is gone. */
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
