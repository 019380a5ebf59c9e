package io.rowlock.broker.cluster.loss;

import static io.rowlock.broker.cluster.image.FieldType.ID;
import static io.rowlock.broker.cluster.image.FieldType.INT;
import static io.rowlock.broker.cluster.image.FieldType.LONG;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The point at which a restore or a failover has continued a topic without its last records. A position that an application has
 * stored before that time belongs to the former history. New records take the lost offsets that no {@link OffsetGap} covers.
 *
 * @param topic the topic's name, or empty if the stored entry has none
 * @param formerTopicId the topic's id in the former history
 * @param atMillis no record of the new history is older
 * @param ends by partition, the end of what both histories share. A later partition shares nothing
 * @param firstEpochs by partition, a leader epoch between those of the two histories. Empty after a failover, whose epochs are unrelated
 */
public record Divergence(String topic, UUID formerTopicId, long atMillis, List<Long> ends, List<Integer> firstEpochs) {

    private static final Layout<Map.Entry<UUID, Long>> KEY = Layout.pair("topicId", ID, "restoredAt", LONG);

    private static final Layout<Divergence> VALUE = Layout.of(f -> {
        Map.Entry<UUID, Long> key = f.key(KEY, each -> Map.entry(each.formerTopicId, each.atMillis));
        List<Long> ends = f.field("ends", LONG.list(), Divergence::ends);
        List<Integer> firstEpochs = f.field("firstEpochs", INT.list(), Divergence::firstEpochs);
        String topic = f.optional("topic", TEXT, Divergence::topic, "");
        return new Divergence(topic, key.getKey(), key.getValue(), ends, firstEpochs);
    });

    /** By topic id. {@code v_restored_topics} reads it too. */
    public static final EntryKind<Map<UUID, List<Divergence>>> RESTORED = new EntryKind<>(
            "restored-topic",
            rows -> VALUE.decodeAll(KEY, rows).values().stream()
                    .sorted(Comparator.comparingLong(Divergence::atMillis))
                    .collect(Collectors.groupingBy(Divergence::formerTopicId)));

    /** The end of a partition that a link still copies, and that so continues its former history. */
    public static final long NO_END = Long.MAX_VALUE;

    public long end(int partition) {
        return partition < ends.size() ? ends.get(partition) : 0;
    }

    /** Whether a record with this leader epoch, or -1, may belong to the former history. */
    public boolean mayFollow(int partition, int leaderEpoch) {
        return partition >= firstEpochs.size() || leaderEpoch < firstEpochs.get(partition);
    }

    /** Whether the leader epoch proves that. */
    public boolean follows(int partition, int leaderEpoch) {
        return leaderEpoch >= 0 && partition < firstEpochs.size() && mayFollow(partition, leaderEpoch);
    }

    /** The restores of one topic. */
    public static List<Divergence> restoresOf(MetadataImage image, UUID topicId) {
        return image.entries().get(RESTORED).getOrDefault(topicId, List.of());
    }

    /** The topics of the last restore by name, including those that were deleted since. */
    public static Map<String, Divergence> ofLastRestore(MetadataImage image) {
        long restoredAt = lastRestoreMillis(image);
        Map<String, Divergence> byName = new HashMap<>();
        restores(image).filter(each -> each.atMillis == restoredAt).forEach(each -> byName.put(each.topic, each));
        return byName;
    }

    private static long lastRestoreMillis(MetadataImage image) {
        return restores(image).mapToLong(Divergence::atMillis).max().orElse(-1);
    }

    private static Stream<Divergence> restores(MetadataImage image) {
        return image.entries().get(RESTORED).values().stream().flatMap(List::stream);
    }

    /** By topic name. A topic that was created after a restore shares nothing with a former one of its name. */
    public static Map<String, List<Divergence>> in(MetadataImage image) {
        long restoredAt = lastRestoreMillis(image);
        Map<String, List<Divergence>> all = new HashMap<>();
        for (TopicInfo topic : image.topics()) {
            List<Divergence> own = new ArrayList<>(restoresOf(image, topic.id()));
            RestoredTopic restored = RestoredTopic.of(topic.configs());
            if (restored != null) {
                own.add(restored.divergence(topic.name()));
            }
            LinkedTopic link = LinkedTopic.of(topic.configs());
            long failedOverAt = LinkedTopic.failoverMillis(topic.configs());
            if (link != null && link.state().isFinal() && failedOverAt >= 0) {
                // A position has the local id if a restore has undone an earlier promotion.
                Stream.of(link.sourceTopicId(), topic.id())
                        .forEach(id ->
                                own.add(new Divergence(topic.name(), id, failedOverAt, link.copiedEnds(), List.of())));
            } else if (link == null && own.isEmpty() && restoredAt >= 0) {
                own.add(new Divergence(topic.name(), topic.id(), restoredAt, List.of(), List.of()));
            }
            if (!own.isEmpty()) {
                all.put(topic.name(), own);
            }
        }
        return all;
    }

    /** Adds a restore to the earlier ones, because a database may have missed those too. */
    public static void storeRestored(EntryEditor entries, Map<UUID, Divergence> byTopic) {
        entries.update(RESTORED, VALUE.encodeAll(byTopic.values()), Set.of());
    }
}
