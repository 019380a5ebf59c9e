package io.rowlock.client.internal.consumer;

import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.metadata.LogPosition;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchRequest.FetchPartition;
import io.rowlock.protocol.message.FetchRequest.FetchTopic;
import io.rowlock.protocol.message.FetchRequest.ForgottenTopic;
import io.rowlock.protocol.message.FetchResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What one broker knows of a consumer's partitions there, so that only changes have to be named (KIP-227). At most one request is
 * under way. Confined.
 */
final class FetchSessionHandler {

    /**
     * What is asked for.
     *
     * @param leaderEpoch of the leader that is meant
     */
    record RequestedPartition(UUID topicId, int leaderEpoch, LogPosition from) {}

    private static final int INITIAL_EPOCH = 0;

    private final int partitionMaxBytes;
    private final Map<TopicPartition, RequestedPartition> sessionPartitions = new HashMap<>();
    private final Map<UUID, String> names = new HashMap<>();
    private int id;
    private int epoch = INITIAL_EPOCH;

    FetchSessionHandler(int partitionMaxBytes) {
        this.partitionMaxBytes = partitionMaxBytes;
    }

    /** A request for exactly these partitions; whoever calls this sends it. How long to wait and for how much is for the caller to add. */
    FetchRequest buildRequest(Map<TopicPartition, RequestedPartition> wanted) {
        Map<UUID, ForgottenTopic> forgotten = new HashMap<>();
        if (epoch == INITIAL_EPOCH) {
            sessionPartitions.clear();
            names.clear();
        }
        sessionPartitions.entrySet().removeIf(before -> {
            RequestedPartition now = wanted.get(before.getKey());
            boolean gone =
                    now == null || !now.topicId().equals(before.getValue().topicId());
            if (gone) {
                forget(before.getKey(), before.getValue().topicId(), forgotten);
            }
            return gone;
        });
        Map<UUID, FetchTopic> named = new LinkedHashMap<>();
        wanted.forEach((partition, asked) -> {
            if (!asked.equals(sessionPartitions.put(partition, asked))) {
                addToRequest(partition, asked, named);
            }
        });
        return new FetchRequest()
                .setSessionId(id)
                .setSessionEpoch(epoch)
                .setTopics(List.copyOf(named.values()))
                .setForgottenTopicsData(List.copyOf(forgotten.values()));
    }

    private void addToRequest(TopicPartition partition, RequestedPartition asked, Map<UUID, FetchTopic> named) {
        names.put(asked.topicId(), partition.topic());
        named.computeIfAbsent(
                        asked.topicId(), id -> new FetchTopic().setTopicId(id).setPartitions(new ArrayList<>()))
                .partitions()
                .add(new FetchPartition()
                        .setPartition(partition.partition())
                        .setCurrentLeaderEpoch(asked.leaderEpoch())
                        .setFetchOffset(asked.from().offset())
                        .setLastFetchedEpoch(asked.from().lastEpoch())
                        .setPartitionMaxBytes(partitionMaxBytes));
    }

    private static void forget(TopicPartition partition, UUID topicId, Map<UUID, ForgottenTopic> forgotten) {
        forgotten
                .computeIfAbsent(
                        topicId, id -> new ForgottenTopic().setTopicId(id).setPartitions(new ArrayList<>()))
                .partitions()
                .add(partition.partition());
    }

    /** Takes what an answer says of the session; after an error of any kind the next request begins a new one. */
    void handleResponse(FetchResponse answer) {
        ErrorCode error = ErrorCode.forCode(answer.errorCode());
        if (error != ErrorCode.NONE) {
            reset();
            id = error == ErrorCode.FETCH_SESSION_ID_NOT_FOUND ? 0 : id;
        } else if (epoch == INITIAL_EPOCH) {
            id = answer.sessionId();
            // A broker without room for sessions gives the id 0: it has to be told everything again.
            epoch = id == 0 ? INITIAL_EPOCH : 1;
        } else if (answer.sessionId() != id) {
            reset();
        } else {
            epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        }
    }

    /** Nobody knows what the broker knows. */
    void reset() {
        epoch = INITIAL_EPOCH;
    }

    /** What was asked of a partition last; null if nothing. */
    @Nullable
    RequestedPartition lastRequested(TopicPartition partition) {
        return sessionPartitions.get(partition);
    }

    /** The name of a topic in an answer; null if nobody asked for it. */
    @Nullable
    String topicName(UUID topicId) {
        return names.get(topicId);
    }
}
