package io.rowlock.broker.transaction;

import io.rowlock.broker.cluster.store.WriteMark;
import io.rowlock.broker.group.store.TransactionSnapshot;
import io.rowlock.broker.group.store.TransactionStore;
import io.rowlock.broker.transaction.repair.RestoreGuard;
import io.rowlock.ports.RandomSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Writes a shard's transactional ids, each batch with the next {@link WriteMark}. One write is in flight. Thread-safe. */
final class MarkedWriter {

    private final RestoreGuard guard;
    private final RandomSource random;
    private @Nullable WriteMark last;
    private long confirmed;

    MarkedWriter(RestoreGuard guard, RandomSource random) {
        this.guard = guard;
        this.random = random;
    }

    /** Each attempt has its own counter, because an attempt with an unknown outcome may have had older contents. */
    CompletionStage<Set<Integer>> write(
            TransactionStore store, Map<Integer, Long> held, List<TransactionSnapshot> states) {
        WriteMark mark;
        long after;
        synchronized (this) {
            long floor = guard.floor();
            if (last == null || last.floor() != floor) {
                last = new WriteMark(random.uuid(), floor, 0);
                confirmed = 0;
            }
            mark = new WriteMark(last.writer(), floor, last.counter() + 1);
            last = mark;
            after = confirmed;
        }
        return store.write(held, states, mark, after).thenApply(lost -> {
            if (lost.size() < held.size()) {
                confirm(mark);
            }
            return lost;
        });
    }

    private synchronized void confirm(WriteMark mark) {
        confirmed = mark.counter();
        guard.marks().addOwn(mark);
    }
}
