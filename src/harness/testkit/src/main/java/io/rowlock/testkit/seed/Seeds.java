package io.rowlock.testkit.seed;

import io.rowlock.testkit.tier.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a range of seeds once, and reports every seed that fails or does not end. A history stays on one thread and shares no
 * state, so its seed alone determines it. System properties change the range: see docs/contributing/testing.md#simulations.
 */
public final class Seeds {

    static final String FIRST = "rowlock.simulation.seed";
    static final String COUNT = "rowlock.simulation.seeds";

    /** How long new seeds are started, instead of a count. */
    static final String TIME = "rowlock.simulation.time";

    /** The time after which one history counts as endless. */
    static final String TIMEOUT = "rowlock.simulation.timeout";

    /** The file to which results are appended for {@code src/harness/search-seeds}. */
    static final String REPORT = "rowlock.simulation.report";

    private static final int SAFETY_DIVISOR = 4;
    private static final int STACK_TRACES_MAX = 10;
    private static final int MESSAGE_CHARS_MAX = 200;
    private static final int PROGRESS_EVERY = 5_000;

    /** Runs one seed, and throws if it violates an invariant. */
    public interface History<T> {
        T run(long seed) throws Exception;
    }

    private final SimulationName name;
    private final int defaultCount;
    private final long first;
    private final int countMax;
    private final @Nullable Duration time;
    private final Duration timeout;
    private final @Nullable String reportFile;

    private final AtomicLong started = new AtomicLong();
    private final SortedMap<Long, String> failures = new TreeMap<>();
    private final List<AssertionError> stackTraces = new ArrayList<>();
    private int passed;

    Seeds(SimulationName name, int defaultCount, Properties settings) {
        this.name = name;
        this.defaultCount = defaultCount;
        this.first = Long.parseLong(settings.getProperty(FIRST, "0"));
        this.countMax = Integer.parseInt(settings.getProperty(COUNT, Integer.toString(defaultCount)));
        this.time = settings.containsKey(TIME) ? Duration.parse(settings.getProperty(TIME)) : null;
        this.timeout = Duration.parse(settings.getProperty(TIMEOUT, "PT10M"));
        this.reportFile = settings.getProperty(REPORT);
        if (countMax < 1) {
            throw new IllegalArgumentException(COUNT + " is " + countMax + ", but must be at least 1");
        }
    }

    /** The seeds of the calling {@link Simulation}, from 0 on. The safety tier runs the first quarter of them. */
    public static Seeds of(int fullCount) {
        return of(fullCount, 1);
    }

    /**
     * Like {@link #of(int)}, for a simulation whose first quarter would omit a scenario or a kind of event.
     *
     * @param countMin the number of seeds that even the safety tier runs
     */
    public static Seeds of(int fullCount, int countMin) {
        int count = Tier.isSafety() ? safetyCount(fullCount, countMin) : fullCount;
        return new Seeds(SimulationName.ofCaller(), count, System.getProperties());
    }

    static int safetyCount(int fullCount, int countMin) {
        return Math.max(countMin, (fullCount + SAFETY_DIVISOR - 1) / SAFETY_DIVISOR);
    }

    /** The number of seeds that have run. */
    public synchronized int count() {
        return passed + failures.size();
    }

    /** Whether the run includes all of its tier's seeds. Only then may a test require rare events, which other seeds can lack. */
    public boolean includeTheFixedOnes() {
        return first == 0 && count() >= defaultCount;
    }

    /**
     * Runs all seeds on one thread for each CPU, also after a failure. Each failure is printed when it occurs.
     *
     * @param results receives the result of each seed that passes, one at a time and in any order
     * @throws AssertionError with the list of failing seeds
     */
    public <T> void run(History<T> history, Consumer<T> results) throws InterruptedException {
        run(Runtime.getRuntime().availableProcessors(), history, results);
    }

    /** Like {@link #run(History, Consumer)}, for histories without a result. */
    public void run(LongConsumer history) throws InterruptedException {
        run(
                seed -> {
                    history.accept(seed);
                    return seed;
                },
                seed -> {});
    }

    private <T> void run(int lanes, History<T> history, Consumer<T> results) throws InterruptedException {
        long startNanos = System.nanoTime();
        // Daemon threads, because an endless history may ignore its interrupt.
        ExecutorService threads = Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task, "histories");
            thread.setDaemon(true);
            return thread;
        });
        try {
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < lanes; i++) {
                running.add(threads.submit(() -> {
                    runLane(threads, startNanos, history, results);
                    return null;
                }));
            }
            for (Future<?> lane : running) {
                lane.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("Cannot record the result of a seed", e.getCause());
        } finally {
            threads.shutdownNow();
        }
        finish();
    }

    /** Like {@link #run(History, Consumer)}, for histories that share a database. */
    public <T> void runOneAtATime(History<T> history, Consumer<T> results) throws InterruptedException {
        run(1, history, results);
    }

    /** Runs one seed after another. An endless history ends the lane, because it still occupies its CPU or database. */
    private <T> void runLane(ExecutorService threads, long startNanos, History<T> history, Consumer<T> results)
            throws InterruptedException {
        do {
            long index = started.getAndIncrement();
            if (time == null && index >= countMax) {
                return;
            }
            long seed = first + index;
            try {
                passed(threads.submit(() -> history.run(seed)).get(timeout.toMillis(), TimeUnit.MILLISECONDS), results);
            } catch (ExecutionException e) {
                failed(seed, e.getCause() == null ? e : e.getCause());
            } catch (TimeoutException e) {
                failed(seed, new AssertionError("The history did not end within " + timeout, e));
                return;
            }
        } while (time == null || System.nanoTime() - startNanos < time.toNanos());
    }

    private synchronized <T> void passed(T result, Consumer<T> results) {
        results.accept(result);
        if (++passed % PROGRESS_EVERY == 0) {
            System.out.println(this + " have run");
        }
    }

    private synchronized void failed(long seed, Throwable failure) {
        String message = failure.toString().replaceAll("[\\s\\p{Cntrl}]+", " ");
        String line = "seed " + seed + ": " + message.substring(0, Math.min(message.length(), MESSAGE_CHARS_MAX));
        failures.put(seed, line);
        if (stackTraces.size() < STACK_TRACES_MAX) {
            stackTraces.add(new AssertionError("seed " + seed, failure));
        }
        report("FAILED " + name.test() + ", " + line + "\n    " + name.command(seed));
    }

    private synchronized void finish() {
        report("Ran " + name.test() + ": " + this + ", " + failures.size() + " failed");
        if (!failures.isEmpty()) {
            AssertionError all = new AssertionError(failures.size() + " of " + this + " failed: " + failures.keySet()
                    + ". Repeat the first with: " + name.command(failures.firstKey())
                    + "\n" + String.join("\n", failures.values()));
            stackTraces.forEach(all::addSuppressed);
            throw all;
        }
    }

    private void report(String text) {
        System.out.println(text);
        if (reportFile != null) {
            try {
                Files.writeString(
                        Path.of(reportFile), text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot write " + reportFile, e);
            }
        }
    }

    @Override
    public String toString() {
        return count() + " seeds from " + first + " on";
    }
}
