package io.rowlock.broker.cluster.store;

import static io.rowlock.broker.cluster.image.FieldType.LONG;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The first producer id of the current timeline, or 0 if the store was never restored. No coordinator serves a lower id. */
public final class ProducerIdFloor {

    private static final List<String> KEY = List.of("latest");

    private static final Layout<Long> VALUE = Layout.of("floor", LONG);

    public static final EntryKind<Long> STORED =
            new EntryKind<>("producer-id-floor", rows -> VALUE.find(rows, KEY).orElse(0L));

    private ProducerIdFloor() {}

    public static long of(MetadataImage image) {
        return image.entries().get(STORED);
    }

    public static void set(EntryEditor entries, long floor) {
        entries.update(STORED, Map.of(KEY, VALUE.encode(floor)), Set.of());
    }

    /** Identifies the timeline, because only a restore changes the floor. */
    public static long timeline(MetadataImage image) {
        return of(image);
    }
}
