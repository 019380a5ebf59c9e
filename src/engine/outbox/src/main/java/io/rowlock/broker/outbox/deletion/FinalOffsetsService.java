package io.rowlock.broker.outbox.deletion;

import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.peer.PeerService;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.message.FinalOffsetsRequest;
import io.rowlock.protocol.message.FinalOffsetsResponse;
import io.rowlock.protocol.message.FinalOffsetsResponse.ReplicaEnd;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** Serves FinalOffsets: the log ends of this node's replicas of topics that are being deleted. Thread-safe. */
public record FinalOffsetsService(ReplicaManager partitions)
        implements PeerService<FinalOffsetsRequest, FinalOffsetsResponse> {

    @Override
    public CompletionStage<FinalOffsetsResponse> handle(FinalOffsetsRequest request) {
        Set<UUID> topics = Set.copyOf(request.topicIds());
        return Stages.forEach(
                        partitions
                                .all()
                                .filter(each -> topics.contains(each.key().topicId()))
                                .toList(),
                        FinalOffsetsService::endOf)
                .thenApply(new FinalOffsetsResponse()::setReplicas);
    }

    /** Reads the mark first. The leader's state then follows all appends that it accepted before the mark. */
    private static CompletionStage<ReplicaEnd> endOf(Partition partition) {
        boolean isMarked = partition.settings().remote().deleting();
        return partition.linkedLog().state().thenApply(leader -> {
            LogSnapshot log = (leader == null ? partition.view() : leader.view()).snapshot();
            return new ReplicaEnd()
                    .setTopicId(partition.key().topicId())
                    .setIndex(partition.key().index())
                    .setEndOffset(log == null ? 0 : log.endOffset())
                    .setStopped(isMarked && leader != null);
        });
    }
}
