package io.rowlock.store.jdbc;

import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.metrics.LatencyHistogram;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.ports.Clock;
import io.rowlock.ports.SystemClock;
import io.rowlock.store.database.RecordingSocketFactory;
import io.rowlock.store.metrics.NodeMetrics;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** A small thread pool that runs blocking database transactions, with retries, for non-blocking callers. */
public final class StoreThreads implements AutoCloseable {

    private final ThreadPoolExecutor executor;
    private final int attempts;
    private final Runnable onSocketTimeout;
    private final String name;
    private final Clock clock = new SystemClock();
    private final LatencyHistogram times = new LatencyHistogram();
    private final LongAdder failures = new LongAdder();

    /**
     * @param queued the number of transactions that may wait for a thread. Further ones are rejected
     * @param attempts the attempts per transaction. Must exceed the number of pooled connections, which may all be
     *     broken
     * @param onSocketTimeout should drop the idle connections, which would each time out too if the server is gone
     */
    public StoreThreads(String name, int threads, int queued, int attempts, Runnable onSocketTimeout) {
        this.attempts = attempts;
        this.onSocketTimeout = onSocketTimeout;
        this.name = name;
        executor = new ThreadPoolExecutor(
                threads, threads, 30, TimeUnit.SECONDS, new LinkedBlockingQueue<>(queued), task -> {
                    Thread thread = new Thread(task, name);
                    thread.setDaemon(true);
                    return thread;
                });
        executor.allowCoreThreadTimeOut(true);
    }

    /**
     * Runs an idempotent transaction. Retries it after a rollback or a broken connection, and translates its failure.
     */
    public <T> CompletionStage<T> call(Callable<T> transaction) {
        return run(() -> callWithRetry(transaction, true));
    }

    /** Runs a transaction whose result would differ if it were repeated. Retries it only after a rollback. */
    public <T> CompletionStage<T> callOnce(Callable<T> transaction) {
        return run(() -> callWithRetry(transaction, false));
    }

    private <T> CompletionStage<T> run(Callable<T> transaction) {
        CompletableFuture<T> result = new CompletableFuture<>();
        try {
            executor.execute(() -> {
                long begun = clock.monotonicNanos();
                try {
                    T value = transaction.call();
                    times.add(clock.monotonicNanos() - begun);
                    result.complete(value);
                } catch (Throwable failure) {
                    times.add(clock.monotonicNanos() - begun);
                    failures.increment();
                    RecentSqlError.record(failure);
                    result.completeExceptionally(
                            StoreFailures.translate(failure, RecordingSocketFactory::withLastFailure));
                }
            });
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(
                    new MetadataUnavailableException("Too many queries are waiting for PostgreSQL", e));
        }
        return result;
    }

    private <T> T callWithRetry(Callable<T> transaction, boolean repeatable) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                return transaction.call();
            } catch (Exception e) {
                if (StoreFailures.isSocketTimeout(e)) {
                    onSocketTimeout.run();
                }
                boolean again = StoreFailures.isRolledBack(e) || (repeatable && StoreFailures.isBrokenConnection(e));
                if (attempt == attempts || !again) {
                    throw e;
                }
            }
        }
    }

    /** Reports the durations and failures of the transactions. */
    public void read(MetricSink sink) {
        sink.histogram(NodeMetrics.SQL_TIMES, times, name);
        sink.value(NodeMetrics.SQL_ERRORS, failures.sum(), name);
    }

    @Override
    public void close() {
        executor.shutdown();
    }
}
