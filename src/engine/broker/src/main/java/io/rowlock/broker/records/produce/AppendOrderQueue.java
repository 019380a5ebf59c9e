package io.rowlock.broker.records.produce;

import io.rowlock.broker.partition.PartitionAppend;
import io.rowlock.broker.partition.PartitionOwner;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Preserves the order of a connection's batches while some of them are being validated. Producer sequence numbers
 * depend on that order. The queue is empty if no batch is in the validation pool. Confined to the event loop.
 */
final class AppendOrderQueue {

    private final ArrayDeque<Entry> entries = new ArrayDeque<>();

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Reserves the last position in the queue. */
    Entry reserve() {
        Entry entry = new Entry();
        entries.add(entry);
        return entry;
    }

    private void advance(Executor host) {
        Map<PartitionOwner, List<PartitionAppend>> ready = new LinkedHashMap<>();
        for (Entry first = entries.peek(); first != null && first.completed; first = entries.peek()) {
            entries.remove();
            PartitionAppend append = first.append;
            if (append != null) {
                ready.computeIfAbsent(append.partition().owner(), owner -> new ArrayList<>())
                        .add(append);
            }
        }
        ready.forEach((owner, appends) -> owner.append(appends, host));
    }

    /** The position of one batch. */
    final class Entry {
        private boolean completed;
        private @Nullable PartitionAppend append;

        /**
         * Sets the batch's append, which is submitted once all earlier entries are complete.
         *
         * @param decided null for a rejected batch
         * @param host the event loop
         */
        void complete(@Nullable PartitionAppend decided, Executor host) {
            completed = true;
            append = decided;
            advance(host);
        }
    }
}
