package io.rowlock.testkit.seed;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * A range of seeds. It runs them on one thread for each CPU, and reports every seed that fails. A history stays on one
 * thread and shares no state, so its seed alone determines it.
 */
public final class Seeds {
    private static final int STACK_TRACES_MAX = 10;
    private static final int MESSAGE_CHARS_MAX = 200;
    private static final int PROGRESS_EVERY = 5_000;

    /** Runs one seed, and throws if it violates an invariant. Called concurrently. */
    public interface History<T> {
        T run(long seed) throws Exception;
    }

    private final String firstProperty;
    private final String countProperty;
    private final long first;
    private final int count;

    private Seeds(String firstProperty, String countProperty, int defaultCount) {
        this.firstProperty = firstProperty;
        this.countProperty = countProperty;
        this.first = Long.getLong(firstProperty, 0);
        this.count = Integer.getInteger(countProperty, defaultCount);
    }

    /** The seeds from 0 on. {@code rowlock.simulation.seed} overrides the first, and {@code rowlock.simulation.seeds} their number. */
    public static Seeds of(int defaultCount) {
        return of("rowlock.simulation.seed", "rowlock.simulation.seeds", defaultCount);
    }

    /** Like {@link #of(int)}, with other system properties. */
    public static Seeds of(String firstProperty, String countProperty, int defaultCount) {
        return new Seeds(firstProperty, countProperty, defaultCount);
    }

    public int count() {
        return count;
    }

    /**
     * Runs all seeds, also after a failure. Each failure is printed when it occurs.
     *
     * @param results receives the result of each seed that passes, one at a time and in any order
     * @throws AssertionError with the list of failing seeds
     */
    public <T> void run(History<T> history, Consumer<T> results) throws InterruptedException {
        Search<T> search = new Search<>(history, results);
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < Math.min(count, Runtime.getRuntime().availableProcessors()); i++) {
            Thread thread = new Thread(search, "histories-" + i);
            threads.add(thread);
            thread.start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        search.requireNoFailure();
    }

    @Override
    public String toString() {
        return count + " seeds from " + first + " on";
    }

    /** The state that the threads of one run share. */
    private final class Search<T> implements Runnable {
        private final History<T> history;
        private final Consumer<T> results;
        private final AtomicLong started = new AtomicLong();
        private final SortedMap<Long, String> failures = new TreeMap<>();
        private final List<AssertionError> stackTraces = new ArrayList<>();

        Search(History<T> history, Consumer<T> results) {
            this.history = history;
            this.results = results;
        }

        @Override
        public void run() {
            for (long index = started.getAndIncrement(); index < count; index = started.getAndIncrement()) {
                try {
                    passed(history.run(first + index));
                } catch (Exception | Error e) {
                    failed(first + index, e);
                }
                if ((index + 1) % PROGRESS_EVERY == 0) {
                    System.out.println(index + 1 + " of " + Seeds.this + " have run");
                }
            }
        }

        private synchronized void passed(T result) {
            results.accept(result);
        }

        private synchronized void failed(long seed, Throwable failure) {
            String message = failure.toString().replaceAll("\\s+", " ");
            String line = "seed " + seed + ": " + message.substring(0, Math.min(message.length(), MESSAGE_CHARS_MAX));
            System.out.println(line);
            failures.put(seed, line);
            if (stackTraces.size() < STACK_TRACES_MAX) {
                stackTraces.add(new AssertionError("seed " + seed, failure));
            }
        }

        synchronized void requireNoFailure() {
            if (failures.isEmpty()) {
                return;
            }
            AssertionError all = new AssertionError(failures.size() + " of " + Seeds.this + " failed: "
                    + failures.keySet()
                    + ". Run one alone with -D" + countProperty + "=1 -D" + firstProperty + "=" + failures.firstKey()
                    + "\n" + String.join("\n", failures.values()));
            stackTraces.forEach(all::addSuppressed);
            throw all;
        }
    }
}
