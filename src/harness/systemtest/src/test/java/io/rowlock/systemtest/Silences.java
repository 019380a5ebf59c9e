package io.rowlock.systemtest;

import java.util.HashMap;
import java.util.Map;

/** Measures the gaps in several continuous activities. Thread-safe. */
final class Silences {
    private final Map<String, Long> lastHeard = new HashMap<>();
    private final Map<String, Long> longest = new HashMap<>();

    /** Records that the activity made progress. */
    synchronized void heard(String what) {
        long now = System.nanoTime();
        Long before = lastHeard.put(what, now);
        if (before != null) {
            longest.merge(what, now - before, Math::max);
        }
    }

    /** Discards the gaps so far, but not the time of each activity's last progress. */
    synchronized void restart() {
        longest.clear();
    }

    /**
     * The longest gap in milliseconds since the last {@link #restart}, among the activities whose name has this prefix.
     */
    synchronized long longestMillis(String prefix) {
        return longest.entrySet().stream()
                        .filter(silence -> silence.getKey().startsWith(prefix))
                        .mapToLong(Map.Entry::getValue)
                        .max()
                        .orElse(0)
                / 1_000_000;
    }
}
