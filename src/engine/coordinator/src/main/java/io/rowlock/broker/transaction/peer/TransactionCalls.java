package io.rowlock.broker.transaction.peer;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.store.SeenWriteSequences;
import io.rowlock.broker.cluster.store.WriteSequence;
import io.rowlock.broker.partition.transaction.TransactionMarker;
import io.rowlock.broker.partition.transaction.TransactionVerifier.Result;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.broker.transaction.state.TransactionCommand;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.TransactionCallsRequest;
import io.rowlock.protocol.message.TransactionCallsRequest.CallResult;
import io.rowlock.protocol.message.TransactionCallsRequest.MarkerCall;
import io.rowlock.protocol.message.TransactionCallsRequest.VerifyCall;
import io.rowlock.protocol.message.TransactionCallsResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends verifications and markers to any node, including this one. Calls to one node share requests but complete
 * independently, because each result returns in a request of the other node. Thread-safe.
 *
 * <p>The response to a request only confirms its receipt, so a slow partition delays no other transaction.
 */
public final class TransactionCalls implements MarkerSender.Transport {

    /** Longer than a coordinator holds a request. */
    private static final Duration VERIFY_TIMEOUT = Duration.ofSeconds(5);
    /** Longer than {@link LeaderMarkers#TIMEOUT}. */
    private static final Duration MARKER_TIMEOUT = Duration.ofSeconds(3);

    private static final Result NO_COORDINATOR = new Result(ErrorCode.COORDINATOR_NOT_AVAILABLE, -1);
    private static final Result NO_LEADER = new Result(ErrorCode.NETWORK_EXCEPTION, -1);
    private static final PartitionId OFFSETS = new PartitionId(new UUID(0, 0), -1);

    /** This node's transaction coordinator. */
    @FunctionalInterface
    public interface LocalCoordinator {

        /** Completes within a bounded time, and never fails. */
        CompletionStage<Result> submit(String transactionalId, TransactionCommand command);
    }

    private record Pending(CompletableFuture<Result> result, Result unreachable) {}

    private final int nodeId;
    private final PeerRequests peers;
    private final SeenWriteSequences marks;
    private final LocalCoordinator coordinator;
    private final LeaderMarkers leader;
    private final Scheduler scheduler;
    private final Map<Integer, PeerCallBatcher> outboxes = new ConcurrentHashMap<>();
    private final Map<Long, Pending> pending = new ConcurrentHashMap<>();
    private final AtomicLong nextCallId;

    /** @param firstCallId random, so that a result for an earlier process of this node matches no call */
    public TransactionCalls(
            int nodeId,
            PeerRequests peers,
            SeenWriteSequences marks,
            LocalCoordinator coordinator,
            LeaderMarkers leader,
            Scheduler scheduler,
            long firstCallId) {
        this.nodeId = nodeId;
        this.peers = peers;
        this.marks = marks;
        this.coordinator = coordinator;
        this.leader = leader;
        this.scheduler = scheduler;
        this.nextCallId = new AtomicLong(firstCallId);
        peers.serve(ApiKey.TRANSACTION_CALLS, (TransactionCallsRequest request) -> receive(request));
    }

    /**
     * See {@link io.rowlock.broker.partition.transaction.TransactionVerifier#verify}.
     *
     * @param partition null for the offsets of a group
     */
    public CompletionStage<Result> verify(
            int target,
            String transactionalId,
            long producerId,
            short epoch,
            @Nullable PartitionId partition,
            boolean add) {
        PartitionId id = partition == null ? OFFSETS : partition;
        VerifyCall call = new VerifyCall()
                .setTransactionalId(transactionalId)
                .setProducerId(producerId)
                .setProducerEpoch(epoch)
                .setTopicId(id.topicId())
                .setPartitionIndex(id.index())
                .setAdd(add);
        return target == nodeId
                ? serve(call)
                : call(VERIFY_TIMEOUT, NO_COORDINATOR, callId -> outbox(target).add(call.setCallId(callId)));
    }

    @Override
    public CompletionStage<ErrorCode> writeMarker(
            int target, PartitionId partition, int leaderEpoch, TransactionMarker marker) {
        if (target == nodeId) {
            return leader.write(partition, leaderEpoch, marker);
        }
        MarkerCall call = new MarkerCall()
                .setTopicId(partition.topicId())
                .setPartitionIndex(partition.index())
                .setLeaderEpoch(leaderEpoch)
                .setProducerId(marker.producerId())
                .setProducerEpoch(marker.producerEpoch())
                .setCommitted(marker.commit())
                .setCoordinatorEpoch(marker.coordinatorEpoch())
                .setEpochBumped(marker.epochBumped())
                .setTransactionNumber(marker.transactionNumber());
        return call(MARKER_TIMEOUT, NO_LEADER, callId -> outbox(target).add(call.setCallId(callId)))
                .thenApply(Result::error);
    }

    private CompletionStage<Result> call(Duration timeout, Result unreachable, Consumer<Long> send) {
        long callId = nextCallId.getAndIncrement();
        CompletableFuture<Result> result = new CompletableFuture<>();
        pending.put(callId, new Pending(result, unreachable));
        Scheduler.Timer timer = scheduler.schedule(timeout, () -> fail(callId));
        send.accept(callId);
        return result.whenComplete((done, failure) -> timer.cancel());
    }

    private void fail(long callId) {
        Pending call = pending.remove(callId);
        if (call != null) {
            call.result().complete(call.unreachable());
        }
    }

    private PeerCallBatcher outbox(int target) {
        return outboxes.computeIfAbsent(
                target, absent -> new PeerCallBatcher(nodeId, target, peers, marks, this::fail));
    }

    private CompletionStage<TransactionCallsResponse> receive(TransactionCallsRequest request) {
        request.marks().forEach(mark -> marks.add(new WriteSequence(mark.writer(), mark.floor(), mark.counter())));
        for (CallResult result : request.results()) {
            Pending call = pending.remove(result.callId());
            if (call != null) {
                call.result()
                        .complete(new Result(
                                ErrorCode.forCode(result.errorCode()),
                                result.transactionNumber(),
                                result.coordinatorEpoch()));
            }
        }
        int caller = request.nodeId();
        request.markers().forEach(call -> respond(caller, call.callId(), serve(call)));
        request.verifications().forEach(call -> respond(caller, call.callId(), serve(call)));
        return CompletableFuture.completedFuture(new TransactionCallsResponse());
    }

    private void respond(int caller, long callId, CompletionStage<Result> outcome) {
        outcome.thenAccept(result -> outbox(caller)
                .add(new CallResult()
                        .setCallId(callId)
                        .setErrorCode(result.error().code())
                        .setTransactionNumber(result.transactionNumber())
                        .setCoordinatorEpoch(result.coordinatorEpoch())));
    }

    private CompletionStage<Result> serve(VerifyCall call) {
        List<PartitionId> partitions = call.partitionIndex() == OFFSETS.index()
                ? List.of()
                : List.of(new PartitionId(call.topicId(), call.partitionIndex()));
        return coordinator.submit(
                call.transactionalId(),
                call.add()
                        ? new TransactionCommand.Add(call.producerId(), call.producerEpoch(), partitions)
                        : new TransactionCommand.Verify(call.producerId(), call.producerEpoch(), partitions));
    }

    private CompletionStage<Result> serve(MarkerCall call) {
        TransactionMarker marker = new TransactionMarker(
                call.producerId(),
                call.producerEpoch(),
                call.committed(),
                call.coordinatorEpoch(),
                call.epochBumped(),
                call.transactionNumber(),
                -1);
        return leader.write(new PartitionId(call.topicId(), call.partitionIndex()), call.leaderEpoch(), marker)
                .thenApply(error -> new Result(error, -1));
    }
}
