package io.rowlock.broker.cluster.undo;

import static io.rowlock.broker.cluster.image.FieldType.ID;
import static io.rowlock.broker.cluster.image.FieldType.LONG;

import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The ids of the last deleted topics. A node that was down needs them to tell the directory of a deleted topic from that of a topic
 * which a restore of PostgreSQL has lost.
 */
public final class DeletedTopicIds {

    private static final Layout<UUID> KEY = Layout.of("topicId", ID);
    private static final Layout<Long> VALUE = Layout.of("deletedAt", LONG);

    /** The time of each deletion. */
    public static final EntryKind<Map<UUID, Long>> STORED =
            new EntryKind<>("deleted-topic", rows -> VALUE.decodeAll(KEY, rows));

    private static final int STORED_MAX = 10_000;

    private DeletedTopicIds() {}

    /** False for a topic that a recovery has written back after its deletion. */
    public static boolean contains(MetadataImage image, UUID topicId) {
        return image.topic(topicId) == null && image.entries().get(STORED).containsKey(topicId);
    }

    /** Beyond the limit, it forgets the oldest deletions. */
    public static void add(EntryEditor entries, Collection<DeletedName> deleted) {
        if (!entries.get(FeatureLevels.FINALIZED).isEnabled(Feature.SAFE_DEFAULTS)) {
            return;
        }
        Map<List<String>, List<String>> rows = new HashMap<>();
        deleted.forEach(each -> rows.put(KEY.encode(each.formerId()), VALUE.encode(each.deletedAtMillis())));
        entries.update(STORED, rows, Set.of());
        Map<UUID, Long> all = entries.get(STORED);
        if (all.size() > STORED_MAX) {
            Set<List<String>> oldest = all.entrySet().stream()
                    .sorted(Map.Entry.<UUID, Long>comparingByValue()
                            .thenComparing(Map.Entry.<UUID, Long>comparingByKey()))
                    .limit(all.size() - STORED_MAX)
                    .map(each -> KEY.encode(each.getKey()))
                    .collect(Collectors.toSet());
            entries.update(STORED, Map.of(), oldest);
        }
    }
}
