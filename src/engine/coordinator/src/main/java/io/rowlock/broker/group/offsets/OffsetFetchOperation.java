package io.rowlock.broker.group.offsets;

import io.rowlock.broker.coordinator.queue.OnceCallback;
import io.rowlock.broker.coordinator.queue.StoreOperation;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.CommittedOffsetQuery;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Reads committed offsets. It is queued in order with the group's commits, so it sees all earlier ones.
 *
 * <p>The group may have offsets for a topic that this node has not seen yet. An OffsetFetch that names topics then
 * returns {@code COORDINATOR_LOAD_IN_PROGRESS}, because a consumer that received no offset would start elsewhere.
 */
public final class OffsetFetchOperation extends StoreOperation {

    private static final int OVERHEAD_BYTES = 200;
    private static final int TOPIC_BYTES = 64;

    /** The size of an offset with the most metadata that Kafka's default allows. */
    public static final int OFFSET_BYTES = 4 << 10;

    private final CommittedOffsetQuery query;
    private final OnceCallback<OffsetFetchResult> callback;
    /** Written when the store completes, before the owner reads it. */
    private List<CommittedOffset> found = List.of();

    public OffsetFetchOperation(
            int slot, long deadlineNanos, CommittedOffsetQuery query, Consumer<OffsetFetchResult> callback) {
        super(query.groupId(), slot, deadlineNanos);
        this.query = query;
        this.callback = new OnceCallback<>(callback);
    }

    /** A queued fetch is small, but the store has to read and return this many offsets. */
    @Override
    public int statementWeight() {
        return Math.max(1, query.offsetsMax());
    }

    /** Counts only the query. */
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

    @Override
    protected boolean locksRows() {
        return false;
    }

    @Override
    protected CompletionStage<Set<Integer>> send(
            CoordinatorStore store, Map<Integer, Long> held, List<StoreOperation> batch) {
        List<OffsetFetchOperation> fetches = all(OffsetFetchOperation.class, batch);
        return store.fetchOffsets(fetches.stream().map(fetch -> fetch.query).toList())
                .thenApply(results -> {
                    for (int i = 0; i < results.size(); i++) {
                        fetches.get(i).found = results.get(i);
                    }
                    return Set.of();
                });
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
