package io.rowlock.broker.partition.isr;

import io.rowlock.broker.cluster.store.IsrChange;
import io.rowlock.broker.cluster.store.IsrChangeResult;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.Batcher;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the ISR changes of this node's leaders to the metadata store, in batches.
 *
 * <p>A change is retried until the store responds, because only a response or newer metadata reveals whether it was committed.
 * Thread-safe, never blocks.
 */
public final class AlterPartitionManager implements IsrChangeSender {

    private static final System.Logger LOG = System.getLogger(AlterPartitionManager.class.getName());

    private static final int CHANGES_MAX = 5_000;

    /** Every node reads every change, so the pause between 2 calls grows by this step for every 16 nodes. */
    static final Duration PAUSE_STEP = Duration.ofMillis(200);

    private static final int NODES_PER_STEP = 16;

    private record Request(IsrChange change, Callback callback, boolean responseLost) {

        Request afterLostResponse() {
            return new Request(change, callback, true);
        }
    }

    private final int nodeId;
    private final LongSupplier brokerEpoch;
    private final IntSupplier clusterSize;
    private final LeadershipStore store;
    private final Scheduler scheduler;
    private final OutageLogger outage;
    private final Batcher<Request> batcher =
            new Batcher<>(CHANGES_MAX, request -> request.change().partition(), Runnable::run, this::send);

    /** @param brokerEpoch supplies the node's current broker epoch */
    public AlterPartitionManager(
            int nodeId,
            LongSupplier brokerEpoch,
            IntSupplier clusterSize,
            LeadershipStore store,
            Clock clock,
            Scheduler scheduler) {
        this.outage = new OutageLogger(clock, LOG, "Changing the ISR of partitions");
        this.clusterSize = clusterSize;
        this.nodeId = nodeId;
        this.brokerEpoch = brokerEpoch;
        this.store = store;
        this.scheduler = scheduler;
    }

    @Override
    public void submit(IsrChange change, Callback callback) {
        batcher.add(new Request(change, callback, false));
    }

    private void send(List<Request> batch) {
        List<IsrChange> changes = batch.stream().map(Request::change).toList();
        Stages.call(() -> store.alterIsr(nodeId, brokerEpoch.getAsLong(), changes))
                .whenComplete((results, failure) -> {
                    if (failure == null && results != null) {
                        onResponse(batch, results);
                    } else {
                        onFailure(batch, failure);
                    }
                });
    }

    private void onResponse(List<Request> batch, List<IsrChangeResult> results) {
        outage.succeeded();
        batcher.resetBackoff();
        List<Request> stale = new ArrayList<>();
        for (int i = 0; i < batch.size(); i++) {
            Request request = batch.get(i);
            IsrChangeResult result = results.get(i);
            if (isStaleBrokerEpoch(request.change(), result)) {
                stale.add(request);
            } else {
                request.callback().onResult(result, request.responseLost());
            }
        }
        int steps = clusterSize.getAsInt() / NODES_PER_STEP;
        if (!stale.isEmpty()) {
            batcher.retry(stale, scheduler);
        } else if (steps == 0) {
            batcher.next();
        } else {
            scheduler.schedule(PAUSE_STEP.multipliedBy(steps), batcher::next);
        }
    }

    /** Whether this node is still the leader, and the change was rejected only for its outdated broker epoch. */
    private boolean isStaleBrokerEpoch(IsrChange change, IsrChangeResult result) {
        return result instanceof IsrChangeResult.Rejected rejected
                && rejected.reason() == IsrChangeResult.Reason.NOT_LEADER
                && rejected.partition() != null
                && rejected.partition().leader() == nodeId
                && rejected.partition().leaderEpoch() == change.leaderEpoch();
    }

    private void onFailure(List<Request> batch, @Nullable Throwable failure) {
        outage.failed(failure == null ? new IllegalStateException("no response") : failure);
        batcher.retry(batch.stream().map(Request::afterLostResponse).toList(), scheduler);
    }
}
