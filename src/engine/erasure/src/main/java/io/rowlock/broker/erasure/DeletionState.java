package io.rowlock.broker.erasure;

import static io.rowlock.broker.cluster.image.FieldType.LONG;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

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

    private static final Layout<String> KEY = Layout.of("scope", TEXT);

    private static final Layout<DeletionState> VALUE = Layout.of(f -> new DeletionState(
            f.field("finalBefore", LONG, DeletionState::finalBefore),
            f.field("erasedBefore", LONG, DeletionState::erasedBefore),
            f.field("waitsFor", TEXT, DeletionState::waitsFor),
            f.field("location", TEXT, DeletionState::location),
            f.field("ends", TEXT.list(), DeletionState::ends),
            new TreeMap<>(f.map(Layout.pair("generation", LONG, "erasedBefore", LONG), DeletionState::uncollected))));

    /** By scope. */
    public static final EntryKind<Map<String, DeletionState>> STORED =
            new EntryKind<>("deletion", rows -> VALUE.decodeAll(KEY, rows));

    private static final int UNCOLLECTED_MAX = 16;

    static DeletionState of(MetadataImage image, String scope, String location) {
        DeletionState stored = image.entries().get(STORED).get(scope);
        return stored != null && stored.location.equals(location)
                ? stored
                : new DeletionState(-1, -1, "", location, List.of(), new TreeMap<>());
    }

    List<String> encode() {
        return VALUE.encode(this);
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
