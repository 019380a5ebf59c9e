package io.rowlock.broker.group;

import io.rowlock.broker.group.queue.StoreOperation;
import io.rowlock.broker.group.store.GroupSnapshot;
import io.rowlock.protocol.ErrorCode;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A group that is loaded anew, in its place among what the group asks of the store: it is found as all that before has left it. */
final class GroupReloadOperation extends StoreOperation {

    private final Consumer<@Nullable GroupSnapshot> loaded;
    private final Runnable notLoaded;
    /** Written before the operation goes back to the owner, which reads it. */
    private @Nullable GroupSnapshot result;

    /**
     * @param loaded told the group as it is kept, null if it is not there
     * @param notLoaded to be run where that cannot be told
     */
    GroupReloadOperation(String groupId, int slot, Consumer<@Nullable GroupSnapshot> loaded, Runnable notLoaded) {
        super(OperationKind.GROUP_RELOAD, groupId, slot, NO_DEADLINE);
        this.loaded = loaded;
        this.notLoaded = notLoaded;
    }

    void result(@Nullable GroupSnapshot group) {
        result = group;
    }

    @Override
    public boolean mustSucceed() {
        return true;
    }

    @Override
    public void complete(long nowNanos) {
        loaded.accept(result);
    }

    @Override
    public void fail(ErrorCode error) {
        notLoaded.run();
    }
}
