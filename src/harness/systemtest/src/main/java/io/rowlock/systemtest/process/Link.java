package io.rowlock.systemtest.process;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** The way from one process to another, of the connections that the first one opens. Thread-safe. */
public final class Link {
    /** What passes over a link. */
    public enum Way {
        /** From who opened the connection. */
        REQUESTS,
        /** To who opened the connection. */
        ANSWERS
    }

    private final Set<Way> cut = EnumSet.noneOf(Way.class);
    private volatile Duration delay = Duration.ZERO;

    /** Nothing passes any more, and nobody is told: what is sent waits, as in a network that swallows packets. */
    public synchronized void cut() {
        cut.addAll(EnumSet.allOf(Way.class));
    }

    /** As {@link #cut()}, but what goes the other way still arrives. No new connection is opened. */
    public synchronized void cut(Way way) {
        cut.add(way);
    }

    /** Each way takes so much longer. */
    public void delay(Duration longer) {
        delay = longer;
    }

    /** All passes again, without delay. */
    public synchronized void heal() {
        cut.clear();
        delay = Duration.ZERO;
        notifyAll();
    }

    /** Returns when a chunk may go on. */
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
