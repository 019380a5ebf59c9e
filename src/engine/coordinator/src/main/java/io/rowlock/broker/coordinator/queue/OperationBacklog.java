package io.rowlock.broker.coordinator.queue;

import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The queued operations in order, and the rules for batching them. Confined to the owner.
 *
 *
 * <p>An operation taken for a statement counts towards the limits until it is {@linkplain #release released}.
 */
final class OperationBacklog {

    /** The maximum number of operations scanned for one batch. */
    private static final int SCANNED_MAX = 4096;

    /** After this many unknown outcomes an operation is sent alone, so that its failure affects no other. */
    private static final int UNKNOWN_OUTCOMES_MAX = 2;

    private final OperationQueue.Limits limits;
    private final ArrayDeque<StoreOperation> waiting = new ArrayDeque<>();
    private int weight;
    private long bytes;

    OperationBacklog(OperationQueue.Limits limits) {
        this.limits = limits;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    int size() {
        return waiting.size();
    }

    boolean allMatch(Predicate<StoreOperation> condition) {
        return waiting.stream().allMatch(condition);
    }

    /** Whether {@code operation} fits. It always fits into an empty queue. */
    boolean hasRoomFor(StoreOperation operation) {
        return weight == 0
                || (weight + operation.weight() <= limits.waitingMax()
                        && bytes + operation.bytes() <= limits.waitingBytesMax());
    }

    void add(StoreOperation operation) {
        weight += operation.weight();
        bytes += operation.bytes();
        waiting.add(operation);
    }

    /**
     * Takes only the first operation that may be sent, if any.
     *
     * @param paused keys whose operations must not be sent
     */
    List<StoreOperation> takeOne(Predicate<String> paused) {
        List<StoreOperation> passed = new ArrayList<>();
        StoreOperation first = takeFirst(paused, passed);
        putBack(passed);
        return first == null ? List.of() : List.of(first);
    }

    /**
     * Takes the first operation that may be sent, if any, and the later ones of its class that overtake only other
     * keys.
     *
     * @param paused keys whose operations must not be sent
     * @param unbatchable keys whose operations must be sent alone
     */
    List<StoreOperation> takeBatch(Predicate<String> paused, Predicate<String> unbatchable) {
        List<StoreOperation> passed = new ArrayList<>();
        StoreOperation first = takeFirst(paused, passed);
        if (first == null || isUnbatchable(first) || unbatchable.test(first.key())) {
            putBack(passed);
            return first == null ? List.of() : List.of(first);
        }
        List<StoreOperation> batch = new ArrayList<>();
        batch.add(first);
        Set<String> passedKeys = new HashSet<>();
        int left = limits.statementMax() - first.statementWeight();
        long bytesLeft = limits.statementBytesMax() - first.statementBytes();
        for (StoreOperation next = waiting.peek(); next != null; next = waiting.peek()) {
            int weight = next.statementWeight();
            long size = next.statementBytes();
            if (weight > left || size > bytesLeft || next.coversSlot() || batch.size() + passed.size() >= SCANNED_MAX) {
                break;
            }
            waiting.remove();
            if (next.getClass() == first.getClass()
                    && !isUnbatchable(next)
                    && !passedKeys.contains(next.key())
                    && !paused.test(next.key())
                    && !unbatchable.test(next.key())) {
                batch.add(next);
                left -= weight;
                bytesLeft -= size;
            } else {
                passed.add(next);
                passedKeys.add(next.key());
            }
        }
        putBack(passed);
        return batch;
    }

    private @Nullable StoreOperation takeFirst(Predicate<String> paused, List<StoreOperation> passed) {
        for (StoreOperation next = waiting.poll(); next != null; next = waiting.poll()) {
            if (!paused.test(next.key())) {
                return next;
            }
            passed.add(next);
        }
        return null;
    }

    private static boolean isUnbatchable(StoreOperation operation) {
        return operation.coversSlot() || operation.unknownOutcomes() >= UNKNOWN_OUTCOMES_MAX;
    }

    /** Moves a key's operations to the back of the queue, in the same order. */
    void moveToBack(String key) {
        List<StoreOperation> ofKey = waiting.stream()
                .filter(operation -> operation.key().equals(key))
                .toList();
        waiting.removeAll(Set.copyOf(ofKey));
        waiting.addAll(ofKey);
    }

    /** Returns operations to the front of the queue, in the same order. */
    void putBack(List<StoreOperation> operations) {
        for (int i = operations.size() - 1; i >= 0; i--) {
            waiting.addFirst(operations.get(i));
        }
    }

    /** Stops counting an operation that has completed or failed. */
    void release(StoreOperation operation) {
        weight -= operation.weight();
        bytes -= operation.bytes();
    }

    /** Removes the queued operations that match {@code which} and fails them with {@code error}. */
    void fail(Predicate<StoreOperation> which, ErrorCode error) {
        List<StoreOperation> failed = waiting.stream().filter(which).toList();
        if (failed.isEmpty()) {
            return;
        }
        waiting.removeIf(which);
        for (StoreOperation operation : failed) {
            release(operation);
            Stages.runCallback(() -> operation.fail(error));
        }
    }

    /** Returns the earliest deadline, or {@link StoreOperation#NO_DEADLINE}. */
    long nextDeadlineNanos() {
        long next = StoreOperation.NO_DEADLINE;
        for (StoreOperation operation : waiting) {
            next = Math.min(next, operation.deadlineNanos());
        }
        return next;
    }
}
