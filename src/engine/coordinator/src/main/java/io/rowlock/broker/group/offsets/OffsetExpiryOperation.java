package io.rowlock.broker.group.offsets;

import io.rowlock.broker.config.broker.OffsetRetention;
import io.rowlock.broker.coordinator.queue.StoreOperation;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Deletes the expired offsets of all groups in one slot. */
public final class OffsetExpiryOperation extends StoreOperation {

    private final OffsetRetention retention;
    private final Consumer<Set<String>> callback;
    /** Written when the store completes, before the owner reads it. */
    private Set<String> deletedGroups = Set.of();

    /** @param callback receives the ids of the deleted groups; none if the store failed */
    public OffsetExpiryOperation(int slot, OffsetRetention retention, Consumer<Set<String>> callback) {
        super("", slot, NO_DEADLINE);
        this.retention = retention;
        this.callback = callback;
    }

    @Override
    protected boolean coversSlot() {
        return true;
    }

    @Override
    protected CompletionStage<Set<Integer>> send(
            CoordinatorStore store, Map<Integer, Long> held, List<StoreOperation> batch) {
        return store.expireOffsets(held, retention).thenApply(deleted -> {
            deletedGroups = deleted;
            return Set.of();
        });
    }

    @Override
    public void complete(long nowNanos) {
        callback.accept(deletedGroups);
    }

    @Override
    public void fail(ErrorCode error) {
        callback.accept(Set.of());
    }
}
