package io.rowlock.broker.erasure;

import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * How far the deletions of one scope are final. A scope is {@link #TOPICS}, {@link #TRIMS}, or the id of a topic for its tombstones.
 *
 * @param finalBefore what was deleted before this time is in no file and no object. -1 until then
 * @param erasedBefore likewise, except for earlier backups
 * @param waitsFor what delays the next erasure, or empty
 * @param location the bucket that the times apply to, or empty
 * @param ends where each partition ended at the last erasure. One that still ends there needs no new upload
 * @param uncollected the erased times that become final, by the last generation that the collector must pass for them
 */
public record DeletionState(
        long finalBefore,
        long erasedBefore,
        String waitsFor,
        String location,
        List<String> ends,
        NavigableMap<Long, Long> uncollected) {

    public static final String TOPICS = "topic";
    public static final String TRIMS = "trim";

    /** {@code [scope] -> [final, erased, waits for, location, ends, generation, time, generation, time...]}. */
    public static final EntryKind<Map<String, DeletionState>> STORED = new EntryKind<>(
            "deletion",
            rows -> rows.entrySet().stream()
                    .collect(Collectors.toUnmodifiableMap(row -> row.getKey().get(0), row -> decode(row.getValue()))));

    private static final int UNCOLLECTED_MAX = 16;

    static DeletionState of(MetadataImage image, String scope, String location) {
        DeletionState stored = image.entries().get(STORED).get(scope);
        return stored != null && stored.location.equals(location)
                ? stored
                : new DeletionState(-1, -1, "", location, List.of(), new TreeMap<>());
    }

    private static DeletionState decode(List<String> row) {
        NavigableMap<Long, Long> uncollected = new TreeMap<>();
        for (int i = 5; i < row.size(); i += 2) {
            uncollected.put(Long.valueOf(row.get(i)), Long.valueOf(row.get(i + 1)));
        }
        return new DeletionState(
                Long.parseLong(row.get(0)),
                Long.parseLong(row.get(1)),
                row.get(2),
                row.get(3),
                row.get(4).isEmpty() ? List.of() : List.of(row.get(4).split(",", -1)),
                uncollected);
    }

    List<String> encode() {
        List<String> row = new ArrayList<>(List.of(
                Long.toString(finalBefore), Long.toString(erasedBefore), waitsFor, location, String.join(",", ends)));
        uncollected.forEach((generation, time) -> row.addAll(List.of(generation.toString(), time.toString())));
        return row;
    }

    DeletionState waitingFor(String obstacle) {
        return new DeletionState(finalBefore, erasedBefore, obstacle, location, ends, uncollected);
    }

    DeletionState erased(long before, long generation, List<String> nextEnds) {
        NavigableMap<Long, Long> next = new TreeMap<>(uncollected);
        if (next.size() == UNCOLLECTED_MAX) {
            // Dropping the time that is closest to its predecessor keeps the others evenly spread.
            next.remove(Collections.min(
                    next.tailMap(next.firstKey(), false).keySet(),
                    Comparator.comparing(key -> key - Objects.requireNonNull(uncollected.lowerKey(key)))));
        }
        next.put(generation, before);
        return new DeletionState(finalBefore, before, "", location, nextEnds, next);
    }

    DeletionState collectedBelow(long generation) {
        Map.Entry<Long, Long> last = uncollected.lowerEntry(generation);
        return last == null
                ? this
                : new DeletionState(
                        last.getValue(),
                        erasedBefore,
                        waitsFor,
                        location,
                        ends,
                        new TreeMap<>(uncollected.tailMap(generation)));
    }
}
