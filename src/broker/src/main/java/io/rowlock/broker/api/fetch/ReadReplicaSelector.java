package io.rowlock.broker.api.fetch;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.partition.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Where a consumer is that names its rack, and which replica is near it (KIP-392), as Kafka's {@code RackAwareReplicaSelector}
 * has it. For one request; any thread.
 */
final class ReadReplicaSelector {

    /** No other replica is nearer than this one. */
    static final int NONE = -1;

    private final Supplier<MetadataImage> image;
    private final int nodeId;
    private final String listener;
    private final String rack;
    private final boolean redirects;

    /**
     * @param nodeId this node
     * @param listener on which the consumer reaches the nodes
     * @param sendsAway whether this node, where it leads, sends consumers to a nearer replica
     */
    ReadReplicaSelector(Supplier<MetadataImage> image, int nodeId, String listener, String rack, boolean sendsAway) {
        this.image = image;
        this.nodeId = nodeId;
        this.listener = listener;
        this.rack = rack;
        this.redirects = sendsAway;
    }

    /**
     * The node that the consumer is to read from instead of this one, which leads: one in its rack, in sync, whose log has that
     * offset; else {@link #NONE}. Of several it is the same one for the same partition, and another for the next.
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
