package io.rowlock.client.internal.consumer;

import io.rowlock.protocol.message.FetchResponse.AbortedTransaction;
import io.rowlock.protocol.record.RecordBatch;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The transactions that a reader of one answer must not see, as far as it has come (KIP-98). Used by one thread at a time. */
final class AbortedTransactionFilter {

    private final Deque<AbortedTransaction> ahead;
    private final Set<Long> producers = new HashSet<>();

    AbortedTransactionFilter(List<AbortedTransaction> aborted) {
        this.ahead = new ArrayDeque<>(aborted.stream()
                .sorted(Comparator.comparingLong(AbortedTransaction::firstOffset))
                .toList());
    }

    /** Whether nobody is to see the next batch. */
    boolean shouldSkip(RecordBatch batch) {
        for (AbortedTransaction next = ahead.peek();
                next != null && next.firstOffset() <= batch.lastOffset();
                next = ahead.peek()) {
            producers.add(next.producerId());
            ahead.remove();
        }
        if (batch.isControl()) {
            // The marker that ends the producer's transaction.
            producers.remove(batch.producerId());
            return true;
        }
        return batch.isTransactional() && producers.contains(batch.producerId());
    }
}
