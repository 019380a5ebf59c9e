package io.rowlock.broker.transaction;

import io.rowlock.broker.config.broker.TransactionSettings;
import io.rowlock.broker.coordinator.queue.OperationQueue;
import io.rowlock.broker.coordinator.slot.CoordinatorShard;
import io.rowlock.broker.coordinator.slot.SlotManager;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.transaction.peer.MarkerSender;
import io.rowlock.broker.transaction.repair.RestoreGuard;
import io.rowlock.ports.Clock;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The transactional ids of a subset of the slots. It has its own queue, so groups and transactions never wait for each
 * other's statements. Confined to the owner, except for {@link #metrics}.
 */
final class TransactionShard extends CoordinatorShard<TransactionSnapshot> {

    /** The parts that all shards of a node share. */
    record Shared(
            TransactionSettings settings,
            CoordinatorStore store,
            Supplier<CompletionStage<Long>> producerIds,
            MarkerSender markers,
            TransactionQuota quota,
            RestoreGuard guard,
            RandomSource random,
            Clock clock,
            Scheduler scheduler) {}

    private final Shared shared;
    private final OperationQueue queue;
    private final TransactionTable table;
    private Scheduler.@Nullable Timer expiryTimer;
    private boolean stopped;

    TransactionShard(Shared shared, OwnerExecutor owner, SlotManager manager, int index, int count) {
        super(owner, manager, index, count);
        this.shared = shared;
        this.queue = new OperationQueue(
                shared.store(), owner, shared.clock(), shared.scheduler(), this, OperationQueue.Limits.DEFAULT);
        this.table = new TransactionTable(this, shared);
    }

    /** Any thread. */
    TransactionMetrics metrics() {
        return table.metrics();
    }

    TransactionTable table() {
        owner.assertOwned();
        return table;
    }

    /** Returns the error for a request to this id, or NONE if the id is served. */
    ErrorCode checkAvailable(String transactionalId) {
        owner.assertOwned();
        return stopped
                ? ErrorCode.NOT_COORDINATOR
                : slots.state(slotOf(transactionalId)).error();
    }

    /** Returns the error for a listing, or NONE if it would be complete. */
    ErrorCode checkListable() {
        owner.assertOwned();
        if (stopped) {
            return ErrorCode.COORDINATOR_NOT_AVAILABLE;
        }
        return slots.isLoading() ? ErrorCode.COORDINATOR_LOAD_IN_PROGRESS : ErrorCode.NONE;
    }

    @Override
    protected OperationQueue queue() {
        return queue;
    }

    @Override
    protected CompletionStage<List<TransactionSnapshot>> read(Set<Integer> toLoad) {
        RestoreGuard guard = shared.guard();
        // Even without rows, the image must have the timeline of these slots before the first write.
        return shared.store()
                .transactions()
                .load(toLoad)
                .thenCompose(rows -> (rows.isEmpty() ? guard.catchUp().get() : guard.confirm())
                        .thenApply(checked -> rows.stream()
                                .filter(row -> !guard.isRetired(row.producer().producerId()))
                                .toList()));
    }

    @Override
    protected String keyOf(TransactionSnapshot state) {
        return state.transactionalId();
    }

    @Override
    protected void restore(TransactionSnapshot state) {
        if (!stopped) {
            table.restore(state);
        }
    }

    @Override
    protected void unload(Set<Integer> lost) {
        table.unload(lost, ErrorCode.NOT_COORDINATOR);
    }

    /** Starts the periodic expiry of ids. */
    void start() {
        expiryTimer = shared.scheduler()
                .schedule(
                        shared.settings().expiryInterval(),
                        () -> owner.execute(() -> {
                            if (!stopped) {
                                table.expireIds();
                                start();
                            }
                        }));
    }

    /** Fails all waiting requests. The next holder of the slots finishes the decided transactions. */
    void stop() {
        stopped = true;
        if (expiryTimer != null) {
            expiryTimer.cancel();
        }
        unload(slots.all());
        queue.failAll(ErrorCode.NOT_COORDINATOR);
    }
}
