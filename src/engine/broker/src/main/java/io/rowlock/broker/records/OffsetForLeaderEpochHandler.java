package io.rowlock.broker.records;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionLookup;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.log.epoch.EpochEnd;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.OffsetForLeaderEpochRequest;
import io.rowlock.protocol.message.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import io.rowlock.protocol.message.OffsetForLeaderEpochResponse;
import io.rowlock.protocol.message.OffsetForLeaderEpochResponse.EpochEndOffset;
import io.rowlock.protocol.message.OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult;
import java.util.function.Consumer;

/** OffsetForLeaderEpoch, versions 2 to 4: where an epoch ends in the leader's log (KIP-101, KIP-320). */
public final class OffsetForLeaderEpochHandler
        implements ApiHandler<OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse> {

    private final ReplicaManager partitions;

    public OffsetForLeaderEpochHandler(ReplicaManager partitions) {
        this.partitions = partitions;
    }

    @Override
    public void handle(
            RequestContext context, OffsetForLeaderEpochRequest request, Consumer<OffsetForLeaderEpochResponse> reply) {
        reply.accept(new OffsetForLeaderEpochResponse()
                .setTopics(request.topics().stream()
                        .map(topic -> new OffsetForLeaderTopicResult()
                                .setTopic(topic.topic())
                                .setPartitions(topic.partitions().stream()
                                        .map(partition -> epochEnd(topic.topic(), partition))
                                        .toList()))
                        .toList()));
    }

    private EpochEndOffset epochEnd(String topic, OffsetForLeaderPartition requested) {
        EpochEndOffset result = new EpochEndOffset().setPartition(requested.partition());
        PartitionLookup located = partitions.find(topic, requested.partition());
        Partition partition = located.partition();
        if (partition == null) {
            return result.setErrorCode(located.error().code());
        }
        PartitionView view = partition.view();
        ErrorCode error = view.checkLeader(requested.currentLeaderEpoch());
        if (error != ErrorCode.NONE) {
            return result.setErrorCode(error.code());
        }
        EpochEnd end = partition.remote().epochEnd(partition, view.leaderLog(), requested.leaderEpoch());
        return result.setLeaderEpoch(end.epoch()).setEndOffset(end.endOffset());
    }
}
