package io.rowlock.node.rebuild;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.log.check.LogFormats;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One topic of a rebuild: its entry in the newest snapshot, if it has one, and its partition directories. */
final class TopicPlan {

    /** Replaces settings that may be wrong, so that neither retention nor compaction removes a record. */
    static final Map<String, String> RETAIN_EVERYTHING =
            Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1");

    private final UUID id;
    private final String name;
    private final @Nullable TopicInfo stored;
    /** The nodes that have a directory, by partition. */
    private final NavigableMap<Integer, List<Integer>> holders = new TreeMap<>();

    private final Map<Integer, Integer> checkpointedEpochs = new HashMap<>();
    private long newestHolderVersion;

    TopicPlan(UUID id, String name, @Nullable TopicInfo stored) {
        this.id = id;
        this.name = name;
        this.stored = stored;
    }

    void add(Inventory holder, Inventory.Replica replica) {
        holders.computeIfAbsent(replica.partition(), any -> new ArrayList<>()).add(holder.nodeId());
        checkpointedEpochs.merge(replica.partition(), replica.leaderEpoch(), Math::max);
        // A directory without a version may be newer than any snapshot.
        newestHolderVersion = Math.max(newestHolderVersion, holder.seen() == null ? Long.MAX_VALUE : holder.version());
    }

    String name() {
        return name;
    }

    /** The id as Kafka's tools print it. */
    String idText() {
        return LogFormats.text(id);
    }

    /** The topic as the newest snapshot has it; null if only its directories are known. */
    @Nullable
    TopicInfo stored() {
        return stored;
    }

    Set<Integer> holders() {
        Set<Integer> nodes = new TreeSet<>();
        holders.values().forEach(nodes::addAll);
        return nodes;
    }

    boolean hasDirectory(int partition) {
        return holders.containsKey(partition);
    }

    /** Whether a node that has one of its directories has seen metadata after this version. */
    boolean isHeldAfter(long version) {
        return newestHolderVersion > version;
    }

    /**
     * Builds the topic. A node that has a directory and is not a stored replica joins during the recovery.
     *
     * <p>A topic whose settings are unknown may have been sealed, or be a mirror topic. It is sealed, or two clusters could accept its
     * writes.
     *
     * @param absentNodes the nodes without an inventory, which may hold the partitions that no other node has
     */
    TopicInfo build(boolean snapshotCurrent, List<Integer> absentNodes) {
        List<PartitionInfo> known = stored == null ? List.of() : stored.partitions();
        int count = Math.max(known.size(), holders.isEmpty() ? 0 : holders.lastKey() + 1);
        List<PartitionInfo> partitions = IntStream.range(0, count)
                .mapToObj(index -> MetadataSnapshot.partition(
                        index,
                        Math.max(
                                index < known.size() ? known.get(index).leaderEpoch() : 0,
                                checkpointedEpochs.getOrDefault(index, 0)),
                        index < known.size() ? known.get(index).replicas() : deriveReplicas(index, absentNodes)))
                .toList();
        Map<String, String> settings = new HashMap<>(stored == null ? Map.of() : stored.configs());
        if (stored == null || !snapshotCurrent) {
            settings.putAll(RETAIN_EVERYTHING);
            if (!TopicNames.isInternal(name) && !LinkedTopic.isLinked(settings)) {
                settings = LinkedTopic.withSeal(settings, true);
            }
        }
        return new TopicInfo(
                id, name, stored == null ? TopicNames.isInternal(name) : stored.internal(), partitions, settings);
    }

    /** Rotates the order, so that the preferred leaders are spread over the nodes. */
    private List<Integer> deriveReplicas(int partition, List<Integer> absentNodes) {
        List<Integer> fallback = absentNodes.isEmpty() ? holders.lastEntry().getValue() : absentNodes;
        List<Integer> replicas = new ArrayList<>(holders.getOrDefault(partition, fallback));
        Collections.rotate(replicas, -(Math.floorMod(id.hashCode(), replicas.size()) + partition));
        return replicas;
    }
}
