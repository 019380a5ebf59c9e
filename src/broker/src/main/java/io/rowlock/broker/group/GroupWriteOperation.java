package io.rowlock.broker.group;

import io.rowlock.broker.group.effects.DeferredResponse;
import io.rowlock.broker.group.effects.Guarded;
import io.rowlock.broker.group.queue.StoreOperation;
import io.rowlock.broker.group.store.GroupSnapshot;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A group that has changed and must be kept before anybody hears of it. What changes until it is sent goes with it. */
final class GroupWriteOperation extends StoreOperation {

    /** A group without members costs about as much as so many offsets. */
    static final int WEIGHT = 10;

    /** Hears what becomes of it. */
    interface Listener {

        /** So many answers of a group wait no longer; called before they go out. */
        void onResponsesReleased(String groupId, int number);

        /** The group will not be kept as it is; called after those who wait for that were told. */
        void onWriteFailed(GroupEntry entry);
    }

    private final GroupEntry entry;
    private final Listener listener;
    private final Map<Object, DeferredResponse> responses = new LinkedHashMap<>();
    private @Nullable GroupSnapshot sent;

    GroupWriteOperation(GroupEntry entry, int slot, Listener listener) {
        super(OperationKind.GROUP_WRITE, entry.groupId(), slot, NO_DEADLINE);
        this.entry = entry;
        this.listener = listener;
    }

    GroupEntry entry() {
        return entry;
    }

    /**
     * Has {@code more} wait until the group is kept. Whoever waited here for the same member is told to try again, so that one
     * that asks again and again takes no more room than another.
     *
     * @return how many more wait now
     */
    int await(List<DeferredResponse> more) {
        int before = responses.size();
        List<DeferredResponse> replaced = new ArrayList<>();
        for (DeferredResponse answer : more) {
            DeferredResponse older = responses.put(answer.recipient(), answer);
            if (older != null) {
                replaced.add(older);
            }
        }
        int added = responses.size() - before;
        Guarded.refuse(replaced, ErrorCode.REBALANCE_IN_PROGRESS);
        return added;
    }

    /** Whether a later change of the group can no longer go with this write. */
    boolean isSent() {
        return sent != null;
    }

    void sent(GroupSnapshot snapshot) {
        sent = snapshot;
    }

    @Override
    public void onRetry() {
        sent = null;
    }

    @Override
    public boolean mustSucceed() {
        return true;
    }

    /** While it waits it keeps nothing that the group does not. */
    @Override
    public int weight() {
        return WEIGHT;
    }

    @Override
    public int statementWeight() {
        return WEIGHT + entry.group().rows();
    }

    @Override
    public long statementBytes() {
        return entry.group().bytes();
    }

    @Override
    public void complete(long nowNanos) {
        if (sent != null) {
            entry.persisted(this, sent);
        }
        listener.onResponsesReleased(groupId(), responses.size());
        Guarded.send(responses.values(), nowNanos);
    }

    @Override
    public void fail(ErrorCode error) {
        entry.clearWrite(this);
        List<DeferredResponse> refused = List.copyOf(responses.values());
        responses.clear();
        listener.onResponsesReleased(groupId(), refused.size());
        Guarded.refuse(refused, error);
        listener.onWriteFailed(entry);
    }
}
