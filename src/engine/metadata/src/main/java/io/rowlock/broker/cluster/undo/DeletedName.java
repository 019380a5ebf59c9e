package io.rowlock.broker.cluster.undo;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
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

    /** By name: {@code [name] -> [topic id, deleted at, restorable until, next start]}. */
    public static final EntryKind<Map<String, DeletedName>> STORED = new EntryKind<>(
            "deleted-name",
            rows -> rows.entrySet().stream()
                    .map(row -> decode(row.getKey().get(0), row.getValue()))
                    .collect(Collectors.toUnmodifiableMap(DeletedName::name, each -> each)));

    private static final int STORED_MAX = 10_000;

    private static DeletedName decode(String name, List<String> value) {
        return new DeletedName(
                name,
                UUID.fromString(value.get(0)),
                Long.parseLong(value.get(1)),
                Long.parseLong(value.get(2)),
                TopicStart.parse(value.get(3)));
    }

    /** Null unless the topic is deleted, had SQL consumers, and can still be restored. */
    public static @Nullable DeletedName awaitingRestore(MetadataImage image, String name, long nowMillis) {
        DeletedName deleted = image.entries().get(STORED).get(name);
        return deleted != null && nowMillis < deleted.restorableUntilMillis && image.topic(name) == null
                ? deleted
                : null;
    }

    /** Beyond the limit, it forgets the oldest deletions. */
    public static void store(EntryEditor entries, Collection<DeletedName> names) {
        entries.update(
                STORED,
                names.stream()
                        .collect(Collectors.toMap(
                                each -> List.of(each.name),
                                each -> List.of(
                                        each.formerId.toString(),
                                        Long.toString(each.deletedAtMillis),
                                        Long.toString(each.restorableUntilMillis),
                                        each.next.format()))),
                Set.of());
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
        entries.update(STORED, Map.of(), names.stream().map(List::of).collect(Collectors.toSet()));
    }
}
