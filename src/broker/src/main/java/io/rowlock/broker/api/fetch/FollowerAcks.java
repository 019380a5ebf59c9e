package io.rowlock.broker.api.fetch;

import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionOwner;
import io.rowlock.broker.partition.PartitionOwner.FollowerFetch;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.isr.FollowerSession;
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
 * What the requests of followers acknowledge: an offset counts only under the epoch of this leader, and only where the
 * follower's log agrees with this one.
 */
final class FollowerAcks {

    /** No leader has it. */
    private static final int FUTURE_EPOCH = Integer.MAX_VALUE;

    private final ReplicaManager partitions;

    FollowerAcks(ReplicaManager partitions) {
        this.partitions = partitions;
    }

    /**
     * Hands what a request acknowledges, and what it leaves out from now on, to the owners of its partitions: one task for each
     * owner, in the order of requests.
     *
     * @param session that the request is of
     * @param host where the caller runs
     */
    void process(FollowerSession session, FetchRequest request, long nowNanos, Executor host) {
        Map<PartitionOwner, List<FollowerFetch>> byOwner = new LinkedHashMap<>();
        for (FetchTopic topic : request.topics()) {
            for (FetchPartition asked : topic.partitions()) {
                Partition partition = partitions
                        .find(topic.topicId(), topic.topic(), asked.partition())
                        .partition();
                // Looked at once: the leadership may end at any time, and with it the log to compare with.
                PartitionView view = partition == null ? null : partition.view();
                ErrorCode error =
                        view == null ? ErrorCode.NOT_LEADER_OR_FOLLOWER : view.checkLeader(asked.currentLeaderEpoch());
                if (partition != null && view != null && error == ErrorCode.NONE && logMatches(view, asked)) {
                    byOwner.computeIfAbsent(partition.owner(), owner -> new ArrayList<>())
                            .add(new FollowerFetch(
                                    partition,
                                    asked.currentLeaderEpoch(),
                                    asked.fetchOffset(),
                                    asked.logStartOffset()));
                } else if (error != ErrorCode.NONE && error != ErrorCode.FENCED_LEADER_EPOCH) {
                    // Should this node begin to lead before it answers, the follower has to ask again: this did not
                    // count.
                    asked.setCurrentLeaderEpoch(FUTURE_EPOCH);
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

    private static boolean logMatches(PartitionView view, FetchPartition asked) {
        return asked.currentLeaderEpoch() >= 0
                && EpochDivergence.of(view.leaderLog(), asked.fetchOffset(), asked.lastFetchedEpoch())
                        instanceof EpochDivergence.Matches;
    }
}
