package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.PartitionInfo;

/**
 * A partition's row.
 *
 * @param lastInSync the last member of an ISR that is now empty, which an unclean election prefers; or {@link PartitionInfo#NO_LEADER}
 */
public record StoredPartition(PartitionInfo info, int lastInSync) {

    StoredPartition with(PartitionInfo next) {
        return new StoredPartition(next, next.inSyncReplicas().isEmpty() ? lastInSync : PartitionInfo.NO_LEADER);
    }

    /** Remembers the node as the last ISR member, if the ISR is empty. */
    StoredPartition withLastInSync(int nodeId) {
        return info.inSyncReplicas().isEmpty() ? new StoredPartition(info, nodeId) : this;
    }

    StoredPartition withoutLastInSync(int nodeId) {
        return lastInSync == nodeId ? new StoredPartition(info, PartitionInfo.NO_LEADER) : this;
    }
}
