package io.rowlock.positions;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The records that one worker has reserved and not begun. A fast worker reserves several in one transaction, but only as many as it has
 * recently processed in a short time. If it then meets a slow record, it releases the others for other workers. Thread-safe.
 */
public final class InboxReservations {
    private static final System.Logger LOG = System.getLogger(InboxReservations.class.getName());

    /** How long records may wait for their worker. */
    public static final Duration HOLD_MAX = Duration.ofMillis(200);

    /** The work of the records that are reserved together. */
    private static final Duration WORK_MAX = Duration.ofMillis(50);

    private static final int RECORDS_MAX = 32;

    private final Inbox inbox;
    private final int recordsMax;
    private final Executor afterHold;
    private final Function<SqlWork<Boolean>, CompletionStage<Boolean>> transactions;

    // Guarded by this.
    private final Deque<InboxRecord> waiting = new ArrayDeque<>();
    private @Nullable Boolean canReserveMany;
    private int lastCount;
    private long lastNanos;
    private long holds;

    /**
     * @param recordsPerTransaction it may reserve at least as many
     * @param afterHold runs a task after {@link #HOLD_MAX}
     * @param transactions runs work in a transaction of its own
     */
    public InboxReservations(
            Inbox inbox,
            int recordsPerTransaction,
            Executor afterHold,
            Function<SqlWork<Boolean>, CompletionStage<Boolean>> transactions) {
        this.inbox = inbox;
        this.recordsMax = Math.max(RECORDS_MAX, recordsPerTransaction);
        this.afterHold = afterHold;
        this.transactions = transactions;
    }

    /** Reserves due records. It needs a transaction of its own, whose commit is not durable. Pass the result to {@link #add} after that. */
    public CompletionStage<List<InboxRecord>> reserve(SqlSession session) {
        int wanted = wanted();
        return Inbox.readCommitted(session)
                .thenCompose(none -> wanted == 1 ? CompletableFuture.completedFuture(false) : canReserveMany(session))
                .thenCompose(many -> many
                        ? session.query(InboxRecord.RESERVED + "inbox_reserve_many(?, ?)", inbox.name(), wanted)
                        : session.query(InboxRecord.RESERVED + "inbox_reserve(?)", inbox.name()))
                .thenApply(rows -> rows.stream().map(InboxRecord::of).toList());
    }

    private synchronized int wanted() {
        long fitting = lastCount * WORK_MAX.toNanos() / Math.max(1, System.nanoTime() - lastNanos);
        long wanted = Math.min(fitting, Math.min(recordsMax, 2L * lastCount));
        lastCount = 0;
        return (int) Math.max(1, wanted);
    }

    /** The database may still have the functions of 1.2.0. */
    private synchronized CompletionStage<Boolean> canReserveMany(SqlSession session) {
        return canReserveMany != null
                ? CompletableFuture.completedFuture(canReserveMany)
                : session.test("SELECT to_regproc('rowlock.inbox_reserve_many') IS NOT NULL")
                        .thenApply(this::remember);
    }

    private synchronized boolean remember(boolean exists) {
        canReserveMany = exists;
        return exists;
    }

    /** Returns the first of the newly reserved records, or null if there is none, and keeps the others. */
    public synchronized @Nullable InboxRecord add(List<InboxRecord> reserved) {
        lastCount = reserved.size();
        lastNanos = System.nanoTime();
        if (reserved.isEmpty()) {
            return null;
        }
        putBack(reserved.subList(1, reserved.size()));
        return reserved.get(0);
    }

    /** Makes these records the next ones. */
    public synchronized void putBack(List<InboxRecord> records) {
        if (!records.isEmpty()) {
            for (int i = records.size() - 1; i >= 0; i--) {
                waiting.addFirst(records.get(i));
            }
            long hold = ++holds;
            afterHold.execute(() -> {
                var unused = release(takeAll(hold));
            });
        }
    }

    /** Removes and returns the next record, or returns null. */
    public synchronized @Nullable InboxRecord next() {
        return waiting.poll();
    }

    /** The next records, which stay here. */
    public synchronized List<InboxRecord> peek(int count) {
        return waiting.stream().limit(count).toList();
    }

    private synchronized List<InboxRecord> takeAll(long hold) {
        if (hold != holds) {
            return List.of();
        }
        List<InboxRecord> all = List.copyOf(waiting);
        waiting.clear();
        return all;
    }

    /** Leaves the waiting records to other workers. Never fails, because their reservations also expire without a counted attempt. */
    public CompletionStage<Boolean> releaseAll() {
        List<InboxRecord> all;
        synchronized (this) {
            all = takeAll(holds);
        }
        return release(all);
    }

    private CompletionStage<Boolean> release(List<InboxRecord> records) {
        if (records.isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        return CompletableFuture.completedFuture(records)
                .thenCompose(all -> transactions.apply(session -> InboxRecord.releaseAll(session, all)))
                .exceptionally(failure -> {
                    LOG.log(System.Logger.Level.DEBUG, "Cannot release records of inbox " + inbox.name(), failure);
                    return false;
                });
    }
}
