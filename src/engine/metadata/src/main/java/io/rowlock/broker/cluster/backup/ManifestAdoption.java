package io.rowlock.broker.cluster.backup;

import static io.rowlock.broker.cluster.image.FieldType.LONG;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The last adoption of a manifest that was far ahead of the metadata, as after a restore of PostgreSQL. A node may still write back a
 * tiered topic that the metadata has lost. Its evicted records would be gone if the manifests had dropped it like a deleted topic.
 */
public final class ManifestAdoption {

    private static final List<String> KEY = List.of("latest");

    private static final Layout<Long> VALUE = Layout.of("keepUntil", LONG);

    /** The wall time until which manifests keep unknown partitions. */
    public static final EntryKind<Long> STORED =
            new EntryKind<>("manifest-adoption", rows -> VALUE.find(rows, KEY).orElse(0L));

    private ManifestAdoption() {}

    /** Whether a manifest keeps the tiered partitions that the image lacks. */
    public static boolean keepsUnknownPartitions(MetadataImage image, long nowMillis) {
        return nowMillis < image.entries().get(STORED);
    }

    public static void keepUnknownPartitions(EntryEditor entries, long untilMillis) {
        entries.update(STORED, Map.of(KEY, VALUE.encode(untilMillis)), Set.of());
    }
}
