package io.rowlock.broker.group.offsets;

import io.rowlock.broker.group.OperationKind;
import io.rowlock.broker.group.queue.StoreOperation;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;

/** A look for committed offsets that have expired, in all groups of a slot. */
public final class OffsetExpiryOperation extends StoreOperation {

    private final Duration retention;
    private final Consumer<Set<String>> callback;
    /** Written before the operation goes back to the owner, which reads it. */
    private Set<String> deletedGroups = Set.of();

    /** @param done gets the groups that are no longer kept; none where the store failed */
    public OffsetExpiryOperation(int slot, Duration retention, Consumer<Set<String>> done) {
        super(OperationKind.EXPIRY, "", slot, NO_DEADLINE);
        this.retention = retention;
        this.callback = done;
    }

    public Duration retention() {
        return retention;
    }

    public void deletedGroups(Set<String> groups) {
        deletedGroups = groups;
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
