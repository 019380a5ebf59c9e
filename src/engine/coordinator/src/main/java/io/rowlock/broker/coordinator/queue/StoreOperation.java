package io.rowlock.broker.coordinator.queue;

import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * A store call that waits in a shard's {@link OperationQueue}. Operations of the same class are batched into one
 * statement. Confined to the shard's owner, except for the results that {@link #send} records.
 */
public abstract class StoreOperation {

    /** The deadline of an operation that never times out. */
    public static final long NO_DEADLINE = Long.MAX_VALUE;

    private final String key;
    private final int slot;
    private final long deadlineNanos;
    private int unknownOutcomes;

    protected StoreOperation(String key, int slot, long deadlineNanos) {

        this.key = key;
        this.slot = slot;
        this.deadlineNanos = deadlineNanos;
    }

    /** Returns the group id or transactional id. The operations of one key reach the store in order. */
    public final String key() {
        return key;
    }

    /** Names the key in log lines. */
    protected String subject() {
        return "group " + key;
    }

    final int slot() {
        return slot;
    }

    /** Returns when the request times out, or {@link #NO_DEADLINE}. */
    public final long deadlineNanos() {
        return deadlineNanos;
    }

    final boolean isDue(long nowNanos) {
        return deadlineNanos != NO_DEADLINE && deadlineNanos - nowNanos <= 0;
    }

    /** Whether the operation is retried after a store failure until it succeeds. */
    public boolean mustSucceed() {
        return false;
    }

    /** Called when the operation is queued again after a store failure. */
    public void onRetry() {}

    /** Records an attempt whose outcome is unknown. */
    final void recordUnknownOutcome() {
        unknownOutcomes++;
    }

    /** Returns the number of attempts with an unknown outcome. */
    final int unknownOutcomes() {
        return unknownOutcomes;
    }

    /** Returns the weight in the queue, in offsets. It must not change. */
    public int weight() {
        return 1;
    }

    /** Estimates the memory held in the queue. It must not change. */
    public long bytes() {
        return 0;
    }

    /** Returns the weight in a statement that is sent now, in offsets. */
    public int statementWeight() {
        return weight();
    }

    /** Estimates the bytes added to a statement that is sent now, or to its result. */
    public long statementBytes() {
        return bytes();
    }

    /** Whether clients often send another one as soon as they have the response. The next statement may then wait for those. */
    protected boolean isRepeatedAtOnce() {
        return false;
    }

    /** Whether the statement waits for locks on the key's rows. Reads do not. */
    protected boolean locksRows() {
        return true;
    }

    /** Whether the operation affects all keys of its slot. It is then sent alone, and no batch extends past it. */
    protected boolean coversSlot() {
        return false;
    }

    /**
     * Sends a batch to the store as one statement.
     *
     * @param held the slots that the batch affects, with their epochs
     * @param batch operations of this class, starting with this one
     * @return completes with the slots that the store reports as lost
     */
    protected abstract CompletionStage<Set<Integer>> send(
            CoordinatorStore store, Map<Integer, Long> held, List<StoreOperation> batch);

    /** Sends the responses after the store has committed. */
    public abstract void complete(long nowNanos);

    /**
     * Fails the request with {@code error}, because the operation was dropped or its outcome is unknown. Idempotent.
     */
    public abstract void fail(ErrorCode error);

    /** Casts a batch to the class of its operations. */
    protected static <T extends StoreOperation> List<T> all(Class<T> type, List<StoreOperation> operations) {
        return operations.stream().map(type::cast).toList();
    }
}
