package io.rowlock.broker.group;

import io.rowlock.broker.group.queue.OnceCallback;
import io.rowlock.broker.group.queue.StoreOperation;
import io.rowlock.protocol.ErrorCode;
import java.util.function.Consumer;

/** A group that a client wants to be forgotten; the shard knows it no more. */
final class GroupDeleteOperation extends StoreOperation {

    /** What became of it is told before the answer is. */
    interface Outcome {

        /** The store has forgotten the group. Perhaps after one of the others was said, when the client waited no longer. */
        void onDeleted();

        /** The store was not asked and will not be. */
        void onNotSent();

        /** The group may still be there, and may not. */
        void onUnknownOutcome();
    }

    private final Outcome outcome;
    private final OnceCallback<ErrorCode> callback;
    private boolean sent;

    GroupDeleteOperation(String groupId, int slot, long deadlineNanos, Outcome outcome, Consumer<ErrorCode> answer) {
        super(OperationKind.GROUP_DELETION, groupId, slot, deadlineNanos);
        this.outcome = outcome;
        this.callback = new OnceCallback<>(answer);
    }

    void sent() {
        sent = true;
    }

    @Override
    public void complete(long nowNanos) {
        outcome.onDeleted();
        callback.accept(ErrorCode.NONE);
    }

    @Override
    public void fail(ErrorCode error) {
        if (!callback.wasCalled() && sent) {
            outcome.onUnknownOutcome();
        } else if (!callback.wasCalled()) {
            outcome.onNotSent();
        }
        callback.accept(error);
    }
}
