package io.rowlock.broker.share.deadletter;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionAppend;
import io.rowlock.broker.partition.PartitionLookup;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.metrics.TopicWriter;
import io.rowlock.broker.peer.PeerService;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeadLetterAppendRequest;
import io.rowlock.protocol.message.DeadLetterAppendResponse;
import io.rowlock.protocol.record.BatchValidation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Serves DeadLetterAppend on the leader of a dead-letter partition. Thread-safe. */
public record DeadLetterAppendService(ReplicaManager partitions, Clock clock)
        implements PeerService<DeadLetterAppendRequest, DeadLetterAppendResponse> {

    static final Duration REPLICATION_TIMEOUT = Duration.ofSeconds(10);

    @Override
    public CompletionStage<DeadLetterAppendResponse> handle(DeadLetterAppendRequest request) {
        return append(request).thenApply(error -> new DeadLetterAppendResponse().setErrorCode(error.code()));
    }

    private CompletionStage<ErrorCode> append(DeadLetterAppendRequest request) {
        PartitionLookup located = partitions.find(request.topicId(), "", request.index());
        Partition partition = located.partition();
        if (partition == null) {
            return CompletableFuture.completedFuture(located.error());
        }
        ByteBuf batch = Unpooled.copiedBuffer(request.batch());
        if (partition.settings().validator().validate(batch) instanceof BatchValidation.Invalid invalid) {
            return CompletableFuture.completedFuture(invalid.error());
        }
        CompletableFuture<ErrorCode> result = new CompletableFuture<>();
        long deadline = clock.monotonicNanos() + REPLICATION_TIMEOUT.toNanos();
        PartitionAppend append = new PartitionAppend(
                partition, batch, PartitionAppend.ACKS_ALL, deadline, outcome -> result.complete(outcome.error()));
        append.setWriter(TopicWriter.DEAD_LETTERS);
        partition.owner().append(List.of(append), Runnable::run);
        return result;
    }
}
