package io.rowlock.broker.transaction;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.store.SeenWriteSequences;
import io.rowlock.broker.config.broker.TransactionSettings;
import io.rowlock.broker.coordinator.slot.SlotManager;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.WriteValidator;
import io.rowlock.broker.coordinator.store.slot.SlotHolder;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.transaction.TransactionVerifier;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.broker.transaction.peer.LeaderMarkers;
import io.rowlock.broker.transaction.peer.MarkerSender;
import io.rowlock.broker.transaction.peer.TransactionCalls;
import io.rowlock.broker.transaction.repair.RestoreGuard;
import io.rowlock.broker.transaction.repair.TransactionRepair;
import io.rowlock.broker.transaction.state.TransactionCommand;
import io.rowlock.ports.Clock;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A node's part in transactions: its coordinator, its markers, and the route to the coordinator of any id. Below feature
 * level 1, requests fail with UNSUPPORTED_VERSION. Thread-safe.
 */
public final class TransactionService implements TransactionCommands, TransactionVerifier {

    /**
     * The services of the node that transactions use.
     *
     * @param owners one for each shard
     * @param producerIds allocates an unused producer id
     * @param catchUp completes when the image has every change that was committed before the call
     * @param scans runs passes over all partitions
     */
    public record Dependencies(
            int nodeId,
            SlotManager slots,
            ToIntFunction<String> coordinatorOf,
            CoordinatorStore store,
            ReplicaManager partitions,
            PeerRequests peers,
            List<OwnerExecutor> owners,
            Supplier<CompletionStage<Long>> producerIds,
            Supplier<MetadataImage> image,
            Supplier<CompletionStage<?>> catchUp,
            SeenWriteSequences sequences,
            Executor scans) {}

    private final ToIntFunction<String> coordinatorOf;
    private final TransactionRepair repair;
    private final TransactionCalls calls;
    private final TransactionCoordinator coordinator;

    /** Create it before the group coordinator starts and before the peer listener exists. */
    public TransactionService(
            TransactionSettings settings, Dependencies node, Clock clock, Scheduler scheduler, RandomSource random) {
        this.coordinatorOf = node.coordinatorOf();
        Supplier<MetadataImage> image = node.image();
        RestoreGuard guard = new RestoreGuard(node.nodeId(), image, node.catchUp(), node.peers(), node.sequences());
        this.repair = new TransactionRepair(
                node.partitions(), node.store().transactions(), guard, node.scans(), clock, scheduler);
        this.calls = new TransactionCalls(
                node.nodeId(),
                node.peers(),
                node.sequences(),
                this::submitHere,
                new LeaderMarkers(node.partitions(), guard::isRetired),
                scheduler,
                random.nextLong());
        this.coordinator = new TransactionCoordinator(
                settings,
                node.store(),
                node.slots(),
                node.owners(),
                node.producerIds(),
                new MarkerSender(calls, image, node.catchUp(), scheduler),
                guard,
                random,
                clock,
                scheduler);
    }

    public TransactionCoordinator coordinator() {
        return coordinator;
    }

    public TransactionRepair repair() {
        return repair;
    }

    @Override
    public void submit(
            String transactionalId, TransactionCommand command, Executor host, Consumer<TransactionResult> callback) {
        coordinator.submit(transactionalId, command, host, callback);
    }

    private CompletionStage<Result> submitHere(String transactionalId, TransactionCommand command) {
        CompletableFuture<Result> done = new CompletableFuture<>();
        coordinator.submit(
                transactionalId,
                command,
                Runnable::run,
                result -> done.complete(new Result(result.error(), result.number(), result.coordinatorEpoch())));
        return done;
    }

    /** @param partition null for the offsets of a group */
    @Override
    public CompletionStage<Result> verify(
            String transactionalId, long producerId, short epoch, @Nullable PartitionId partition, boolean add) {
        int target = coordinatorOf.applyAsInt(transactionalId);
        ErrorCode error;
        if (!WriteValidator.isValidGroupId(transactionalId)) {
            error = ErrorCode.INVALID_REQUEST;
        } else if (target == SlotHolder.NO_NODE) {
            error = ErrorCode.COORDINATOR_NOT_AVAILABLE;
        } else {
            return calls.verify(target, transactionalId, producerId, epoch, partition, add);
        }
        return CompletableFuture.completedFuture(new Result(error, -1));
    }
}
