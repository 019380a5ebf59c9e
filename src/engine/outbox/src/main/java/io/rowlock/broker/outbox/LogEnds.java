package io.rowlock.broker.outbox;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.ListOffsetsRequest;
import io.rowlock.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.rowlock.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.rowlock.protocol.message.ListOffsetsResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Queries a partition's leader for the end of its log. */
final class LogEnds {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private LogEnds() {}

    /** @param purpose begins the message of a failure, and ends with the partitions that the caller needs */
    static CompletionStage<Long> of(
            RelayEnvironment environment, String topic, PartitionInfo partition, String purpose) {
        var latest = new ListOffsetsPartition()
                .setPartitionIndex(partition.index())
                .setCurrentLeaderEpoch(partition.leaderEpoch())
                .setTimestamp(-1);
        var request = new ListOffsetsRequest()
                .setReplicaId(-1)
                .setTopics(List.of(new ListOffsetsTopic().setName(topic).setPartitions(List.of(latest))));
        return environment
                .peers()
                .send(partition.leader(), ApiKey.LIST_OFFSETS, request, ListOffsetsResponse.class, TIMEOUT)
                .handle((response, failure) -> {
                    var result = failure == null
                            ? response.topics().get(0).partitions().get(0)
                            : null;
                    if (result == null || result.errorCode() != 0) {
                        throw new IllegalStateException(purpose + ", and one of those has no working leader", failure);
                    }
                    return result.offset();
                });
    }
}
