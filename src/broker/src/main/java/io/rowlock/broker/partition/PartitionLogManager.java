package io.rowlock.broker.partition;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.partition.PartitionView.Status;
import io.rowlock.broker.partition.storage.DirectoryWarnings;
import io.rowlock.broker.partition.storage.LogLoadingProgress;
import io.rowlock.broker.partition.storage.LogTaskQueue;
import io.rowlock.broker.partition.storage.PartitionKey;
import io.rowlock.log.LogConfig;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.compaction.CleanableRange;
import io.rowlock.log.compaction.CompactionConfig;
import io.rowlock.log.compaction.CompactionInput;
import io.rowlock.log.compaction.LogCompaction;
import io.rowlock.log.compaction.OffsetMap;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.directory.LogDirectory.Checkpoint;
import io.rowlock.log.directory.LogStartUpdate;
import io.rowlock.log.file.InconsistentTopicIdException;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.ports.DiskFullException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Opens, closes and deletes the logs behind partitions, on a pool of disk threads. What happens to one directory happens in
 * the order in which it was asked for, also across a topic that was deleted and one created with its name. Thread-safe.
 */
public final class PartitionLogManager {

    private static final System.Logger LOG = System.getLogger(PartitionLogManager.class.getName());

    private final LogDirectory directory;
    private final Executor diskPool;
    private final LogTaskQueue queue;
    private final ProducerStateConfig producerConfig;
    private final LogLoadingProgress progress;
    /** By directory name: what was asked for last and is under way. */
    private final Map<String, CompletableFuture<Void>> lastOperations = new ConcurrentHashMap<>();

    /** Whose logs are open. A checkpoint of another would be taken for that of the next log of its name. */
    private final Set<PartitionKey> open = new HashSet<>();

    private final Map<TopicPartition, Checkpoint> closed = new HashMap<>();
    private boolean allClean = true;

    /**
     * @param diskPool runs what blocks, recovery above all: its threads recover as many logs at once
     * @param diskThreads the number of threads in {@code diskPool}
     */
    public PartitionLogManager(
            LogDirectory directory,
            Executor diskPool,
            int diskThreads,
            ProducerStateConfig producerConfig,
            LogLoadingProgress progress) {
        this.directory = directory;
        this.diskPool = diskPool;
        this.queue = new LogTaskQueue(diskPool, diskThreads);
        this.producerConfig = producerConfig;
        this.progress = progress;
    }

    /**
     * Opens the partition's log and hands it to the owner; completes when that has it, or has taken note of the failure. Where only
     * the disk is full, it is tried again until the log is open or the partition has ended.
     *
     * @param failedBefore whether the cluster knows the replica as one that failed, maybe in an earlier process: then the page cache
     *     is not believed
     */
    CompletableFuture<Void> open(Partition partition, boolean failedBefore) {
        progress.requested();
        return inOrder(partition.key(), executor -> {
                    long scannedBytes = 0;
                    try {
                        if (partition.view().status().isTerminal()) {
                            // It ended while this waited for another try. What is there now may be somebody else's.
                            return CompletableFuture.completedFuture(null);
                        }
                        if (failedBefore) {
                            directory.markSyncFailed(directoryOf(partition.key()));
                        }
                        PartitionLog log =
                                openLog(partition.key(), partition.settings().log());
                        scannedBytes = log.scannedBytes();
                        markOpen(partition.key());
                        long highWatermark = directory.highWatermark(directoryOf(partition.key()));
                        return partition
                                .owner()
                                .run(partition, () -> partition.lifecycle().onLogOpened(log, highWatermark));
                    } catch (DiskFullException e) {
                        return partition
                                .owner()
                                .run(
                                        partition,
                                        () -> partition
                                                .lifecycle()
                                                .onOpenFailedForDiskSpace(e, () -> openAgain(partition, failedBefore)));
                    } catch (IOException | RuntimeException e) {
                        return partition.owner().run(partition, () -> partition.fail("cannot open its log", e));
                    } finally {
                        progress.opened(scannedBytes);
                    }
                })
                // An error, such as a heap too small to recover the log, must not be met by silence.
                .exceptionallyCompose(failure ->
                        partition.owner().run(partition, () -> partition.fail("cannot open its log", failure)));
    }

    private void openAgain(Partition partition, boolean failedBefore) {
        // The partition hears what comes of it, and nobody else waits for that.
        var unused = open(partition, failedBefore);
    }

    private PartitionLog openLog(PartitionKey key, LogConfig config) throws IOException {
        TopicPartition name = directoryOf(key);
        try {
            return directory.openLog(name, key.topicId(), config, producerConfig);
        } catch (InconsistentTopicIdException e) {
            // Of a topic that the metadata no longer knows. It may yet be wanted: PostgreSQL can have been restored.
            Path aside = directory.renameAsStray(name);
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0}. It was moved to {1} to make room for the topic of that name. It may be the only copy of its records.",
                    e.getMessage(),
                    aside);
            return directory.openLog(name, key.topicId(), config, producerConfig);
        }
    }

    /** Logs the partitions whose files are missing, and the directories that this node does not serve. */
    void reportDifferences(MetadataImage image, int nodeId) {
        diskPool.execute(() -> DirectoryWarnings.log(directory, image, nodeId));
    }

    /** See {@link ReplicaManager#directories}. */
    CompletableFuture<Set<PartitionId>> directories() {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return directory.partitions().entrySet().stream()
                                .map(each -> new PartitionId(
                                        each.getValue(), each.getKey().partition()))
                                .collect(Collectors.toSet());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                diskPool);
    }

    /** Closes the partition and its log. */
    CompletableFuture<Void> close(Partition partition) {
        return inOrder(partition.key(), executor -> {
                    CompletableFuture<@Nullable Checkpoint> done = new CompletableFuture<>();
                    partition
                            .owner()
                            .execute(partition, () -> partition.lifecycle().close(done::complete));
                    return done.thenAcceptAsync(checkpoint -> markClosed(partition.key(), checkpoint), diskPool);
                })
                .exceptionally(failure -> {
                    logFailure("close", partition, failure);
                    markClosed(partition.key(), null);
                    return null;
                });
    }

    /** Stops serving the partition of a deleted topic and removes its files. */
    CompletableFuture<Void> delete(Partition partition) {
        return end(partition, Status.DELETED, "the topic was deleted");
    }

    /** Stops serving a partition that other nodes have now, and removes its files. */
    CompletableFuture<Void> remove(Partition partition) {
        return end(partition, Status.CLOSED, "the partition was moved to other nodes");
    }

    private CompletableFuture<Void> end(Partition partition, Status status, String why) {
        return inOrder(partition.key(), executor -> {
                    CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
                    partition
                            .owner()
                            .execute(
                                    partition,
                                    () -> partition.lifecycle().delete(status, why, () -> done.complete(null)));
                    return done.thenRunAsync(() -> removeFiles(partition.key()), executor);
                })
                .exceptionally(failure -> {
                    logFailure("delete", partition, failure);
                    return null;
                });
    }

    /** Whoever waits for all partitions waits for this one no longer. */
    private static void logFailure(String what, Partition partition, Throwable failure) {
        LOG.log(System.Logger.Level.ERROR, "Cannot " + what + " the log of partition " + partition, failure);
    }

    private void removeFiles(PartitionKey key) {
        markDeleted(key);
        try {
            directory.delete(directoryOf(key));
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "The files of deleted partition {0} could not be removed: {1}. Remove them by hand.",
                    key,
                    e.getMessage());
        }
    }

    private synchronized void markOpen(PartitionKey key) {
        open.add(key);
        closed.remove(directoryOf(key));
    }

    private synchronized void markClosed(PartitionKey key, @Nullable Checkpoint checkpoint) {
        open.remove(key);
        if (checkpoint == null) {
            allClean = false;
        } else {
            closed.put(directoryOf(key), checkpoint);
        }
    }

    private synchronized void markDeleted(PartitionKey key) {
        open.remove(key);
        closed.remove(directoryOf(key));
    }

    /**
     * After all were closed: writes down that nothing needs recovery, if that is so.
     *
     * @param brokerEpoch of this process
     */
    synchronized void markCleanShutdown(long brokerEpoch) {
        try {
            directory.writeCheckpoints(closed);
            if (allClean) {
                directory.markCleanShutdown(brokerEpoch);
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Cannot note the clean stop: {0}. Nothing is lost; the next start looks at the logs as after a crash.",
                    e.getMessage());
        }
    }

    /** Makes the new starts durable of those logs that are still open and were not cut since. */
    synchronized void raiseLogStarts(List<LogStartOffsetManager.Request> raises) throws IOException {
        directory.raiseLogStarts(raises.stream()
                .filter(raise -> open.contains(raise.partition().key()))
                .map(raise -> new LogStartUpdate(
                        directoryOf(raise.partition().key()), raise.offset(), raise.truncationCount()))
                .toList());
    }

    /** Makes the checkpoints durable of those logs that are still open. */
    public synchronized void writeCheckpoints(Map<PartitionKey, Checkpoint> checkpoints) throws IOException {
        Map<TopicPartition, Checkpoint> byDirectory = new HashMap<>();
        checkpoints.forEach((key, checkpoint) -> {
            if (open.contains(key)) {
                byDirectory.put(directoryOf(key), checkpoint);
            }
        });
        directory.writeCheckpoints(byDirectory);
    }

    LogTaskQueue queue() {
        return queue;
    }

    /** Closes the files that were not used since the last call; blocks. */
    public void closeIdleFiles() {
        directory.closeIdleFiles();
    }

    /** See {@link LogDirectory#newCompaction}. */
    public LogCompaction compaction(
            CompactionInput input, CleanableRange range, CompactionConfig config, OffsetMap offsets, int bufferBytes) {
        return directory.newCompaction(input, range, config, offsets, bufferBytes);
    }

    /** Up to where the partition's log was compacted. */
    public long cleanedUntil(PartitionKey key) {
        return directory.cleanedUntil(directoryOf(key));
    }

    /** Notes durably how far a log is compacted, if it is still open. */
    public synchronized void writeCleanerCheckpoint(PartitionKey key, long offset) throws IOException {
        if (open.contains(key)) {
            directory.writeCleanerCheckpoint(directoryOf(key), offset);
        }
    }

    private static TopicPartition directoryOf(PartitionKey key) {
        return new TopicPartition(key.topic(), key.index());
    }

    /** Starts {@code work} on the disk pool when everything asked for this directory before is done. */
    private CompletableFuture<Void> inOrder(PartitionKey key, Function<Executor, CompletableFuture<Void>> work) {
        return queue.submit(key.topic(), executor -> inOrder(key, executor, () -> work.apply(executor)));
    }

    private CompletableFuture<Void> inOrder(
            PartitionKey key, Executor executor, Supplier<CompletableFuture<Void>> work) {
        // On some file systems, names that differ in case are the same directory.
        String folded = key.directoryName().toLowerCase(Locale.ROOT);
        CompletableFuture<Void> next = lastOperations.compute(folded, (name, last) -> {
            CompletableFuture<Void> before = last == null ? CompletableFuture.completedFuture(null) : last;
            return before.handle((done, failure) -> null).thenComposeAsync(any -> work.get(), executor);
        });
        // A later task for the directory may have taken its place meanwhile, and stays.
        return next.whenComplete((done, failure) -> lastOperations.remove(folded, next));
    }
}
