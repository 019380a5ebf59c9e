package io.rowlock.broker.cluster.membership;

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
 * Whether this node has been in sync with all leaders since it registered last. Whoever stops nodes one after the other waits for
 * that. Once it has been, nothing counts that comes later: a node that fell behind is of no less use to clients, and if all were
 * to step aside at once for such a reason, there would be none. Thread-safe.
 */
public final class IsrReadiness {

    private static final long NEVER = -1;

    private final int nodeId;
    private final Supplier<MetadataImage> image;
    private final LongSupplier brokerEpoch;
    private final Predicate<PartitionId> offline;
    /** The registration under which it had caught up. */
    private volatile long readyEpoch = NEVER;

    /**
     * @param brokerEpoch of the node's present registration
     * @param offline whether this node's replica failed. What the metadata says of that may be of the process before
     */
    public IsrReadiness(
            int nodeId, Supplier<MetadataImage> image, LongSupplier brokerEpoch, Predicate<PartitionId> offline) {
        this.nodeId = nodeId;
        this.image = image;
        this.brokerEpoch = brokerEpoch;
        this.offline = offline;
    }

    /** What the node still has to catch up with, in one sentence; null if nothing. Looks at every partition until then. */
    public @Nullable String notReadyReason() {
        long registration = brokerEpoch.getAsLong();
        if (readyEpoch == registration) {
            return null;
        }
        MetadataImage now = image.get();
        NodeInfo self = now.node(nodeId);
        if (self == null || self.brokerEpoch() != registration) {
            return "the metadata does not show this node's registration yet";
        }
        int behind = 0;
        String first = "";
        for (TopicInfo topic : now.topics()) {
            for (PartitionInfo partition : topic.partitions()) {
                if (isBehind(now, partition) && !offline.test(new PartitionId(topic.id(), partition.index()))) {
                    first = behind == 0
                            ? topic.name() + "-" + partition.index() + ", which node " + partition.leader() + " leads"
                            : first;
                    behind++;
                }
            }
        }
        if (behind > 0) {
            return "replicas that are not in sync yet: " + behind + ", such as " + first;
        }
        readyEpoch = registration;
        return null;
    }

    /**
     * Not where nobody serves what is to be caught up with: it may be this node for which the others wait to be started. Nor where
     * a reassignment brings the replica here, which takes away nothing that is there. A replica that is offline does not count either:
     * it waits for an operator, and everything else that the node has is served meanwhile.
     */
    private boolean isBehind(MetadataImage now, PartitionInfo partition) {
        if (!partition.replicas().contains(nodeId)
                || partition.inSyncReplicas().contains(nodeId)
                || partition.addingReplicas().contains(nodeId)) {
            return false;
        }
        NodeInfo leader = now.node(partition.leader());
        return leader != null && leader.isServing();
    }
}
