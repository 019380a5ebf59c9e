package io.rowlock.broker.group.offsets;

import io.rowlock.broker.coordinator.queue.OnceCallback;
import io.rowlock.broker.coordinator.queue.StoreOperation;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.group.GroupStore;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Persists the offsets of one OffsetCommit request.
 *
 * <p>The PostgreSQL store leaves out an offset if it wrote the same values less than 1 s ago. Within that second, a
 * repeated commit therefore also succeeds if its topic was deleted, or if it is a member's and {@code rowlock.consume}
 * has taken over its partition. It has no effect in either case.
 */
public final class OffsetCommitOperation extends StoreOperation {

    /** The estimated heap size of an offset without its metadata. */
    public static final int OFFSET_BYTES = 120;

    private final List<OffsetCommit> offsets;
    private final Runnable onPersisted;
    private final OnceCallback<OffsetCommitResult> callback;
    private final long bytes;
    /** The result of the whole batch, so it may name offsets of other operations. */
    private GroupStore.CommitResult stored = new GroupStore.CommitResult(Set.of(), Set.of());

    /**
     * @param offsets all belong to {@code groupId}
     * @param onPersisted runs when the offsets are persisted, before the callback
     */
    public OffsetCommitOperation(
            String groupId,
            int slot,
            long deadlineNanos,
            List<OffsetCommit> offsets,
            Runnable onPersisted,
            Consumer<OffsetCommitResult> callback) {
        super(groupId, slot, deadlineNanos);
        this.offsets = offsets;
        this.onPersisted = onPersisted;
        this.callback = new OnceCallback<>(callback);
        long size = 0;
        for (OffsetCommit offset : offsets) {
            size += OFFSET_BYTES + offset.metadata().length();
        }
        this.bytes = size;
    }

    @Override
    public int weight() {
        return offsets.size();
    }

    @Override
    protected boolean isRepeatedAtOnce() {
        return true;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    protected CompletionStage<Set<Integer>> send(
            CoordinatorStore store, Map<Integer, Long> held, List<StoreOperation> batch) {
        List<OffsetCommitOperation> commits = all(OffsetCommitOperation.class, batch);
        List<OffsetCommit> combined = new ArrayList<>();
        commits.forEach(commit -> combined.addAll(commit.offsets));
        return store.commitOffsets(held, combined).thenApply(result -> {
            commits.forEach(commit -> commit.stored = result);
            return result.lostSlots();
        });
    }

    @Override
    public void complete(long nowNanos) {
        onPersisted.run();
        callback.accept(new OffsetCommitResult(ErrorCode.NONE, stored.missingTopics(), stored.positions()));
    }

    @Override
    public void fail(ErrorCode error) {
        callback.accept(OffsetCommitResult.failure(error));
    }
}
