package io.rowlock.broker.cluster.membership;

import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether this node has joined all of its ISRs since its latest registration. A rolling restart waits for that.
 *
 * <p>The node then stays ready even if it falls behind. It is still useful to clients, and otherwise all nodes could
 * become unready at once. Thread-safe.
 */
public final class IsrReadiness {

    private static final long NEVER = -1;

    private final int nodeId;
    private final Supplier<MetadataImage> image;
    private final LongSupplier brokerEpoch;
    private final Predicate<PartitionId> offline;
    /** The broker epoch under which the node became ready. */
    private volatile long readyEpoch = NEVER;

    /**
     * @param brokerEpoch the epoch of the node's current registration
     * @param offline whether a local replica has failed. The metadata may still show the state of the previous process
     */
    public IsrReadiness(
            int nodeId, Supplier<MetadataImage> image, LongSupplier brokerEpoch, Predicate<PartitionId> offline) {
        this.nodeId = nodeId;
        this.image = image;
        this.brokerEpoch = brokerEpoch;
        this.offline = offline;
    }

    /** Returns why the node is not ready, or null if it is. Scans all partitions until the node is ready. */
    public @Nullable String notReadyReason() {
        long registration = brokerEpoch.getAsLong();
        if (readyEpoch == registration) {
            return null;
        }
        MetadataImage current = image.get();
        NodeInfo self = current.node(nodeId);
        if (self == null || self.brokerEpoch() != registration) {
            return "the metadata does not show this node's registration yet";
        }
        int behind = 0;
        int leader = 0;
        for (TopicInfo topic : current.topics()) {
            for (PartitionInfo partition : topic.partitions()) {
                if (isBehind(current, partition) && !offline.test(new PartitionId(topic.id(), partition.index()))) {
                    leader = behind == 0 ? partition.leader() : leader;
                    behind++;
                }
            }
        }
        if (behind > 0) {
            // Health checks need no login, so this names no topic.
            return (Demotion.isDemoted(current, nodeId) ? "the node is demoted, and has " : "")
                    + "replicas that are not in sync yet: " + behind + ", such as one that node " + leader + " leads";
        }
        readyEpoch = registration;
        return null;
    }

    /**
     * Ignores a partition without a serving leader, because a rolling restart may start that leader only after this
     * node. Ignores a replica that a reassignment is adding, because the partition does not depend on it yet. The
     * caller ignores offline replicas, which wait for an operator.
     */
    private boolean isBehind(MetadataImage current, PartitionInfo partition) {
        if (!partition.replicas().contains(nodeId)
                || partition.inSyncReplicas().contains(nodeId)
                || partition.addingReplicas().contains(nodeId)) {
            return false;
        }
        NodeInfo leader = current.node(partition.leader());
        return leader != null && leader.isServing();
    }
}
