package io.rowlock.broker.outbox.deletion;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.undo.TopicStart;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.FinalOffsetsRequest;
import io.rowlock.protocol.message.FinalOffsetsResponse;
import io.rowlock.protocol.message.FinalOffsetsResponse.ReplicaEnd;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Collects the end offsets of topics with a {@link PendingDeletion}. For one run. Thread-safe.
 *
 * <p>A dead node must not prevent the deletion. A partition whose leader does not respond in time therefore continues far
 * beyond the highest end of a replica or a position.
 */
final class FinalOffsets {

    private static final System.Logger LOG = System.getLogger(FinalOffsets.class.getName());
    private static final Duration LIMIT = Duration.ofSeconds(4);
    private static final Duration POLL = Duration.ofMillis(50);

    /** An application can store any position. A higher one would leave the next topic too few offsets. */
    private static final long POSITION_MAX = 1L << 52;

    /** Exceeds the records that a leader can have beyond the known end: a million per second would take 12 days. */
    private static final long UNKNOWN_END_GAP = 1L << 40;

    private final PeerRequests peers;
    private final Scheduler scheduler;
    private final List<TopicInfo> topics;
    private final Map<PartitionId, Long> ends = new ConcurrentHashMap<>();
    private final Set<PartitionId> unconfirmed = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    FinalOffsets(PeerRequests peers, Scheduler scheduler, List<TopicInfo> topics) {
        this.peers = peers;
        this.scheduler = scheduler;
        this.topics = topics;
        topics.forEach(topic ->
                topic.partitions().forEach(each -> unconfirmed.add(new PartitionId(topic.id(), each.index()))));
    }

    /** Completes when every leader has stopped its writes, or after a limit. Never fails. */
    CompletionStage<Void> collect() {
        if (topics.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(each -> each.replicas().stream())
                .distinct()
                .forEach(this::poll);
        return Stages.atMost(ended, LIMIT, scheduler).thenRun(() -> ended.complete(null));
    }

    private void poll(int node) {
        if (ended.isDone()) {
            return;
        }
        FinalOffsetsRequest request = new FinalOffsetsRequest()
                .setTopicIds(topics.stream().map(TopicInfo::id).toList());
        peers.send(node, ApiKey.FINAL_OFFSETS, request, FinalOffsetsResponse.class, LIMIT)
                .whenComplete((response, failure) -> {
                    if (failure == null) {
                        response.replicas().forEach(this::add);
                    } else {
                        LOG.log(System.Logger.Level.DEBUG, "Cannot read the final offsets of node " + node, failure);
                    }
                    if (unconfirmed.isEmpty()) {
                        ended.complete(null);
                    } else {
                        scheduler.schedule(POLL, () -> poll(node));
                    }
                });
    }

    private void add(ReplicaEnd replica) {
        PartitionId id = new PartitionId(replica.topicId(), replica.index());
        ends.merge(id, replica.endOffset(), Math::max);
        if (replica.stopped()) {
            unconfirmed.remove(id);
        }
    }

    /**
     * Returns the start of the topic's successor.
     *
     * @param positions the highest of each partition, which may be beyond the end of every replica that has responded
     */
    TopicStart next(TopicInfo topic, Map<Integer, Long> positions) {
        TopicStart own = TopicStart.of(topic.configs());
        List<Long> offsets = new ArrayList<>();
        for (int index = 0;
                index < Math.max(topic.partitions().size(), own.offsets().size());
                index++) {
            PartitionId id = new PartitionId(topic.id(), index);
            // In this order, so that a late response cannot confirm an end that the start lacks.
            boolean isUnknown = unconfirmed.contains(id);
            long end = Math.max(own.offset(index), ends.getOrDefault(id, 0L));
            long position = Math.min(POSITION_MAX, positions.getOrDefault(index, 0L));
            offsets.add(isUnknown ? Math.max(end, position) + UNKNOWN_END_GAP : end);
        }
        return new TopicStart(
                1
                        + topic.partitions().stream()
                                .mapToInt(PartitionInfo::leaderEpoch)
                                .max()
                                .orElse(0),
                offsets);
    }
}
