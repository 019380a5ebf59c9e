package io.rowlock.broker.cluster.backup;

import static io.rowlock.broker.cluster.image.FieldType.LONG;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.broker.config.topic.TieringConfigs;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The newest manifest that the cluster has published.
 *
 * @param timeline the {@link ProducerIdFloor} at the publication. After a restore of PostgreSQL, the bucket may have newer manifests
 * @param recoverableAtMillis a restore has everything that was committed before this time. -1 until a backup is complete
 * @param bytes of the records that the manifest lists
 * @param problem why the backup is behind or incomplete, or empty
 */
public record BackupState(
        ManifestId manifest,
        long timeline,
        long recoverableAtMillis,
        long bytes,
        String location,
        String problem,
        AuditState audit) {

    /** The cluster has never had a bucket. */
    public static final BackupState NONE = new BackupState(ManifestId.NONE, 0, -1, 0, "", "");

    private static final List<String> KEY = List.of("latest");

    private static final Layout<BackupState> VALUE = Layout.of(f -> new BackupState(
            f.field("manifest", ManifestId.TYPE, BackupState::manifest),
            f.field("timeline", LONG, BackupState::timeline),
            f.field("recoverableAt", LONG, BackupState::recoverableAtMillis),
            f.field("bytes", LONG, BackupState::bytes),
            f.field("location", TEXT, BackupState::location),
            f.field("problem", TEXT, BackupState::problem),
            new AuditState(
                    f.optional("auditCursor", TEXT, state -> state.audit.cursor(), ""),
                    AuditState.parse(f.rest("damaged", TEXT, state -> state.audit.damagedNames())))));

    public static final EntryKind<BackupState> STORED =
            new EntryKind<>("backup", rows -> VALUE.find(rows, KEY).orElse(NONE));

    public BackupState(
            ManifestId manifest, long timeline, long recoverableAtMillis, long bytes, String location, String problem) {
        this(manifest, timeline, recoverableAtMillis, bytes, location, problem, AuditState.NONE);
    }

    public static BackupState in(MetadataImage image) {
        return image.entries().get(STORED);
    }

    /** Whether the bucket may have the only copy of some records. */
    public static boolean holdsEvictedRecords(MetadataImage image) {
        return in(image).exists()
                && image.topics().stream().anyMatch(topic -> TieringConfigs.isEnabled(topic.configs()));
    }

    /** Whether an operator has turned the topic's tiering off. A restore of PostgreSQL can turn it off without that consent. */
    public static boolean dropsEvictedRecords(@Nullable TopicInfo topic) {
        return topic != null
                && !TieringConfigs.isEnabled(topic.configs())
                && Boolean.parseBoolean(topic.configs().get(TieringConfigs.DELETE_ON_DISABLE.name()));
    }

    /** Whether a manifest has been published. */
    public boolean exists() {
        return manifest.number() > 0;
    }

    BackupState withProblem(String where, String text) {
        return new BackupState(manifest, timeline, recoverableAtMillis, bytes, where, text, audit);
    }

    /** The value of the entry. */
    public Map<List<String>, List<String>> rows() {
        return Map.of(KEY, VALUE.encode(this));
    }

    public void storeIn(EntryEditor entries) {
        entries.update(STORED, rows(), Set.of());
    }
}
