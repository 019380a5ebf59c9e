package io.rowlock.broker.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/**
 * Runs seeds on one thread per processor. A run stays on one thread and shares no state, so its seed alone determines
 * it.
 */
final class SeedRunner {
    /** The run stops after this many failures. */
    private static final int FAILURES_MAX = 10;

    private static final int PROGRESS_EVERY = 5_000;

    private final LongFunction<EventCounts> history;
    private final EventCounts sum = new EventCounts();
    private final List<AssertionError> failures = Collections.synchronizedList(new ArrayList<>());

    /** @param history runs one seed, and throws on failure. Called concurrently */
    SeedRunner(LongFunction<EventCounts> history) {
        this.history = history;
    }

    /** Returns the event counts of all seeds, or throws with the first failures. */
    EventCounts runAll(long first, long count) throws InterruptedException {
        AtomicLong next = new AtomicLong(first);
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < Math.min(count, Runtime.getRuntime().availableProcessors()); i++) {
            Thread thread = new Thread(() -> work(next, first, first + count), "histories-" + i);
            threads.add(thread);
            thread.start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        if (!failures.isEmpty()) {
            AssertionError all = failures.get(0);
            failures.stream().skip(1).forEach(all::addSuppressed);
            throw all;
        }
        return sum;
    }

    private void work(AtomicLong next, long first, long end) {
        for (long seed = next.getAndIncrement();
                seed < end && failures.size() < FAILURES_MAX;
                seed = next.getAndIncrement()) {
            try {
                add(history.apply(seed));
            } catch (AssertionError e) {
                failures.add(e);
            } catch (RuntimeException | Error e) {
                failures.add(new AssertionError("seed " + seed, e));
            }
            if ((seed - first + 1) % PROGRESS_EVERY == 0) {
                System.out.println(seed - first + 1 + " histories, of which " + failures.size() + " went wrong");
            }
        }
    }

    private synchronized void add(EventCounts one) {
        sum.add(one);
    }
}
