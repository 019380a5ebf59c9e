package io.rowlock.broker.cluster.undo;

import static io.rowlock.broker.cluster.image.FieldType.BOOLEAN;
import static io.rowlock.broker.cluster.image.FieldType.ID;
import static io.rowlock.broker.cluster.image.FieldType.INT;
import static io.rowlock.broker.cluster.image.FieldType.LONG;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.config.HiddenConfig;
import io.rowlock.broker.config.topic.TopicConfigs;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What remains of a deleted topic, until a topic has its name again.
 *
 * @param restorableUntilMillis until then, nothing auto-creates the topic. 0 unless it had SQL consumers
 * @param next the start of the next topic with this name
 * @param hadPositions whether an attached database may have had a position in the topic
 * @param partitions 0 if release 1.2.0 has deleted the topic, which stored neither this nor the following fields
 * @param settings the topic's own
 */
public record DeletedName(
        String name,
        UUID formerId,
        long deletedAtMillis,
        long restorableUntilMillis,
        TopicStart next,
        boolean hadPositions,
        int partitions,
        int replicationFactor,
        Map<String, String> settings) {

    /** A week also covers the producers that run only now and then. */
    private static final long RECENT_MILLIS = Duration.ofDays(7).toMillis();

    /** One line for each setting. No valid value has a line break. */
    private static final FieldType<Map<String, String>> SETTINGS = new FieldType<>(
            text -> text.lines()
                    .map(line -> line.split("=", 2))
                    .filter(parts -> parts.length == 2)
                    .collect(Collectors.toUnmodifiableMap(parts -> parts[0], parts -> parts[1])),
            values -> values.entrySet().stream()
                    .map(each -> each.getKey() + "=" + each.getValue())
                    .sorted()
                    .collect(Collectors.joining("\n")));

    private static final Layout<String> KEY = Layout.of("topic", TEXT);

    private static final Layout<DeletedName> VALUE = Layout.of(f -> new DeletedName(
            f.key(KEY, DeletedName::name),
            f.field("formerId", ID, DeletedName::formerId),
            f.field("deletedAt", LONG, DeletedName::deletedAtMillis),
            f.field("restorableUntil", LONG, DeletedName::restorableUntilMillis),
            f.field("nextStart", TopicStart.TYPE, DeletedName::next),
            f.optional("hadPositions", BOOLEAN, DeletedName::hadPositions, true),
            f.optional("partitions", INT, DeletedName::partitions, 0),
            f.optional("replicationFactor", INT, DeletedName::replicationFactor, 0),
            f.optional("settings", SETTINGS, DeletedName::settings, Map.<String, String>of())));

    /** By name. */
    public static final EntryKind<Map<String, DeletedName>> STORED =
            new EntryKind<>("deleted-name", rows -> VALUE.decodeAll(KEY, rows));

    private static final int STORED_MAX = 10_000;

    /** Describes a topic that is about to be deleted. Its throttles belong to its replicas, and end with them. */
    public static DeletedName of(
            TopicInfo topic, long deletedAtMillis, long restorableUntilMillis, TopicStart next, boolean hadPositions) {
        Map<String, String> settings = HiddenConfig.settingsOf(topic.configs());
        settings.remove(TopicConfigs.LEADER_REPLICATION_THROTTLED_REPLICAS.name());
        settings.remove(TopicConfigs.FOLLOWER_REPLICATION_THROTTLED_REPLICAS.name());
        return new DeletedName(
                topic.name(),
                topic.id(),
                deletedAtMillis,
                restorableUntilMillis,
                next,
                hadPositions,
                topic.partitions().size(),
                topic.partitions().get(0).targetReplicas().size(),
                Map.copyOf(settings));
    }

    /** Null unless the topic was deleted so recently that its auto-creation takes its former partitions and settings. */
    public static @Nullable DeletedName recent(MetadataImage image, String name, long nowMillis) {
        DeletedName deleted = image.entries().get(STORED).get(name);
        return deleted != null && deleted.partitions > 0 && nowMillis - deleted.deletedAtMillis < RECENT_MILLIS
                ? deleted
                : null;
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
        entries.update(STORED, VALUE.encodeAll(names), Set.of());
        if (entries.get(STORED).size() <= STORED_MAX) {
            return;
        }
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
