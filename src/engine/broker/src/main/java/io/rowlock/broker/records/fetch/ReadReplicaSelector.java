package io.rowlock.broker.records.fetch;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.partition.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Selects a read replica in the consumer's rack (KIP-392), like Kafka's {@code RackAwareReplicaSelector}. One instance
 * per request; usable on any thread.
 */
final class ReadReplicaSelector {

    /** There is no preferred read replica: the consumer stays on this node. */
    static final int NONE = -1;

    private final Supplier<MetadataImage> image;
    private final int nodeId;
    private final String listener;
    private final String rack;
    private final boolean redirects;

    /**
     * @param nodeId this node
     * @param listener the listener through which the consumer reaches the nodes
     * @param redirects whether this node, as a leader, redirects consumers
     */
    ReadReplicaSelector(Supplier<MetadataImage> image, int nodeId, String listener, String rack, boolean redirects) {
        this.image = image;
        this.nodeId = nodeId;
        this.listener = listener;
        this.rack = rack;
        this.redirects = redirects;
    }

    /**
     * Returns an in-sync follower in the consumer's rack whose log has the offset, or {@link #NONE}. The choice is
     * stable for a partition, and rotates across partitions.
     */
    int preferredReadReplica(Partition partition, long offset) {
        if (!redirects) {
            return NONE;
        }
        MetadataImage now = image.get();
        if (isInRack(now, nodeId)) {
            return NONE;
        }
        List<Integer> near = new ArrayList<>();
        partition.inSyncFollowers().forEach((follower, logStart) -> {
            if (logStart <= offset && isInRack(now, follower)) {
                near.add(follower);
            }
        });
        return near.isEmpty() ? NONE : near.get(partition.key().index() % near.size());
    }

    private boolean isInRack(MetadataImage now, int id) {
        NodeInfo node = now.node(id);
        return node != null
                && node.isServing()
                && rack.equals(node.rack())
                && node.endpoints().containsKey(listener);
    }
}
