package io.rowlock.node.rebuild;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.TimelinePosition;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The part of one data directory that a rebuild needs.
 *
 * @param clusterId null if no file of the directory names the cluster
 * @param seen the newest metadata version that the node has recorded
 * @param knownNodes the nodes that may hold replicas, as far as this node knew
 * @param snapshot null if it is missing or damaged
 * @param snapshotMaintained whether the process that recorded {@code seen} also updated the snapshot
 * @param unreadable a description of each damaged file
 */
public record Inventory(
        int nodeId,
        String directoryId,
        @Nullable String clusterId,
        @Nullable TimelinePosition seen,
        Set<Integer> knownNodes,
        @Nullable MetadataImage snapshot,
        boolean snapshotMaintained,
        List<Replica> replicas,
        List<String> unreadable) {

    /**
     * A partition directory.
     *
     * @param leaderEpoch the last one in its checkpoint file, or 0
     */
    record Replica(String topic, UUID topicId, int partition, int leaderEpoch) {}

    /** The newest metadata version that any file of the directory shows; 0 if none does. */
    long version() {
        return Math.max(seen == null ? 0 : seen.version(), snapshot == null ? 0 : snapshot.version());
    }
}
