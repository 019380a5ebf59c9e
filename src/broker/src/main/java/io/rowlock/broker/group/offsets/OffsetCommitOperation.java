package io.rowlock.broker.group.offsets;

import io.rowlock.broker.group.OperationKind;
import io.rowlock.broker.group.queue.OnceCallback;
import io.rowlock.broker.group.queue.StoreOperation;
import io.rowlock.broker.group.store.OffsetCommit;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/** Offsets that a client wants to be kept. */
public final class OffsetCommitOperation extends StoreOperation {

    /** An offset without its metadata: its objects, roughly. */
    public static final int OFFSET_BYTES = 120;

    private final List<OffsetCommit> offsets;
    private final Runnable onPersisted;
    private final OnceCallback<OffsetCommitResult> callback;
    private final long bytes;
    private Set<UUID> missingTopics = Set.of();

    /**
     * @param offsets all of {@code groupId}
     * @param kept to be run when they are kept, before the answer
     */
    public OffsetCommitOperation(
            String groupId,
            int slot,
            long deadlineNanos,
            List<OffsetCommit> offsets,
            Runnable kept,
            Consumer<OffsetCommitResult> answer) {
        super(OperationKind.COMMIT, groupId, slot, deadlineNanos);
        this.offsets = offsets;
        this.onPersisted = kept;
        this.callback = new OnceCallback<>(answer);
        long size = 0;
        for (OffsetCommit offset : offsets) {
            size += OFFSET_BYTES + offset.metadata().length();
        }
        this.bytes = size;
    }

    public List<OffsetCommit> offsets() {
        return offsets;
    }

    /** The store does not know these topics, of which this operation may have none. */
    public void missing(Set<UUID> topics) {
        missingTopics = topics;
    }

    @Override
    public int weight() {
        return offsets.size();
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public void complete(long nowNanos) {
        onPersisted.run();
        callback.accept(new OffsetCommitResult(ErrorCode.NONE, missingTopics));
    }

    @Override
    public void fail(ErrorCode error) {
        callback.accept(OffsetCommitResult.failure(error));
    }
}
