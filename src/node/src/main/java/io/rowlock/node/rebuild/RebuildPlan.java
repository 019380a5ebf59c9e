package io.rowlock.node.rebuild;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which topics a rebuild restores, from the newest snapshot and the partition directories. Does no I/O.
 *
 * @param restored sorted by name
 * @param leftOut topics that have directories, but were deleted or are skipped
 * @param conflicts groups of restored topics that share a name or an id; the operator must skip all but one of each
 */
record RebuildPlan(
        Directories directories, List<TopicPlan> restored, List<TopicPlan> leftOut, List<List<TopicPlan>> conflicts) {

    private record Key(UUID id, String name) {}

    /** @param skipped names or ids of topics */
    static RebuildPlan of(Directories directories, Set<String> skipped) {
        MetadataImage snapshot = directories.snapshot();
        Map<Key, TopicPlan> topics = collect(directories, snapshot);
        boolean current = directories.isSnapshotCurrent();
        Map<Boolean, List<TopicPlan>> bySkip = topics.values().stream()
                .sorted(Comparator.comparing(TopicPlan::name).thenComparing(TopicPlan::idText))
                .collect(Collectors.partitioningBy(topic -> skipped.contains(topic.name())
                        || skipped.contains(topic.idText())
                        || isDeleted(topic, snapshot, current, topics)));
        List<TopicPlan> restored = bySkip.getOrDefault(false, List.of());
        List<List<TopicPlan>> conflicts = Stream.concat(
                        duplicates(restored, topic -> TopicInfo.collisionKey(topic.name())),
                        duplicates(restored, TopicPlan::idText))
                .toList();
        return new RebuildPlan(directories, restored, bySkip.getOrDefault(true, List.of()), conflicts);
    }

    private static Map<Key, TopicPlan> collect(Directories directories, MetadataImage snapshot) {
        Map<Key, TopicPlan> topics = new HashMap<>();
        for (TopicInfo topic : snapshot.topics()) {
            topics.put(new Key(topic.id(), topic.name()), new TopicPlan(topic.id(), topic.name(), topic));
        }
        for (Inventory inventory : directories.all()) {
            for (Inventory.Replica replica : inventory.replicas()) {
                topics.computeIfAbsent(
                                new Key(replica.topicId(), replica.topic()),
                                key -> new TopicPlan(key.id(), key.name(), null))
                        .add(inventory, replica);
            }
        }
        return topics;
    }

    /** A node keeps the directories of a topic that was deleted while the node was down. In doubt the topic is restored. */
    private static boolean isDeleted(
            TopicPlan topic, MetadataImage snapshot, boolean snapshotCurrent, Map<Key, TopicPlan> topics) {
        if (topic.stored() != null) {
            return false;
        }
        TopicInfo namesake = snapshot.topic(topic.name());
        TopicPlan successor = namesake == null ? null : topics.get(new Key(namesake.id(), namesake.name()));
        return !topic.isHeldAfter(snapshot.version())
                || (snapshotCurrent && successor != null && !successor.holders().isEmpty());
    }

    private static Stream<List<TopicPlan>> duplicates(Collection<TopicPlan> topics, Function<TopicPlan, String> key) {
        return topics.stream().collect(Collectors.groupingBy(key, TreeMap::new, Collectors.toList())).values().stream()
                .filter(group -> group.size() > 1);
    }

    /** The topics to write, in the order of {@link #restored}. */
    List<TopicInfo> topics() {
        boolean current = directories.isSnapshotCurrent();
        List<Integer> absent = new ArrayList<>(directories.lostNodes());
        absent.addAll(directories.awaitedNodes());
        return restored.stream().map(topic -> topic.build(current, absent)).toList();
    }

    /** The metadata to write. Its version is that of the snapshot, up to which the leader epochs are known. */
    MetadataImage image(String clusterId) {
        MetadataImage snapshot = directories.snapshot();
        return MetadataSnapshot.image(
                clusterId, snapshot.version(), topics(), snapshot.brokerOverrides(), snapshot.entries());
    }
}
