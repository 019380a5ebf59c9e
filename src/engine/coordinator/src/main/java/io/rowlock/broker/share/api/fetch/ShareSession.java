package io.rowlock.broker.share.api.fetch;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.coordinator.store.share.SharePartitionKey;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** A member's partitions on this node. The lock of {@link ShareSessions} guards the mutable fields. */
final class ShareSession {
    /** Identifies a session. */
    record Member(String groupId, String memberId) {
        SharePartitionKey keyOf(PartitionId partition) {
            return new SharePartitionKey(groupId, partition.topicId(), partition.index());
        }
    }

    final Member member;

    /** The sessions of the connection that opened this one. */
    final Set<ShareSession> siblings;

    /** Each value says whether the partition has not been fetched since it was added. */
    final Map<PartitionId, Boolean> partitions = new LinkedHashMap<>();

    int nextEpoch = 1;
    long usedAtNanos;

    /** Ends the session's latest fetch. */
    Runnable abortFetch = () -> {};

    ShareSession(Member member, Set<ShareSession> siblings) {
        this.member = member;
        this.siblings = siblings;
    }
}
