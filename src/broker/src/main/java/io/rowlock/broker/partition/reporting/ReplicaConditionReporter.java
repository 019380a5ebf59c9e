package io.rowlock.broker.partition.reporting;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.OutageLogger;
import io.rowlock.broker.cluster.store.ReplicaCondition;
import io.rowlock.broker.partition.ReplicaConditionListener;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Tells the store which replicas on this node cannot be served, or can be again, with one report under way: what comes meanwhile
 * goes with the next. What got no answer is said again. Thread-safe, never blocks.
 */
public final class ReplicaConditionReporter implements ReplicaConditionListener {

    private static final System.Logger LOG = System.getLogger(ReplicaConditionReporter.class.getName());

    private static final int REPORTED_MAX = 5_000;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    private final int nodeId;
    private final LongSupplier brokerEpoch;
    private final LeadershipStore store;
    private final Scheduler scheduler;
    private final OutageLogger outage;
    private final Map<PartitionId, ReplicaCondition> waiting = new LinkedHashMap<>();
    private boolean busy;
    private Duration pause = FIRST_PAUSE;

    /** @param brokerEpoch of the node's present registration */
    public ReplicaConditionReporter(
            int nodeId, LongSupplier brokerEpoch, LeadershipStore store, Clock clock, Scheduler scheduler) {
        this.nodeId = nodeId;
        this.brokerEpoch = brokerEpoch;
        this.store = store;
        this.scheduler = scheduler;
        this.outage = new OutageLogger(clock, LOG, "Telling the cluster which replicas are offline");
    }

    @Override
    public void report(PartitionId partition, ReplicaCondition condition) {
        synchronized (this) {
            waiting.put(partition, condition);
            if (busy) {
                return;
            }
            busy = true;
        }
        tell();
    }

    private void tell() {
        Map<PartitionId, ReplicaCondition> told = take();
        if (!told.isEmpty()) {
            ask(told).whenComplete((heard, failure) -> {
                if (failure != null) {
                    outage.failed(failure);
                    tellLater(told);
                } else {
                    outage.succeeded();
                    answered(told, heard);
                }
            });
        }
    }

    private synchronized Map<PartitionId, ReplicaCondition> take() {
        Map<PartitionId, ReplicaCondition> taken = new LinkedHashMap<>();
        waiting.entrySet().stream()
                .limit(REPORTED_MAX)
                .forEach(report -> taken.put(report.getKey(), report.getValue()));
        waiting.keySet().removeAll(taken.keySet());
        busy = !taken.isEmpty();
        return taken;
    }

    /** However it fails, there is an answer: nothing waits for it for ever. */
    private CompletionStage<Boolean> ask(Map<PartitionId, ReplicaCondition> told) {
        try {
            return store.reportReplicas(nodeId, brokerEpoch.getAsLong(), told);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void answered(Map<PartitionId, ReplicaCondition> told, boolean heard) {
        if (heard) {
            synchronized (this) {
                pause = FIRST_PAUSE;
            }
            tell();
        } else {
            // Others deposed this node, which registers anew.
            tellLater(told);
        }
    }

    private void tellLater(Map<PartitionId, ReplicaCondition> told) {
        Duration now;
        synchronized (this) {
            told.forEach(waiting::putIfAbsent);
            now = pause;
            Duration twice = pause.multipliedBy(2);
            pause = twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE;
        }
        scheduler.schedule(now, this::tell);
    }
}
