package io.rowlock.broker.cluster.placement;

import io.rowlock.broker.cluster.image.NodeInfo;
import org.jspecify.annotations.Nullable;

/** The leaders and replicas that {@link ReplicaPlacer} has counted for one node. */
final class NodeLoad {

    final int id;
    final @Nullable String rack;

    /** This node's position in the arrays of the other nodes. */
    final int index;

    /** How often each node follows a partition that this node leads. */
    final int[] followers;

    /** How often each node is the first follower of a partition that this node leads. */
    final int[] firstFollowers;

    // In the topic that is being placed
    int leaders;
    int replicas;

    // In all new partitions of the request
    int requestLeaders;
    int requestReplicas;

    /** A random number that breaks ties. */
    int lot;

    NodeLoad(NodeInfo node, int index, int nodeCount) {
        this.id = node.id();
        this.rack = node.failureDomain();
        this.index = index;
        this.followers = new int[nodeCount];
        this.firstFollowers = new int[nodeCount];
    }

    void addReplicas(int count) {
        replicas += count;
        requestReplicas += count;
    }
}
