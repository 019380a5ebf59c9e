package io.rowlock.broker.cluster.backup;

import static io.rowlock.broker.cluster.image.FieldType.BOOLEAN;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The backup from which {@code rowlock restore} created this cluster.
 *
 * @param finished false while the command copies the objects. No node may start until then
 */
public record RestoreOrigin(String clusterId, ManifestId manifest, boolean finished) {

    private static final List<String> KEY = List.of("latest");

    private static final Layout<RestoreOrigin> VALUE = Layout.of(f -> new RestoreOrigin(
            f.field("clusterId", TEXT, RestoreOrigin::clusterId),
            f.field("manifest", ManifestId.TYPE, RestoreOrigin::manifest),
            f.field("finished", BOOLEAN, RestoreOrigin::finished)));

    public static final EntryKind<Optional<RestoreOrigin>> STORED =
            new EntryKind<>("restored-from", rows -> VALUE.find(rows, KEY));

    public static RestoreOrigin decode(List<String> value) {
        return VALUE.decode(value);
    }

    /**
     * Whether the cluster was restored, and some partition may still have its records only in the bucket. A backup is complete only once
     * every partition has a leader that has downloaded them.
     */
    public static boolean needsBucket(MetadataImage image) {
        return image.entries()
                .get(STORED)
                .filter(origin -> BackupState.in(image).recoverableAtMillis()
                        <= origin.manifest().startedAtMillis())
                .isPresent();
    }

    public void storeIn(EntryEditor entries) {
        entries.update(STORED, Map.of(KEY, VALUE.encode(this)), Set.of());
    }
}
