package io.rowlock.broker.group.queue;

import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.cluster.store.StatementTimedOutException;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.GroupShard;
import io.rowlock.broker.group.effects.Guarded;
import io.rowlock.broker.group.store.GroupStore;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a shard has to ask of the store, in order. One statement is under way; whatever comes meanwhile goes into the next ones,
 * those of one kind together. An operation overtakes only operations of other groups. Confined to the owner.
 */
public final class OperationQueue {

    private static final System.Logger LOG = System.getLogger(GroupCoordinator.class.getName());

    /** What a client is told where it should ask again, here, in a moment; it makes no client look for another coordinator. */
    public static final ErrorCode TRY_AGAIN = ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;

    /** How much may wait, and how much goes into one statement unless it is a single operation; offsets, and roughly bytes. */
    public record Limits(int waitingMax, long waitingBytesMax, int statementMax, long statementBytesMax) {

        public static final Limits DEFAULT = new Limits(200_000, 64L << 20, 5_000, 16L << 20);
    }

    /**
     * An operation that was in doubt so often goes behind those of other groups: the store answers, or it would not have been
     * asked again; so it may be this one that it cannot do in time.
     */
    private static final int UNKNOWN_OUTCOMES_MAX = 3;

    /** What the queue needs of its shard; called on the owner. */
    public interface Shard {

        /** The epoch under which a slot is held, or null. */
        @Nullable
        Long epoch(int slot);

        /** These slots turned out to be lost. Called before anything else is sent. */
        void onSlotsLost(Set<Integer> slots);

        /** A statement failed; its outcome is not known. The queue sends nothing more until {@link #resume}. */
        void onStoreFailure(Throwable failure);

        /** Nothing waits and nothing is under way. */
        void onIdle();
    }

    private final GroupStore store;
    private final OwnerExecutor owner;
    private final Scheduler scheduler;
    private final LongSupplier nowNanos;
    private final Shard shard;
    private final SlowGroups slow = new SlowGroups();

    private final OperationBacklog waiting;
    private List<StoreOperation> inFlight = List.of();
    private long sentAtNanos;
    /** Runs while all that waits is left alone. */
    private Scheduler.@Nullable Timer retryTimer;

    private boolean starting;
    private boolean paused;
    private @Nullable Runnable onPaused;
    /** How many operations go each in a statement of its own, to find the one that meets a defect. */
    private int unbatchedRemaining;

    private long accepted;

    public OperationQueue(GroupStore store, OwnerExecutor owner, GroupShard.Ports ports, Shard shard, Limits limits) {
        this.store = store;
        this.owner = owner;
        this.scheduler = ports.scheduler();
        this.nowNanos = ports.clock()::monotonicNanos;
        this.shard = shard;
        this.waiting = new OperationBacklog(limits);
    }

    // In

    /** Takes what a client asks for, unless too much waits already. */
    public boolean offer(StoreOperation operation) {
        boolean room = waiting.hasRoomFor(operation);
        if (room) {
            add(operation);
        }
        return room;
    }

    /** Takes what is bounded otherwise: by the number of groups, of which few may be there that are not kept. */
    public void add(StoreOperation operation) {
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

    // Pauses

    /** Sends nothing more until {@link #resume}; runs {@code then} when nothing is under way. */
    public void pause(Runnable then) {
        paused = true;
        onPaused = then;
        maybeNotifyPaused();
    }

    public void resume() {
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

    /** Once everything that is queued on the owner now is in, so that it goes together. */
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
        Predicate<String> leftAlone = groupId -> slow.isPaused(groupId, now);
        List<StoreOperation> run =
                unbatchedRemaining > 0 ? waiting.takeOne(leftAlone) : waiting.takeBatch(leftAlone, slow::isUnbatchable);
        unbatchedRemaining = Math.max(0, unbatchedRemaining - 1);
        if (!run.isEmpty()) {
            sentAtNanos = now;
            send(run);
        } else if (retryTimer == null) {
            retryTimer = scheduler.schedule(slow.nextRetryDelay(now), () -> owner.execute(this::onRetryTimer));
        }
    }

    private void onRetryTimer() {
        retryTimer = null;
        startSoon();
    }

    private void send(List<StoreOperation> run) {
        inFlight = run;
        Guarded.ask(() -> run.get(0).kind().send(store, held(run), run))
                .whenComplete((lost, failure) -> owner.execute(() -> onCompleted(run, lost, failure), Runnable::run));
    }

    private Map<Integer, Long> held(List<StoreOperation> run) {
        Map<Integer, Long> held = new HashMap<>();
        for (StoreOperation operation : run) {
            Long epoch = shard.epoch(operation.slot());
            if (epoch != null) {
                held.put(operation.slot(), epoch);
            }
        }
        return held;
    }

    private void onCompleted(List<StoreOperation> run, @Nullable Set<Integer> lost, @Nullable Throwable failure) {
        inFlight = List.of();
        if (lost != null) {
            onSuccess(run, lost);
        } else if (failure != null) {
            onFailure(run, failure);
        }
        maybeNotifyPaused();
        if (isIdle()) {
            shard.onIdle();
        }
    }

    private void onSuccess(List<StoreOperation> run, Set<Integer> lost) {
        if (!lost.isEmpty()) {
            shard.onSlotsLost(lost);
        }
        slow.onStoreSuccess();
        // Before the answers, so that the store has something to do while they go out.
        sendNext();
        long now = nowNanos.getAsLong();
        for (StoreOperation operation : run) {
            waiting.release(operation);
            if (operation.kind().locksRows()) {
                slow.onGroupPersisted(operation.groupId());
            }
            Guarded.run(() -> {
                if (lost.contains(operation.slot())) {
                    operation.fail(ErrorCode.NOT_COORDINATOR);
                } else {
                    operation.complete(now);
                }
            });
        }
    }

    private void onFailure(List<StoreOperation> run, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof StatementTimedOutException && onStatementTimeout(run, cause)) {
            startSoon();
            return;
        }
        paused = true;
        if (cause instanceof MetadataUnavailableException) {
            unbatchedRemaining = 0;
            failOrRetry(run, cause);
        } else if (run.size() > 1) {
            unbatchedRemaining = run.size();
            requeue(run);
        } else {
            LOG.log(System.Logger.Level.ERROR, "The store of groups could not do what it was asked", cause);
            failOperation(run.get(0), ErrorCode.UNKNOWN_SERVER_ERROR);
        }
        shard.onStoreFailure(cause);
    }

    /** Nothing was done. Returns false if no group is to blame. */
    private boolean onStatementTimeout(List<StoreOperation> run, Throwable cause) {
        if (run.size() > 1) {
            unbatchedRemaining = run.size();
            requeue(run);
            return true;
        }
        StoreOperation only = run.get(0);
        long now = nowNanos.getAsLong();
        if (!slow.recordTimeout(only.groupId(), now - sentAtNanos, now)) {
            return false;
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "What group {0} asks to be kept takes too long, or somebody has locked its rows: it is left alone for a"
                        + " while, and the others go on: {1}",
                only.groupId(),
                cause.getMessage());
        if (only.mustSucceed()) {
            requeue(run);
            waiting.moveToBack(only.groupId());
        } else {
            failOperation(only, TRY_AGAIN);
        }
        return true;
    }

    private void failOrRetry(List<StoreOperation> run, Throwable cause) {
        List<StoreOperation> repeated =
                run.stream().filter(StoreOperation::mustSucceed).toList();
        requeue(repeated);
        for (StoreOperation operation : repeated) {
            operation.recordUnknownOutcome();
            if (operation.unknownOutcomes() >= UNKNOWN_OUTCOMES_MAX) {
                deprioritize(operation, cause);
            }
        }
        for (StoreOperation operation : run) {
            if (!operation.mustSucceed()) {
                failOperation(operation, TRY_AGAIN);
            }
        }
    }

    private void deprioritize(StoreOperation operation, Throwable cause) {
        waiting.moveToBack(operation.groupId());
        boolean first = operation.unknownOutcomes() == UNKNOWN_OUTCOMES_MAX;
        LOG.log(
                first ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG,
                "Group {0} could not be kept {1} times in a row, although the store answers; others go first: {2}",
                operation.groupId(),
                operation.unknownOutcomes(),
                cause.getMessage());
    }

    /** Unless their slots were lost while they were under way: then another node decides what becomes of these groups. */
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
        Guarded.run(() -> operation.fail(error));
    }

    // What does not wait any longer

    /**
     * Tells those whose time is up; completes what is under way for nobody.
     *
     * @return when the next one's time is up, or {@link StoreOperation#NO_DEADLINE}
     */
    public long expire(long now) {
        waiting.fail(operation -> operation.isDue(now), TRY_AGAIN);
        long next = waiting.nextDeadlineNanos();
        for (StoreOperation operation : inFlight) {
            if (operation.isDue(now)) {
                Guarded.run(() -> operation.fail(TRY_AGAIN));
            } else {
                next = Math.min(next, operation.deadlineNanos());
            }
        }
        return next;
    }

    /** Gives up {@code operation}, if it waits. */
    public void fail(StoreOperation operation, ErrorCode error) {
        waiting.fail(each -> each == operation, error);
    }

    /** Gives up what waits and concerns {@code slots}; what is under way is told by the store. */
    public void failSlots(Set<Integer> slots, ErrorCode error) {
        waiting.fail(operation -> slots.contains(operation.slot()), error);
    }

    /** Gives up everything that waits; whoever waits for what is under way is told too. */
    public void failAll(ErrorCode error) {
        waiting.fail(operation -> true, error);
        for (StoreOperation operation : inFlight) {
            Guarded.run(() -> operation.fail(error));
        }
    }
}
