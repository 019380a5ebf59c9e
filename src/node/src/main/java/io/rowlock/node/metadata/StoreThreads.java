package io.rowlock.node.metadata;

import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.metrics.LatencyHistogram;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.node.metrics.NodeMetrics;
import io.rowlock.ports.Clock;
import io.rowlock.ports.SystemClock;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** A few threads that wait for the database so that nobody else has to. */
public final class StoreThreads implements AutoCloseable {

    private final ThreadPoolExecutor executor;
    private final int attempts;
    private final Runnable onSocketTimeout;
    private final String name;
    private final Clock clock = new SystemClock();
    private final LatencyHistogram times = new LatencyHistogram();
    private final LongAdder failures = new LongAdder();

    /**
     * @param queued how many transactions may wait for a thread before further ones are refused
     * @param attempts how often a transaction is tried: more often than there are connections that can be broken
     * @param silent called when no answer came in time, as from a machine that is gone: others that wait in the pool would take as
     *     long again
     */
    public StoreThreads(String name, int threads, int queued, int attempts, Runnable silent) {
        this.attempts = attempts;
        this.onSocketTimeout = silent;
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
     * Runs a transaction that is safe to repeat: again where the database rolled it back for another one's sake, or the
     * connection proved to be broken. Translates its failure.
     */
    public <T> CompletionStage<T> call(Callable<T> transaction) {
        return run(() -> callWithRetry(transaction, true));
    }

    /** Runs a transaction that, repeated after a lost answer, would answer otherwise: only what was rolled back is. */
    public <T> CompletionStage<T> callOnce(Callable<T> transaction) {
        return run(() -> callWithRetry(transaction, false));
    }

    private <T> CompletionStage<T> run(Callable<T> transaction) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        try {
            executor.execute(() -> {
                long begun = clock.monotonicNanos();
                try {
                    T result = transaction.call();
                    times.add(clock.monotonicNanos() - begun);
                    answer.complete(result);
                } catch (Throwable failure) {
                    times.add(clock.monotonicNanos() - begun);
                    failures.increment();
                    answer.completeExceptionally(StoreFailures.translate(failure));
                }
            });
        } catch (RejectedExecutionException e) {
            answer.completeExceptionally(
                    new MetadataUnavailableException("Too many questions wait for PostgreSQL already", e));
        }
        return answer;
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

    /** Tells how long the transactions took, and how many failed. */
    public void read(MetricSink sink) {
        sink.histogram(NodeMetrics.SQL_TIMES, times, name);
        sink.value(NodeMetrics.SQL_ERRORS, failures.sum(), name);
    }

    @Override
    public void close() {
        executor.shutdown();
    }
}
