package io.rowlock.broker.cluster.undo;

import static io.rowlock.broker.cluster.image.FieldType.ID;
import static io.rowlock.broker.cluster.image.FieldType.LONG;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What remains of a deleted topic that had SQL consumers, until a topic has its name again.
 *
 * @param restorableUntilMillis until then, nothing auto-creates the topic
 * @param next the start of the next topic with this name
 */
public record DeletedName(
        String name, UUID formerId, long deletedAtMillis, long restorableUntilMillis, TopicStart next) {

    private static final Layout<String> KEY = Layout.of("topic", TEXT);

    private static final Layout<DeletedName> VALUE = Layout.of(f -> new DeletedName(
            f.key(KEY, DeletedName::name),
            f.field("formerId", ID, DeletedName::formerId),
            f.field("deletedAt", LONG, DeletedName::deletedAtMillis),
            f.field("restorableUntil", LONG, DeletedName::restorableUntilMillis),
            f.field("nextStart", TopicStart.TYPE, DeletedName::next)));

    /** By name. */
    public static final EntryKind<Map<String, DeletedName>> STORED =
            new EntryKind<>("deleted-name", rows -> VALUE.decodeAll(KEY, rows));

    private static final int STORED_MAX = 10_000;

    /** Null unless the topic is deleted, had SQL consumers, and can still be restored. */
    public static @Nullable DeletedName awaitingRestore(MetadataImage image, String name, long nowMillis) {
        DeletedName deleted = image.entries().get(STORED).get(name);
        return deleted != null && nowMillis < deleted.restorableUntilMillis && image.topic(name) == null
                ? deleted
                : null;
    }

    /** Beyond the limit, it forgets the oldest deletions. */
    public static void store(EntryEditor entries, Collection<DeletedName> names) {
        entries.update(STORED, VALUE.encodeAll(names), Set.of());
        remove(
                entries,
                entries.get(STORED).values().stream()
                        .sorted(Comparator.comparingLong(DeletedName::deletedAtMillis)
                                .thenComparing(DeletedName::name)
                                .reversed())
                        .skip(STORED_MAX)
                        .map(DeletedName::name)
                        .toList());
    }

    public static void remove(EntryEditor entries, Collection<String> names) {
        entries.update(STORED, Map.of(), names.stream().map(KEY::encode).collect(Collectors.toSet()));
    }
}
