package io.rowlock.node.rebuild;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.TimelinePosition;
import io.rowlock.node.rebuild.RebuildException.Subject;
import io.rowlock.store.jdbc.DatabaseContents;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The inventories of one cluster that have been read so far, and the nodes that are still missing. Immutable. */
final class Directories {

    private final List<Inventory> all;
    private final RebuildOptions options;

    /** @throws RebuildException if the directories do not fit together */
    Directories(List<Inventory> inventories, RebuildOptions options) {
        this.all = inventories.stream()
                .sorted(Comparator.comparingInt(Inventory::nodeId))
                .toList();
        this.options = options;
        for (int i = 0; i < all.size(); i++) {
            for (Inventory other : all.subList(0, i)) {
                requireCompatible(other, all.get(i));
            }
        }
    }

    private static void requireCompatible(Inventory one, Inventory other) {
        String problem = null;
        if (one.clusterId() != null
                && other.clusterId() != null
                && !one.clusterId().equals(other.clusterId())) {
            problem = "The directory of node " + one.nodeId() + " belongs to cluster " + one.clusterId()
                    + ", but that of node " + other.nodeId() + " to cluster " + other.clusterId();
        } else if (one.nodeId() == other.nodeId()) {
            problem = "Two directories have node id " + one.nodeId() + " (directory ids " + one.directoryId() + " and "
                    + other.directoryId() + ")";
        } else if (one.directoryId().equals(other.directoryId())) {
            problem = "Nodes " + one.nodeId() + " and " + other.nodeId() + " have the same directory id "
                    + one.directoryId();
        }
        if (problem != null) {
            throw new RebuildException(
                    Subject.DIRECTORY,
                    problem + ": give each node's own directory and node id. If an earlier run added a wrong directory,"
                            + " start over with DROP TABLE " + DatabaseContents.REBUILD_TABLE + ".");
        }
    }

    /** Adds the inventories of earlier runs. A directory that was read again replaces its earlier inventory. */
    Directories withEarlier(List<Inventory> earlier) {
        List<Inventory> merged = new ArrayList<>(all);
        earlier.stream()
                .filter(old -> all.stream().noneMatch(now -> now.directoryId().equals(old.directoryId())))
                .forEach(merged::add);
        return new Directories(merged, options);
    }

    /** Sorted by node id. */
    List<Inventory> all() {
        return all;
    }

    @Nullable
    String clusterId() {
        return all.stream()
                .map(Inventory::clusterId)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    List<TimelinePosition> positions() {
        return all.stream().flatMap(one -> Stream.ofNullable(one.seen())).toList();
    }

    /** The newest metadata version in any directory. */
    long version() {
        return all.stream().mapToLong(Inventory::version).max().orElse(0);
    }

    /** The newest snapshot, or the empty image. */
    MetadataImage snapshot() {
        return all.stream()
                .flatMap(one -> Stream.ofNullable(one.snapshot()))
                .max(Comparator.comparingLong(MetadataImage::version))
                .orElse(MetadataImage.EMPTY);
    }

    /** Whether a node that followed the metadata to its last known version also updated its snapshot. */
    boolean isSnapshotCurrent() {
        long version = version();
        return all.stream().anyMatch(one -> one.snapshotMaintained() && one.version() == version);
    }

    /** The ids of all nodes that may hold replicas. */
    Set<Integer> nodes() {
        Set<Integer> ids = new TreeSet<>(options.nodes());
        for (Inventory one : all) {
            ids.add(one.nodeId());
            ids.addAll(one.knownNodes());
        }
        snapshot().topics().forEach(topic -> topic.partitions().forEach(partition -> ids.addAll(partition.replicas())));
        return ids;
    }

    /** The nodes whose directories the operator has given up. */
    Set<Integer> lostNodes() {
        Set<Integer> ids = absentNodes();
        ids.retainAll(options.withoutNodes());
        return ids;
    }

    /** The nodes whose directories must be added before the cluster is written. */
    Set<Integer> awaitedNodes() {
        Set<Integer> ids = absentNodes();
        ids.removeAll(options.withoutNodes());
        return ids;
    }

    private Set<Integer> absentNodes() {
        Set<Integer> ids = nodes();
        all.forEach(one -> ids.remove(one.nodeId()));
        return ids;
    }
}
