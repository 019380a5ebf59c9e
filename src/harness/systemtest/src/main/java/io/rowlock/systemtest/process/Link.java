package io.rowlock.systemtest.process;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * A controllable network path from one process to another, for the connections that the first one opens. Thread-safe.
 */
public final class Link {
    /** The direction of traffic on a link. */
    public enum Way {
        /** From the side that opened the connection. */
        REQUESTS,
        /** To the side that opened the connection. */
        ANSWERS
    }

    private final Set<Way> cut = EnumSet.noneOf(Way.class);
    private volatile Duration delay = Duration.ZERO;

    /** Silently blocks all traffic. Sent data waits, as in a network that drops packets. */
    public synchronized void cut() {
        cut.addAll(EnumSet.allOf(Way.class));
    }

    /** As {@link #cut()}, but traffic in the other direction still arrives. No new connection is opened. */
    public synchronized void cut(Way way) {
        cut.add(way);
    }

    /** Adds this delay in each direction. */
    public void delay(Duration longer) {
        delay = longer;
    }

    /** Lets all traffic pass again, without delay. */
    public synchronized void heal() {
        cut.clear();
        delay = Duration.ZERO;
        notifyAll();
    }

    /** Returns when a chunk may pass. */
    void pass(Way way) {
        awaitWhole(EnumSet.of(way));
        LockSupport.parkNanos(delay.toNanos());
        awaitWhole(EnumSet.of(way));
    }

    /** Returns when neither way is cut. */
    void awaitWhole() {
        awaitWhole(EnumSet.allOf(Way.class));
    }

    /** Returns when none of these ways is cut. */
    synchronized void awaitWhole(Set<Way> ways) {
        while (ways.stream().anyMatch(cut::contains)) {
            try {
                wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted on a link", e);
            }
        }
    }
}
