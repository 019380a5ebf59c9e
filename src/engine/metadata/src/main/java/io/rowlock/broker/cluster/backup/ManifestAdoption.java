package io.rowlock.broker.cluster.backup;

import static io.rowlock.broker.cluster.image.FieldType.LONG;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.undo.DeletedTopicIds;
import io.rowlock.broker.cluster.undo.TopicRestore;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The last adoption of a manifest that was far ahead of the metadata, as after a restore of PostgreSQL. A node may still write back a
 * tiered topic that the metadata has lost. Its evicted records would be gone if the manifests had dropped it like a deleted topic.
 *
 * <p>Manifests first keep all such partitions for a time. Each topic that is still unknown then becomes a {@link Loss}, and its partitions
 * stay until an operator acknowledges that.
 */
public final class ManifestAdoption {

    private static final List<String> KEY = List.of("latest");

    private static final Layout<Long> VALUE = Layout.of("keepUntil", LONG);

    /** The wall time until which manifests keep all unknown partitions, or 0 once their losses are stored. */
    public static final EntryKind<Long> STORED =
            new EntryKind<>("manifest-adoption", rows -> VALUE.find(rows, KEY).orElse(0L));

    private ManifestAdoption() {}

    /** Whether a manifest keeps the tiered partitions of this topic that the image lacks. */
    public static boolean keepsUnknownPartitions(MetadataImage image, UUID topicId) {
        return image.entries().get(STORED) > 0
                || (image.entries().get(Loss.STORED).containsKey(lossOf(topicId).id())
                        && !DeletedTopicIds.contains(image, topicId));
    }

    /**
     * Ends the time in which manifests keep all unknown partitions, if that is due. It also removes the loss of a topic that has returned.
     *
     * @param listed the topics that the manifest lists
     * @param unknown those of them with tiered partitions that the image lacks
     */
    public static void update(
            EntryEditor entries, MetadataImage image, Set<UUID> listed, Set<UUID> unknown, long nowMillis) {
        Set<String> stored = image.entries().get(Loss.STORED).keySet();
        List<String> returned = stored.isEmpty()
                ? List.of()
                : listed.stream()
                        .filter(id -> !unknown.contains(id))
                        .map(id -> lossOf(id).id())
                        .filter(stored::contains)
                        .toList();
        if (!returned.isEmpty()) {
            Loss.acknowledge(entries, returned);
        }
        long until = entries.get(STORED);
        if (until > 0 && nowMillis >= until) {
            List<Loss> losses = unknown.stream()
                    .filter(id -> !DeletedTopicIds.contains(image, id))
                    .filter(id -> TopicRestore.in(image).stream()
                            .noneMatch(job -> job.topicId().equals(id)))
                    .sorted()
                    .map(ManifestAdoption::lossOf)
                    .toList();
            Loss.report(entries, losses);
            // The list of losses has a limit.
            if (losses.stream().allMatch(loss -> entries.get(Loss.STORED).containsKey(loss.id()))) {
                entries.update(STORED, Map.of(), Set.of(KEY));
            }
        }
    }

    /** A change of this text changes the loss's id, and so deletes the partitions that a stored loss keeps. */
    private static Loss lossOf(UUID topicId) {
        return new Loss(
                "the backup",
                "",
                "The bucket has tiered partitions of the topic with the id " + topicId + ", which PostgreSQL lacks."
                        + " Start the nodes that have them. If you acknowledge this loss instead, their records are deleted.");
    }

    public static void keepUnknownPartitions(EntryEditor entries, long untilMillis) {
        entries.update(STORED, Map.of(KEY, VALUE.encode(untilMillis)), Set.of());
    }
}
