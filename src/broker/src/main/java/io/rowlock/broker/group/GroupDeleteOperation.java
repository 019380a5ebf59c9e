package io.rowlock.broker.group;

import io.rowlock.broker.group.queue.OnceCallback;
import io.rowlock.broker.group.queue.StoreOperation;
import io.rowlock.broker.group.store.GroupStore;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Deletes a group from the store. The shard has already removed it from memory. */
final class GroupDeleteOperation extends StoreOperation {

    /** Receives the outcome before the client does. */
    interface Outcome {

        /** The store deleted the group. This can follow {@link #onUnknownOutcome} if the request timed out. */
        void onDeleted();

        /** The deletion was not sent and will not be. */
        void onNotSent();

        /** The group may or may not have been deleted. */
        void onUnknownOutcome();
    }

    private final Outcome outcome;
    private final OnceCallback<ErrorCode> callback;
    private boolean sent;

    GroupDeleteOperation(String groupId, int slot, long deadlineNanos, Outcome outcome, Consumer<ErrorCode> callback) {
        super(groupId, slot, deadlineNanos);
        this.outcome = outcome;
        this.callback = new OnceCallback<>(callback);
    }

    @Override
    protected CompletionStage<Set<Integer>> send(
            GroupStore store, Map<Integer, Long> held, List<StoreOperation> batch) {
        all(GroupDeleteOperation.class, batch).forEach(deletion -> deletion.sent = true);
        return store.deleteGroups(held, batch.stream().map(StoreOperation::key).collect(Collectors.toSet()));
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
