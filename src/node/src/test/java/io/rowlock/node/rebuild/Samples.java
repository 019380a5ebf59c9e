package io.rowlock.node.rebuild;

import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.store.TimelinePosition;
import io.rowlock.broker.config.BrokerOverrides;
import io.rowlock.node.rebuild.Inventory.Replica;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Snapshots and inventories of a cluster with the nodes 1, 2 and 3. */
final class Samples {

    static final String CLUSTER = "old-cluster";
    static final UUID HISTORY = new UUID(9, 9);
    static final UUID ORDERS = new UUID(1, 1);
    static final UUID OTHER = new UUID(2, 2);
    static final int STORED_EPOCH = 5;
    static final MetadataEntries ENTRIES =
            MetadataEntries.of(Map.of("sample", Map.of(List.of("a", ""), List.of("\"b\""))));
    static final RebuildOptions DEFAULTS = new RebuildOptions(false, Set.of(), Set.of(), Set.of());
    static final BrokerOverrides OVERRIDES =
            new BrokerOverrides(Map.of("log.retention.ms", "-1"), Map.of(2, Map.of("log.retention.bytes", "4096")));

    private Samples() {}

    static TopicInfo topic(UUID id, String name, Map<String, String> settings, List<List<Integer>> replicas) {
        return new TopicInfo(
                id,
                name,
                false,
                IntStream.range(0, replicas.size())
                        .mapToObj(index -> MetadataSnapshot.partition(index, STORED_EPOCH, replicas.get(index)))
                        .toList(),
                settings);
    }

    static MetadataImage snapshot(long version, TopicInfo... topics) {
        return MetadataSnapshot.image(CLUSTER, version, List.of(topics), OVERRIDES, ENTRIES);
    }

    static Replica orders(int partition) {
        return new Replica("orders", ORDERS, partition, 0);
    }

    /** @param snapshot null for a directory that only the first release has used */
    static Inventory node(int id, long seen, @Nullable MetadataImage snapshot, Replica... replicas) {
        return node(id, mark(seen), snapshot, snapshot != null, replicas);
    }

    static Inventory node(
            int id, TimelinePosition seen, @Nullable MetadataImage snapshot, boolean maintained, Replica... replicas) {
        return new Inventory(
                id,
                "directory-" + id,
                seen.clusterId(),
                seen,
                Set.of(1, 2, 3),
                snapshot,
                maintained,
                List.of(replicas),
                List.of());
    }

    static TimelinePosition mark(long version) {
        return new TimelinePosition(CLUSTER, HISTORY, version, new UUID(0, version));
    }

    static RebuildOptions without(Integer... nodes) {
        return new RebuildOptions(false, Set.of(), Set.of(nodes), Set.of());
    }
}
