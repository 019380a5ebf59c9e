package io.rowlock.broker.outbox;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.outbox.leader.Timeouts;
import io.rowlock.broker.outbox.source.LogPosition;
import io.rowlock.broker.outbox.source.StoredBatch;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.OutboxAppendRequest;
import io.rowlock.protocol.message.OutboxAppendRequest.OutboxPartition;
import io.rowlock.protocol.message.OutboxAppendResponse;
import io.rowlock.protocol.message.OutboxAppendResponse.OutboxResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Sends the batches of lanes to their leaders, and queries the position of lanes without one. Confined to the relay's thread. */
final class LeaderClient {
    private static final System.Logger LOG = System.getLogger(LeaderClient.class.getName());
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration NETWORK_ALLOWANCE = Duration.ofMillis(50);
    private static final int REQUEST_BYTES_MAX = 4 << 20;

    private final RelayEnvironment environment;
    private final Executor thread;

    LeaderClient(RelayEnvironment environment, Executor thread) {
        this.environment = environment;
        this.thread = thread;
    }

    /** Completes on any thread when the lanes have their results, or shortly after {@link Lane#APPEND_WAIT}. */
    CompletionStage<Void> sendAndWait(List<Lane> lanes) {
        return Timeouts.atMost(
                send(lanes, Lane.APPEND_WAIT), Lane.APPEND_WAIT.plus(NETWORK_ALLOWANCE), environment.scheduler());
    }

    /** The leaders respond at once, so these requests delay no later one on the same connection. */
    void sendInBackground(List<Lane> lanes) {
        var unused = send(lanes, Duration.ZERO);
    }

    private CompletableFuture<Void> send(List<Lane> lanes, Duration wait) {
        MetadataImage image = environment.image().get();
        Map<Integer, List<Lane>> byLeader = new TreeMap<>();
        for (Lane lane : lanes) {
            PartitionInfo partition = image.partition(lane.id);
            if (partition == null || partition.leader() == PartitionInfo.NO_LEADER) {
                lane.onResult(
                        ErrorCode.LEADER_NOT_AVAILABLE,
                        null,
                        true,
                        environment.clock().monotonicNanos());
            } else {
                byLeader.computeIfAbsent(partition.leader(), any -> new ArrayList<>())
                        .add(lane);
            }
        }
        List<CompletableFuture<?>> requests = new ArrayList<>();
        byLeader.forEach((leader, led) -> {
            for (int from = 0, to = 0; from < led.size(); from = to) {
                for (int bytes = 0; to < led.size() && bytes < REQUEST_BYTES_MAX; to++) {
                    bytes += led.get(to).bytes().length;
                }
                requests.add(request(leader, led.subList(from, to), wait).toCompletableFuture());
            }
        });
        return CompletableFuture.allOf(requests.toArray(CompletableFuture<?>[]::new));
    }

    private CompletionStage<?> request(int leader, List<Lane> lanes, Duration wait) {
        long sent = environment.clock().monotonicNanos();
        lanes.forEach(lane -> lane.onRequest(wait, sent));
        OutboxAppendRequest request = new OutboxAppendRequest()
                .setWaitMs((int) wait.toMillis())
                .setPartitions(lanes.stream().map(LeaderClient::describe).toList());
        return environment
                .peers()
                .send(leader, ApiKey.OUTBOX_APPEND, request, OutboxAppendResponse.class, REQUEST_TIMEOUT)
                .whenCompleteAsync(
                        (response, failure) -> {
                            long now = environment.clock().monotonicNanos();
                            if (failure != null) {
                                LOG.log(
                                        System.Logger.Level.DEBUG,
                                        "OutboxAppend to node {0} failed: {1}",
                                        leader,
                                        failure);
                                lanes.forEach(lane -> lane.onResult(ErrorCode.REQUEST_TIMED_OUT, null, false, now));
                                return;
                            }
                            for (int i = 0; i < lanes.size(); i++) {
                                OutboxResult result = response.results().get(i);
                                LogPosition position = result.leaderEpoch() < 0
                                        ? null
                                        : new LogPosition(result.leaderEpoch(), result.highWatermark());
                                lanes.get(i).onResult(ErrorCode.forCode(result.errorCode()), position, true, now);
                            }
                        },
                        thread);
    }

    private static OutboxPartition describe(Lane lane) {
        OutboxPartition partition = new OutboxPartition()
                .setTopicId(lane.id.topicId())
                .setIndex(lane.id.index())
                .setBatch(lane.bytes());
        StoredBatch batch = lane.batch();
        return batch == null
                ? partition
                : partition
                        .setLeaderEpoch(batch.position().leaderEpoch())
                        .setHighWatermark(batch.position().highWatermark());
    }
}
