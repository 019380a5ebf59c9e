package io.rowlock.bench.client;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;

/** Runs load clients on threads of this JVM. */
public final class Parallel {
    private static final Duration RUN = Duration.ofSeconds(2);

    /** Returns the number of commits or records that it has completed. */
    public interface Step<C> {
        int run(C client) throws ExecutionException, InterruptedException;
    }

    private Parallel() {}

    /** Repeats a step on each client for 2 s, and returns the sum of the results. */
    public static <C> long repeat(List<C> clients, Step<C> step) {
        long deadline = System.nanoTime() + RUN.toNanos();
        LongAdder sum = new LongAdder();
        seconds(clients.stream()
                .<Callable<Void>>map(client -> () -> {
                    while (System.nanoTime() - deadline < 0) {
                        sum.add(step.run(client));
                    }
                    return null;
                })
                .toList());
        return sum.sum();
    }

    /** Runs each task on its own thread, and returns the seconds until the last one ends. */
    public static double seconds(List<Callable<Void>> tasks) {
        ExecutorService threads = Executors.newFixedThreadPool(tasks.size());
        try {
            long begin = System.nanoTime();
            for (Future<Void> result : threads.invokeAll(tasks)) {
                result.get();
            }
            return (System.nanoTime() - begin) / 1e9;
        } catch (ExecutionException e) {
            throw new IllegalStateException("a load client failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } finally {
            threads.shutdownNow();
        }
    }
}
