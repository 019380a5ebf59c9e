package io.rowlock.ports.async;

import io.rowlock.ports.Clock;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A node's clock, which also collects the failing operations of all {@link OutageLogger}s that use it. Every task receives that clock,
 * so none has to be registered. Thread-safe.
 */
public final class OutageWatch implements Clock {
    /** A task may end while it is failing, so the oldest ones are forgotten. */
    private static final int FAILING_MAX = 1_000;

    private final Clock clock;
    private final Set<OutageLogger> failing = new LinkedHashSet<>();

    public OutageWatch(Clock clock) {
        this.clock = clock;
    }

    @Override
    public long wallMillis() {
        return clock.wallMillis();
    }

    @Override
    public long monotonicNanos() {
        return clock.monotonicNanos();
    }

    synchronized void add(OutageLogger operation) {
        if (failing.add(operation) && failing.size() > FAILING_MAX) {
            failing.remove(failing.iterator().next());
        }
    }

    synchronized void remove(OutageLogger operation) {
        failing.remove(operation);
    }

    /** The operations whose latest attempt has failed, the longest failing first. */
    public synchronized List<OutageLogger> failing() {
        return List.copyOf(failing);
    }
}
