package io.rowlock.broker.group.offsets;

import io.rowlock.broker.group.OperationKind;
import io.rowlock.broker.group.queue.OnceCallback;
import io.rowlock.broker.group.queue.StoreOperation;
import io.rowlock.broker.group.store.OffsetKey;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.function.Consumer;

/** Committed offsets that a client wants to be forgotten. */
public final class OffsetDeleteOperation extends StoreOperation {

    private final List<OffsetKey> offsets;
    private final OnceCallback<ErrorCode> callback;

    public OffsetDeleteOperation(
            String groupId, int slot, long deadlineNanos, List<OffsetKey> offsets, Consumer<ErrorCode> answer) {
        super(OperationKind.OFFSET_DELETION, groupId, slot, deadlineNanos);
        this.offsets = offsets;
        this.callback = new OnceCallback<>(answer);
    }

    public List<OffsetKey> offsets() {
        return offsets;
    }

    @Override
    public int weight() {
        return offsets.size();
    }

    @Override
    public void complete(long nowNanos) {
        callback.accept(ErrorCode.NONE);
    }

    @Override
    public void fail(ErrorCode error) {
        callback.accept(error);
    }
}
