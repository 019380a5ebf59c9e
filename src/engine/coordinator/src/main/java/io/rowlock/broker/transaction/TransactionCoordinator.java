package io.rowlock.broker.transaction;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.config.broker.TransactionSettings;
import io.rowlock.broker.coordinator.slot.SlotManager;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.WriteValidator;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.transaction.ProducerEpochs;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.transaction.peer.MarkerSender;
import io.rowlock.broker.transaction.repair.RestoreGuard;
import io.rowlock.broker.transaction.state.TransactionCommand;
import io.rowlock.ports.Clock;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Coordinates the transactional ids in the slots that this node holds. A response reflects only persisted state.
 *
 * <p>The threads and the coordinator errors are those of {@link io.rowlock.broker.group.GroupCoordinator}. A command that fails with a
 * coordinator error may still take effect.
 */
public final class TransactionCoordinator {
    /** A transaction that is open for so long is a problem. */
    public static final Duration LONG_TRANSACTION = Duration.ofMinutes(5);

    /** The persisted states that a query found, or an error. */
    public record Found(ErrorCode error, List<TransactionSnapshot> states) {}

    /** The share of the heap for the ids. It leaves room for those of failed nodes. */
    private static final int HEAP_DIVISOR = 8;

    private final List<TransactionShard> shards;
    private final Clock clock;

    /**
     * @param slots must not have started
     * @param owners one for each shard
     * @param producerIds allocates an unused producer id
     */
    public TransactionCoordinator(
            TransactionSettings settings,
            CoordinatorStore store,
            SlotManager slots,
            List<OwnerExecutor> owners,
            Supplier<CompletionStage<Long>> producerIds,
            MarkerSender markers,
            RestoreGuard guard,
            RandomSource random,
            Clock clock,
            Scheduler scheduler) {
        TransactionShard.Shared shared = new TransactionShard.Shared(
                settings,
                store,
                producerIds,
                markers,
                new TransactionQuota(settings.maxIds(), Runtime.getRuntime().maxMemory() / HEAP_DIVISOR, clock),
                guard,
                random,
                clock,
                scheduler);
        this.clock = clock;
        this.shards = IntStream.range(0, owners.size())
                .mapToObj(index -> new TransactionShard(shared, owners.get(index), slots, index, owners.size()))
                .toList();
        shards.forEach(slots::add);
    }

    /** Call it once the node has its slots. Completes when their ids are loaded, and never fails. */
    public CompletionStage<Void> start() {
        return onEachShard((shard, done) -> {
            shard.start();
            shard.whenLoaded(done);
        });
    }

    /** Rejects new and waiting requests. Call it before the slots are released. */
    public CompletionStage<Void> stop() {
        return onEachShard((shard, done) -> {
            shard.stop();
            done.run();
        });
    }

    private CompletionStage<Void> onEachShard(BiConsumer<TransactionShard, Runnable> task) {
        CompletionStage<Void> all = CompletableFuture.completedFuture(null);
        for (TransactionShard shard : shards) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            shard.owner().execute(() -> task.accept(shard, () -> done.complete(null)));
            all = all.thenCompose(earlier -> done);
        }
        return all;
    }

    /** Applies a command. An id that is empty or too long for the store fails with INVALID_REQUEST. */
    public void submit(
            String transactionalId, TransactionCommand command, Executor host, Consumer<TransactionResult> callback) {
        if (!isValid(transactionalId)) {
            callback.accept(TransactionResult.failure(ErrorCode.INVALID_REQUEST));
            return;
        }
        TransactionEntry.Request request =
                new TransactionEntry.Request(transactionalId, command, callback, clock.monotonicNanos());
        TransactionShard shard = shardOf(transactionalId);
        shard.owner().execute(() -> shard.table().apply(request, ProducerEpochs.NO_PRODUCER_ID), host);
    }

    /** Finds one id. Fails with TRANSACTIONAL_ID_NOT_FOUND, INVALID_REQUEST or a coordinator error. */
    public void describe(String transactionalId, Executor host, Consumer<Found> callback) {
        TransactionShard shard = shardOf(transactionalId);
        shard.owner()
                .execute(
                        () -> {
                            ErrorCode error = isValid(transactionalId)
                                    ? shard.checkAvailable(transactionalId)
                                    : ErrorCode.INVALID_REQUEST;
                            TransactionSnapshot state =
                                    error == ErrorCode.NONE ? shard.table().describe(transactionalId) : null;
                            callback.accept(
                                    state == null
                                            ? new Found(
                                                    error == ErrorCode.NONE
                                                            ? ErrorCode.TRANSACTIONAL_ID_NOT_FOUND
                                                            : error,
                                                    List.of())
                                            : new Found(error, List.of(state)));
                        },
                        host);
    }

    /** Lists the ids that this node coordinates. Never fails. */
    public CompletionStage<Found> list() {
        CompletionStage<Found> all = CompletableFuture.completedFuture(new Found(ErrorCode.NONE, List.of()));
        for (TransactionShard shard : shards) {
            all = all.thenCombine(
                    CompletableFuture.supplyAsync(
                            () -> new Found(shard.checkListable(), shard.table().list()), shard.owner()),
                    TransactionCoordinator::merge);
        }
        return all;
    }

    /** Reports the metrics. The gauges are up to 100 ms old. */
    public void read(MetricSink sink) {
        TransactionMetrics.read(
                sink, shards.stream().map(TransactionShard::metrics).toList());
    }

    private static Found merge(Found one, Found other) {
        ErrorCode error = one.error() == ErrorCode.NONE ? other.error() : one.error();
        return new Found(
                error,
                error == ErrorCode.NONE
                        ? Stream.concat(one.states().stream(), other.states().stream())
                                .toList()
                        : List.of());
    }

    private static boolean isValid(String transactionalId) {
        return !transactionalId.isEmpty() && WriteValidator.isValidGroupId(transactionalId);
    }

    private TransactionShard shardOf(String transactionalId) {
        return shards.get(CoordinatorSlots.shardOf(transactionalId, shards.size()));
    }

    public void report(AlertSink alerts) {
        shards.forEach(shard -> shard.report(alerts));
        shards.forEach(shard -> shard.metrics().report(alerts));
    }
}
