package io.rowlock.broker.group.offsets;

import io.rowlock.broker.group.OperationKind;
import io.rowlock.broker.group.queue.OnceCallback;
import io.rowlock.broker.group.queue.StoreOperation;
import io.rowlock.broker.group.store.CommittedOffset;
import io.rowlock.broker.group.store.CommittedOffsetQuery;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.function.Consumer;

/** A question for committed offsets, in its place among the group's commits so that it sees those before it. */
public final class OffsetFetchOperation extends StoreOperation {

    private static final int OVERHEAD_BYTES = 200;
    private static final int TOPIC_BYTES = 64;

    /** An offset with as much metadata as Kafka's default allows. */
    public static final int OFFSET_BYTES = 4 << 10;

    private final CommittedOffsetQuery query;
    private final OnceCallback<OffsetFetchResult> callback;
    /** Written before the operation goes back to the owner, which reads it. */
    private List<CommittedOffset> found = List.of();

    public OffsetFetchOperation(
            int slot, long deadlineNanos, CommittedOffsetQuery query, Consumer<OffsetFetchResult> answer) {
        super(OperationKind.FETCH, query.groupId(), slot, deadlineNanos);
        this.query = query;
        this.callback = new OnceCallback<>(answer);
    }

    public CommittedOffsetQuery query() {
        return query;
    }

    /** It keeps little while it waits, but the store has to find, and to tell, all of these. */
    @Override
    public int statementWeight() {
        return Math.max(1, query.offsetsMax());
    }

    /** The query alone. */
    @Override
    public long bytes() {
        return OVERHEAD_BYTES
                + (query.topicIds() == null
                        ? 0
                        : (long) TOPIC_BYTES * query.topicIds().size());
    }

    @Override
    public long statementBytes() {
        return (long) OFFSET_BYTES * query.offsetsMax();
    }

    public void found(List<CommittedOffset> offsets) {
        found = offsets;
    }

    @Override
    public void complete(long nowNanos) {
        callback.accept(new OffsetFetchResult(ErrorCode.NONE, found));
    }

    @Override
    public void fail(ErrorCode error) {
        callback.accept(OffsetFetchResult.failure(error));
    }
}
