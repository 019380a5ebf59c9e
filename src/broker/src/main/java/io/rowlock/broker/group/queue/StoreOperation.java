package io.rowlock.broker.group.queue;

import io.rowlock.broker.group.OperationKind;
import io.rowlock.protocol.ErrorCode;
import java.util.List;

/**
 * Something that a shard asks of the store in its turn. Confined to the shard's owner, but for what {@link OperationKind#send}
 * leaves with it.
 */
public abstract class StoreOperation {

    /** Of an operation that waits as long as it takes. */
    public static final long NO_DEADLINE = Long.MAX_VALUE;

    private final OperationKind kind;
    private final String groupId;
    private final int slot;
    private final long deadlineNanos;
    private int unknownOutcomes;

    public StoreOperation(OperationKind kind, String groupId, int slot, long deadlineNanos) {
        this.kind = kind;
        this.groupId = groupId;
        this.slot = slot;
        this.deadlineNanos = deadlineNanos;
    }

    final OperationKind kind() {
        return kind;
    }

    /** Operations of the same group reach the store in their order. */
    public final String groupId() {
        return groupId;
    }

    final int slot() {
        return slot;
    }

    /** When whoever waits for it is told that it takes too long; {@link #NO_DEADLINE} if nobody is. */
    public final long deadlineNanos() {
        return deadlineNanos;
    }

    final boolean isDue(long nowNanos) {
        return deadlineNanos != NO_DEADLINE && deadlineNanos - nowNanos <= 0;
    }

    /** Whether it must be asked again where the store failed, until it succeeds. */
    public boolean mustSucceed() {
        return false;
    }

    /** It was sent, the store failed, and it waits again. */
    public void onRetry() {}

    /** It was sent, and nobody knows what became of it. */
    final void recordUnknownOutcome() {
        unknownOutcomes++;
    }

    /** How often it was. */
    final int unknownOutcomes() {
        return unknownOutcomes;
    }

    /** How much it counts for while it waits, in offsets. Always the same. */
    public int weight() {
        return 1;
    }

    /** Roughly what it keeps in memory while it waits. Always the same. */
    public long bytes() {
        return 0;
    }

    /** How much it would add to a statement that is sent now, in offsets. */
    public int statementWeight() {
        return weight();
    }

    /** Roughly how many bytes it would add to a statement that is sent now, or to its answer. */
    public long statementBytes() {
        return bytes();
    }

    /** The store has done it: its answers go out. */
    public abstract void complete(long nowNanos);

    /** It will not be done, or its outcome is not known: whoever waits is told {@code error}. Again: does nothing. */
    public abstract void fail(ErrorCode error);

    /** What of {@code operations} is of type {@code type}, which all are. */
    public static <T extends StoreOperation> List<T> all(Class<T> type, List<StoreOperation> operations) {
        return operations.stream().map(type::cast).toList();
    }
}
