package io.rowlock.broker.records.fetch;

import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionOwner;
import io.rowlock.broker.partition.PartitionOwner.FollowerFetch;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.isr.FollowerSession;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchRequest.FetchPartition;
import io.rowlock.protocol.message.FetchRequest.FetchTopic;
import io.rowlock.protocol.message.FetchRequest.ForgottenTopic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Treats the fetch offsets of followers as acknowledgements. An offset counts only in the current leader epoch, and
 * only if the follower's log has not diverged.
 *
 * <p>Members of the ISR and the ELR never restart their logs. They have every committed record, and a crash during the
 * restart would shorten their log.
 */
final class FollowerAcks {

    /** An epoch that is newer than any leader's. */
    private static final int FUTURE_EPOCH = Integer.MAX_VALUE;

    /** An offset that is below every log start. */
    private static final long OUT_OF_RANGE = -1;

    private final ReplicaManager partitions;

    FollowerAcks(ReplicaManager partitions) {
        this.partitions = partitions;
    }

    /**
     * Passes a request's acknowledgements and removed partitions to the owner threads. Each owner gets one task, in
     * request order.
     *
     * @param session the follower's session
     * @param host the caller's executor
     */
    void process(FollowerSession session, FetchRequest request, long nowNanos, Executor host) {
        Map<PartitionOwner, List<FollowerFetch>> byOwner = new LinkedHashMap<>();
        for (FetchTopic topic : request.topics()) {
            for (FetchPartition requested : topic.partitions()) {
                Partition partition = partitions
                        .find(topic.topicId(), topic.topic(), requested.partition())
                        .partition();
                // Read the view once: the leadership can end at any time, and the leader's log with it.
                PartitionView view = partition == null ? null : partition.view();
                ErrorCode error = view == null
                        ? ErrorCode.NOT_LEADER_OR_FOLLOWER
                        : view.checkLeader(requested.currentLeaderEpoch());
                if (partition != null && view != null && error == ErrorCode.NONE && logMatches(view, requested)) {
                    if (!canCompare(partition, view, requested) && !partition.mayBeElected(session.nodeId())) {
                        // This withdraws its earlier acknowledgements, and makes it restart at the leader's log start.
                        requested.setFetchOffset(OUT_OF_RANGE);
                    }
                    byOwner.computeIfAbsent(partition.owner(), owner -> new ArrayList<>())
                            .add(new FollowerFetch(
                                    partition,
                                    requested.currentLeaderEpoch(),
                                    requested.fetchOffset(),
                                    requested.logStartOffset()));
                } else if (error != ErrorCode.NONE && error != ErrorCode.FENCED_LEADER_EPOCH) {
                    // This offset did not count. If this node becomes leader before it responds, the future epoch makes
                    // the follower fetch again.
                    requested.setCurrentLeaderEpoch(FUTURE_EPOCH);
                }
            }
        }
        byOwner.forEach((owner, fetched) -> owner.onFollowerFetch(session, fetched, nowNanos, host));
        if (!request.forgottenTopicsData().isEmpty()) {
            leave(session, request.forgottenTopicsData(), host);
        }
    }

    private void leave(FollowerSession session, List<ForgottenTopic> forgotten, Executor host) {
        Map<PartitionOwner, List<Partition>> byOwner = new LinkedHashMap<>();
        for (ForgottenTopic topic : forgotten) {
            for (int index : topic.partitions()) {
                Partition partition =
                        partitions.find(topic.topicId(), topic.topic(), index).partition();
                if (partition != null) {
                    byOwner.computeIfAbsent(partition.owner(), owner -> new ArrayList<>())
                            .add(partition);
                }
            }
        }
        byOwner.forEach((owner, left) -> owner.onFollowerLeft(session, left, host));
    }

    /**
     * False if one of the logs has deleted the record before the fetch offset, and with it that record's epoch.
     *
     * <p>A follower that ends at the leader's log start may end with uncommitted records of a former leader, which would stay in its
     * producer state. An empty follower that starts above it may have missed an unclean election. It then
     * lacks the records that a later leader has written below that offset.
     */
    private boolean canCompare(Partition partition, PartitionView view, FetchPartition requested) {
        LogSnapshot leader = view.leaderLog();
        long offset = requested.fetchOffset();
        int epoch = requested.lastFetchedEpoch();
        return offset == leader.startOffset()
                ? epoch < 0 || epoch == leader.epochOf(offset)
                : epoch >= 0
                        || requested.logStartOffset() < offset
                        || (offset <= view.epochStartOffset()
                                && !partitions.isUnclean(partition.key().id()));
    }

    private static boolean logMatches(PartitionView view, FetchPartition requested) {
        return requested.currentLeaderEpoch() >= 0
                && EpochDivergence.of(view.leaderLog(), requested.fetchOffset(), requested.lastFetchedEpoch())
                        instanceof EpochDivergence.Matches;
    }
}
