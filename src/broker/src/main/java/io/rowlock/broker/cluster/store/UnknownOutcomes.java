package io.rowlock.broker.cluster.store;

import io.rowlock.ports.Clock;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Changes whose answer from the store was lost, or comes too late, so that it is unknown whether they were made: kept for a
 * while, so that a client that tries again is recognised and not told that its own topic is in its way, or that what it deleted
 * never was. At most {@value #ENTRIES_MAX}, the oldest go first. Thread-safe; written only when the store fails.
 */
public final class UnknownOutcomes<V> {

    /** Twice the topics of the largest CreateTopics request: a failed call may have committed any of its batches. */
    public static final int ENTRIES_MAX = 20_000;

    /** As long as an admin client tries by default (its {@code default.api.timeout.ms}), and a bit. */
    public static final Duration RETENTION = Duration.ofSeconds(90);

    private record Entry<V>(V value, long untilNanos) {}

    private final Clock clock;
    /** Oldest first. */
    private final Map<String, Entry<V>> entries = new LinkedHashMap<>();

    public UnknownOutcomes(Clock clock) {
        this.clock = clock;
    }

    /** Keeps what a client is to find that tries the change of {@code name} again. */
    public synchronized void remember(String name, V value) {
        long now = clock.monotonicNanos();
        entries.remove(name);
        Iterator<Entry<V>> oldest = entries.values().iterator();
        while (oldest.hasNext() && (oldest.next().untilNanos() - now <= 0 || entries.size() >= ENTRIES_MAX)) {
            oldest.remove();
        }
        entries.put(name, new Entry<>(value, now + RETENTION.toNanos()));
    }

    /** What was kept of that name; null if nothing was, or too long ago. */
    public synchronized @Nullable V find(String name) {
        Entry<V> entry = entries.get(name);
        return entry == null || entry.untilNanos() - clock.monotonicNanos() <= 0 ? null : entry.value();
    }

    /** The outcome is known, or told. */
    public synchronized void forget(String name) {
        entries.remove(name);
    }
}
