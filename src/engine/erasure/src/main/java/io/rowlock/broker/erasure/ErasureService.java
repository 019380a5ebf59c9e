package io.rowlock.broker.erasure;

import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.cleaner.LogCleaner;
import io.rowlock.broker.partition.remote.RemoteLogs;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.partition.storage.PartitionKey;
import io.rowlock.broker.peer.PeerService;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.ports.async.SerialExecutor;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.message.EraseDeletedRequest;
import io.rowlock.protocol.message.EraseDeletedRequest.ErasureGoal;
import io.rowlock.protocol.message.EraseDeletedResponse;
import io.rowlock.protocol.message.EraseDeletedResponse.ErasedReplica;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves EraseDeleted: starts what this node's replicas and files need for the goals, and reports what they wait for. Thread-safe. */
public final class ErasureService implements PeerService<EraseDeletedRequest, EraseDeletedResponse> {

    private static final System.Logger LOG = System.getLogger(ErasureService.class.getName());

    private final ErasureContext node;
    private final LogDirectory directory;
    private final ReplicaManager partitions;
    private final LogCleaner cleaner;
    private final RemoteLogs remote;

    /** Serial, so that repeated requests take no further threads while the disk hangs. */
    private final Executor requests;

    // Confined to that executor.
    private final Map<Partition, LogErasure> logs = new HashMap<>();
    private CompletionStage<?> lastStep = CompletableFuture.completedFuture(null);
    private @Nullable FileBarrier barrier;

    public ErasureService(
            ErasureContext node,
            LogDirectory directory,
            ReplicaManager partitions,
            LogCleaner cleaner,
            RemoteLogs remote) {
        this.node = node;
        this.directory = directory;
        this.partitions = partitions;
        this.cleaner = cleaner;
        this.remote = remote;
        SerialExecutor serial =
                new SerialExecutor(thrown -> LOG.log(System.Logger.Level.ERROR, "A request has failed", thrown));
        this.requests = task -> node.thread().execute(() -> serial.execute(task));
    }

    @Override
    public CompletionStage<EraseDeletedResponse> handle(EraseDeletedRequest request) {
        return node.metadata()
                .applied()
                .apply(request.metadataVersion())
                .thenCompose(applied -> Stages.supply(requests, () -> advance(request)));
    }

    private EraseDeletedResponse advance(EraseDeletedRequest request) throws IOException {
        logs.keySet().removeIf(partition -> !partition.view().status().isOpen());
        Map<PartitionKey, Long> compactions = new HashMap<>();
        List<ErasedReplica> replicas = new ArrayList<>();
        for (ErasureGoal goal : request.goals()) {
            Partition partition =
                    partitions.find(goal.topicId(), "", goal.index()).partition();
            // Read before the view, which then has at least those records.
            long copiedUntil = partition == null ? -1 : partition.linkedLog().copiedUntilMillis();
            PartitionView view = partition == null ? null : partition.view();
            if (partition == null || view == null || !view.status().isOpen()) {
                replicas.add(new ErasedReplica().setLogWaitsFor("its log is not open"));
                continue;
            }
            replicas.add(advance(partition, view, goal).setCopiedUntilMs(copiedUntil));
            if (goal.end() > 0) {
                compactions.put(partition.key(), goal.end());
            }
        }
        cleaner.require(compactions);
        return new EraseDeletedResponse()
                .setLocation(node.bucket().get().location())
                .setReplicas(replicas)
                .setLeftovers(Leftovers.find(directory, partitions))
                .setBarrierWaitsFor(request.barrier() == 0 ? null : advanceBarrier(request.barrier()));
    }

    private ErasedReplica advance(Partition partition, PartitionView view, ErasureGoal goal) {
        ErasedReplica result = new ErasedReplica()
                .setLogWaitsFor(
                        logs.computeIfAbsent(partition, any -> new LogErasure(partition, cleaner, node, this::enqueue))
                                .advance(view, goal));
        LogSnapshot log = view.openLog();
        // A new leader's high watermark may trail what the last one had committed.
        if (view.status() != PartitionView.Status.LEADING
                || view.highWatermark() < view.epochStartOffset()
                || (partition.settings().remote().tiered()
                        && !remote.range(partition, log).known())) {
            return result;
        }
        return result.setLeaderEpoch(view.leaderEpoch())
                .setStart(partition.startOffset(log))
                .setEnd(view.highWatermark())
                .setLastEpoch(log.epochOf(view.highWatermark() - 1))
                .setBucketErased(
                        goal.generation() >= 0 && remote.erase(partition, goal.start(), goal.end(), goal.generation()));
    }

    private void enqueue(Supplier<CompletionStage<?>> step) {
        lastStep = lastStep.thenComposeAsync(done -> step.get(), node.thread());
    }

    private @Nullable String advanceBarrier(long id) throws IOException {
        if (barrier == null || barrier.id != id) {
            barrier = new FileBarrier(id, directory, partitions, remote);
        }
        return barrier.advance();
    }
}
