package io.rowlock.broker.coordinator.queue;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.cluster.store.StatementTimedOutException;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.partition.storage.GroupCommitDelay;
import io.rowlock.ports.Clock;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends a shard's operations to the store, with one statement in flight. Operations that arrive meanwhile are batched
 * by class into the next statements. An operation overtakes only operations of other keys. Confined to the owner.
 *
 * <p>Consumers that commit after each record would split into two halves that take turns, each waiting for the other's
 * statement. After a batch of commits, the queue therefore waits for up to 2 ms, until as many have arrived again. Any
 * other operation ends that wait.
 */
public final class OperationQueue {

    private static final System.Logger LOG = System.getLogger(OperationQueue.class.getName());

    /** The retriable error that does not make a client look for another coordinator. */
    public static final ErrorCode TRY_AGAIN = ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;

    /**
     * The limits of the queue and of one statement, in offsets and estimated bytes. A single operation may exceed them.
     */
    public record Limits(int waitingMax, long waitingBytesMax, int statementMax, long statementBytesMax) {

        public static final Limits DEFAULT = new Limits(200_000, 64L << 20, 5_000, 16L << 20);
    }

    /**
     * After this many unknown outcomes, an operation moves behind those of other keys. The store is reachable, or
     * there would be no retry, so this operation may be the one that is too slow.
     */
    private static final int UNKNOWN_OUTCOMES_MAX = 3;

    /** More operations than this fill two statements well, so a delay would only leave the store idle. */
    private static final int DELAYED_MAX = 64;

    /** The queue's view of its shard. Called on the owner. */
    public interface Shard {

        /** The slot of a group or transactional id. */
        int slotOf(String key);

        /** The epoch under which a slot is held, or null. */
        @Nullable
        Long epoch(int slot);

        /** The store reported these slots as lost. Called before anything else is sent. */
        void onSlotsLost(Set<Integer> slots);

        /** A statement failed with an unknown outcome. The queue sends nothing more until {@link #resume}. */
        void onStoreFailure(Throwable failure);

        /** No operation is queued or in flight. */
        default void onIdle() {}
    }

    private final CoordinatorStore store;
    private final OwnerExecutor owner;
    private final Scheduler scheduler;
    private final LongSupplier nowNanos;
    private final Shard shard;
    private final SlowKeys slow = new SlowKeys();
    private final LastTimeout lastTimeout = new LastTimeout();

    private final OperationBacklog waiting;
    private List<StoreOperation> inFlight = List.of();
    private long sentAtNanos;
    /** Set while all queued operations belong to paused keys. */
    private Scheduler.@Nullable Timer retryTimer;

    private final GroupCommitDelay delay = new GroupCommitDelay();
    private boolean delayTimerSet;

    private boolean starting;
    private boolean paused;
    private @Nullable Runnable onPaused;
    /** The number of operations still to send one by one, to find the one that made a batch fail. */
    private int unbatchedRemaining;

    private long accepted;

    public OperationQueue(
            CoordinatorStore store, OwnerExecutor owner, Clock clock, Scheduler scheduler, Shard shard, Limits limits) {
        this.store = store;
        this.owner = owner;
        this.scheduler = scheduler;
        this.nowNanos = clock::monotonicNanos;
        this.shard = shard;
        this.waiting = new OperationBacklog(limits);
    }

    /** Returns the slot for the operations on a group or transactional id. */
    public int slotOf(String key) {
        return shard.slotOf(key);
    }

    // In

    /** Queues a client's operation. Returns false if the queue is full. */
    public boolean offer(StoreOperation operation) {
        owner.assertOwned();
        boolean room = waiting.hasRoomFor(operation);
        if (room) {
            add(operation);
        }
        return room;
    }

    /** Queues an operation regardless of the limits. The caller bounds these by the number of keys. */
    public void add(StoreOperation operation) {
        owner.assertOwned();
        accepted++;
        waiting.add(operation);
        startSoon();
    }

    /** How many operations were ever accepted. */
    public long accepted() {
        return accepted;
    }

    public boolean isIdle() {
        return waiting.isEmpty() && inFlight.isEmpty();
    }

    /** Any thread. */
    public void report(AlertSink alerts) {
        lastTimeout.report(alerts, nowNanos.getAsLong());
    }

    // Pauses

    /** Sends nothing more until {@link #resume}. Runs {@code then} once no statement is in flight. */
    public void pause(Runnable then) {
        owner.assertOwned();
        paused = true;
        onPaused = then;
        maybeNotifyPaused();
    }

    public void resume() {
        owner.assertOwned();
        paused = false;
        startSoon();
    }

    private void maybeNotifyPaused() {
        Runnable then = onPaused;
        if (then != null && inFlight.isEmpty()) {
            onPaused = null;
            then.run();
        }
    }

    // Out

    /** Sends after the tasks now queued on the owner have run, so that their operations share a batch. */
    private void startSoon() {
        if (!starting && canSend()) {
            starting = true;
            owner.afterQueued(this::start);
        }
    }

    private boolean canSend() {
        return !paused && inFlight.isEmpty() && !waiting.isEmpty();
    }

    private void start() {
        starting = false;
        sendNext();
    }

    private void sendNext() {
        if (!canSend()) {
            return;
        }
        long now = nowNanos.getAsLong();
        if (delay.shouldDelay(waiting.size(), now) && waiting.allMatch(StoreOperation::isRepeatedAtOnce)) {
            if (!delayTimerSet) {
                delayTimerSet = true;
                scheduler.schedule(
                        Duration.ofNanos(delay.deadlineNanos() - now),
                        () -> owner.execute(this::onDelayTimer, Runnable::run));
            }
            return;
        }
        Predicate<String> isPaused = key -> slow.isPaused(key, now);
        List<StoreOperation> batch =
                unbatchedRemaining > 0 ? waiting.takeOne(isPaused) : waiting.takeBatch(isPaused, slow::isUnbatchable);
        unbatchedRemaining = Math.max(0, unbatchedRemaining - 1);
        if (!batch.isEmpty()) {
            sentAtNanos = now;
            send(batch);
        } else if (retryTimer == null) {
            retryTimer = scheduler.schedule(slow.nextRetryDelay(now), () -> owner.execute(this::onRetryTimer));
        }
    }

    private void onDelayTimer() {
        delayTimerSet = false;
        startSoon();
    }

    private void onRetryTimer() {
        retryTimer = null;
        startSoon();
    }

    private void send(List<StoreOperation> batch) {
        inFlight = batch;
        Stages.call(() -> batch.get(0).send(store, held(batch), batch))
                .whenComplete((lost, failure) -> owner.execute(() -> onCompleted(batch, lost, failure), Runnable::run));
    }

    private Map<Integer, Long> held(List<StoreOperation> batch) {
        Map<Integer, Long> held = new HashMap<>();
        for (StoreOperation operation : batch) {
            Long epoch = shard.epoch(operation.slot());
            if (epoch != null) {
                held.put(operation.slot(), epoch);
            }
        }
        return held;
    }

    private void onCompleted(List<StoreOperation> batch, @Nullable Set<Integer> lost, @Nullable Throwable failure) {
        owner.assertOwned();
        inFlight = List.of();
        if (lost != null) {
            onSuccess(batch, lost);
        } else if (failure != null) {
            onFailure(batch, failure);
        }
        maybeNotifyPaused();
        if (isIdle()) {
            shard.onIdle();
        }
    }

    private void onSuccess(List<StoreOperation> batch, Set<Integer> lost) {
        if (!lost.isEmpty()) {
            shard.onSlotsLost(lost);
        }
        slow.onStoreSuccess();
        long now = nowNanos.getAsLong();
        int clients = batch.size() + waiting.size();
        if (batch.get(0).isRepeatedAtOnce() && clients > 1 && clients <= DELAYED_MAX && unbatchedRemaining == 0) {
            delay.onSynced(batch.size(), waiting.size(), now - sentAtNanos, now);
        }
        // Unless it is delayed, the store works on the next statement while the responses go out.
        sendNext();
        for (StoreOperation operation : batch) {
            waiting.release(operation);
            if (operation.locksRows()) {
                slow.onPersisted(operation.key());
                lastTimeout.onPersisted(operation.key());
            }
            Stages.runCallback(() -> {
                if (lost.contains(operation.slot())) {
                    operation.fail(ErrorCode.NOT_COORDINATOR);
                } else {
                    operation.complete(now);
                }
            });
        }
    }

    private void onFailure(List<StoreOperation> batch, Throwable failure) {
        Throwable cause = Stages.cause(failure);
        if (cause instanceof StatementTimedOutException && onStatementTimeout(batch, cause)) {
            startSoon();
            return;
        }
        paused = true;
        if (cause instanceof MetadataUnavailableException) {
            unbatchedRemaining = 0;
            failOrRetry(batch, cause);
        } else if (batch.size() > 1) {
            unbatchedRemaining = batch.size();
            requeue(batch);
        } else {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "The group store failed unexpectedly; the request fails with UNKNOWN_SERVER_ERROR",
                    cause);
            failOperation(batch.get(0), ErrorCode.UNKNOWN_SERVER_ERROR);
        }
        shard.onStoreFailure(cause);
    }

    /** Handles a statement that timed out and was rolled back. Returns false if the store is slow, not one key. */
    private boolean onStatementTimeout(List<StoreOperation> batch, Throwable cause) {
        if (batch.size() > 1) {
            unbatchedRemaining = batch.size();
            requeue(batch);
            return true;
        }
        StoreOperation only = batch.get(0);
        long now = nowNanos.getAsLong();
        lastTimeout.onTimeout(only.key(), OutageLogger.reason(cause), now);
        if (!slow.recordTimeout(only.key(), now - sentAtNanos, now)) {
            return false;
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "A statement for {0} timed out. Pausing it for up to 1 minute; others continue."
                        + " Check whether a PostgreSQL session locks its rows. Cause: {1}",
                only.subject(),
                cause.getMessage());
        if (only.mustSucceed()) {
            requeue(batch);
            waiting.moveToBack(only.key());
        } else {
            failOperation(only, TRY_AGAIN);
        }
        return true;
    }

    private void failOrRetry(List<StoreOperation> batch, Throwable cause) {
        List<StoreOperation> repeated =
                batch.stream().filter(StoreOperation::mustSucceed).toList();
        requeue(repeated);
        for (StoreOperation operation : repeated) {
            operation.recordUnknownOutcome();
            if (operation.unknownOutcomes() >= UNKNOWN_OUTCOMES_MAX) {
                deprioritize(operation, cause);
            }
        }
        for (StoreOperation operation : batch) {
            if (!operation.mustSucceed()) {
                failOperation(operation, TRY_AGAIN);
            }
        }
    }

    private void deprioritize(StoreOperation operation, Throwable cause) {
        waiting.moveToBack(operation.key());
        boolean first = operation.unknownOutcomes() == UNKNOWN_OUTCOMES_MAX;
        LOG.log(
                first ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG,
                "Failed to persist {0} {1} times in a row although the store is reachable. Retrying after"
                        + " others. Cause: {2}",
                operation.subject(),
                operation.unknownOutcomes(),
                cause.getMessage());
    }

    /** Queues the operations again, except those whose slot was lost while they were in flight. */
    private void requeue(List<StoreOperation> operations) {
        List<StoreOperation> repeated = operations.stream()
                .filter(operation -> shard.epoch(operation.slot()) != null)
                .toList();
        repeated.forEach(StoreOperation::onRetry);
        waiting.putBack(repeated);
        for (StoreOperation operation : operations) {
            if (shard.epoch(operation.slot()) == null) {
                failOperation(operation, ErrorCode.NOT_COORDINATOR);
            }
        }
    }

    private void failOperation(StoreOperation operation, ErrorCode error) {
        waiting.release(operation);
        Stages.runCallback(() -> operation.fail(error));
    }

    // Timeouts and cancellation

    /**
     * Fails the requests whose deadline has passed. A statement in flight still runs to completion.
     *
     * @return the next deadline, or {@link StoreOperation#NO_DEADLINE}
     */
    public long expire(long now) {
        owner.assertOwned();
        waiting.fail(operation -> operation.isDue(now), TRY_AGAIN);
        long next = waiting.nextDeadlineNanos();
        for (StoreOperation operation : inFlight) {
            if (operation.isDue(now)) {
                Stages.runCallback(() -> operation.fail(TRY_AGAIN));
            } else {
                next = Math.min(next, operation.deadlineNanos());
            }
        }
        return next;
    }

    /** Fails {@code operation} if it is queued. */
    public void fail(StoreOperation operation, ErrorCode error) {
        owner.assertOwned();
        waiting.fail(each -> each == operation, error);
    }

    /** Fails the queued operations of {@code slots}. Those in flight get their result from the store. */
    public void failSlots(Set<Integer> slots, ErrorCode error) {
        owner.assertOwned();
        waiting.fail(operation -> slots.contains(operation.slot()), error);
    }

    /** Fails all operations, queued or in flight. */
    public void failAll(ErrorCode error) {
        owner.assertOwned();
        waiting.fail(operation -> true, error);
        for (StoreOperation operation : inFlight) {
            Stages.runCallback(() -> operation.fail(error));
        }
    }
}
