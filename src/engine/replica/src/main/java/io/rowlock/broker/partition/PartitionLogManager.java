package io.rowlock.broker.partition;

import io.rowlock.broker.cluster.image.MetadataImage;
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
import io.rowlock.log.journal.Journal;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.ports.DiskFullException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens, closes and deletes partition logs on the disk pool. Operations on one directory run in submission order, even
 * if a topic is deleted and re-created with the same name. Thread-safe.
 */
public final class PartitionLogManager {

    private static final System.Logger LOG = System.getLogger(PartitionLogManager.class.getName());

    private final LogDirectory directory;
    private final Executor diskPool;
    private final LogTaskQueue queue;
    private final ProducerStateConfig producerConfig;
    private final LogLoadingProgress progress;
    /** The last unfinished operation, by lower-case directory name. */
    private final Map<String, CompletableFuture<Void>> lastOperations = new ConcurrentHashMap<>();

    /**
     * The partitions with open logs. Only these are checkpointed, because a stale entry would apply to the next log of
     * that name.
     */
    private final Set<PartitionKey> open = new HashSet<>();

    private final Map<TopicPartition, Checkpoint> closed = new HashMap<>();
    private boolean allClean = true;

    /** Whether the metadata says that a topic id is deleted. */
    private volatile Predicate<UUID> isDeleted = topicId -> false;

    /**
     * @param diskPool runs blocking work, and recovers one log per thread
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
     * Opens the partition's log. Completes when the owner has received the log or the failure. If the disk is full,
     * retries until the log is open or the replica is closed.
     *
     * @param failedBefore whether the metadata lists the replica as offline, possibly from an earlier process; recovery
     *     then does not trust the page cache
     * @param firstOffset where a new log begins
     */
    CompletableFuture<Void> open(Partition partition, boolean failedBefore, long firstOffset) {
        progress.requested();
        return inOrder(partition.key(), executor -> {
                    long scannedBytes = 0;
                    try {
                        if (partition.view().status().isTerminal()) {
                            // The replica was closed while this waited. The directory may belong to another replica
                            // now.
                            return CompletableFuture.completedFuture(null);
                        }
                        if (failedBefore) {
                            directory.markSyncFailed(directoryOf(partition.key()));
                        }
                        PartitionLog log =
                                openLog(partition.key(), partition.settings().log());
                        scannedBytes = log.scannedBytes();
                        skipTo(log, firstOffset);
                        markOpen(partition.key());
                        long highWatermark = directory.registry().highWatermark(directoryOf(partition.key()));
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
                                                .onOpenFailedForDiskSpace(
                                                        e, () -> openAgain(partition, failedBefore, firstOffset)));
                    } catch (IOException | RuntimeException e) {
                        return partition.owner().run(partition, () -> partition.fail("cannot open its log", e));
                    } finally {
                        progress.opened(scannedBytes);
                    }
                })
                // Also handles an Error, such as a heap too small to recover the log.
                .exceptionallyCompose(failure ->
                        partition.owner().run(partition, () -> partition.fail("cannot open its log", failure)));
    }

    private void openAgain(Partition partition, boolean failedBefore, long firstOffset) {
        // The partition receives the result, and no caller waits for it.
        var unused = open(partition, failedBefore, firstOffset);
    }

    /** Every start checks this, because a crash can leave a new log at offset 0. */
    private static void skipTo(PartitionLog log, long firstOffset) throws IOException {
        long end = log.view().logEndOffset();
        if (end < firstOffset && log.view().logStartOffset() == end) {
            try {
                log.truncateFullyAndStartAt(firstOffset);
            } catch (IOException e) {
                log.close(false);
                throw e.getCause() instanceof DiskFullException full ? full : e;
            }
        }
    }

    private PartitionLog openLog(PartitionKey key, LogConfig config) throws IOException {
        TopicPartition name = directoryOf(key);
        try {
            return directory.openLog(name, key.topicId(), config, producerConfig);
        } catch (InconsistentTopicIdException e) {
            UUID former = directory.topicIdOnDisk(name);
            if (former != null && isDeleted.test(former)) {
                directory.delete(name);
                return directory.openLog(name, key.topicId(), config, producerConfig);
            }
            // The directory belongs to a topic that the metadata no longer has. It may still be needed if PostgreSQL
            // was restored.
            Path stray = directory.renameAsStray(name);
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0}. The directory was moved to {1} to make room for the topic of that name. It may be "
                            + "the only copy of its records.",
                    e.getMessage(),
                    stray);
            return directory.openLog(name, key.topicId(), config, producerConfig);
        }
    }

    /** Logs the partitions whose files are missing, and the directories that this node does not serve. */
    void reportDifferences(MetadataImage image, int nodeId) {
        diskPool.execute(() -> DirectoryWarnings.log(directory, image, nodeId));
    }

    /** Lets a new topic replace the directories of a deleted one, instead of setting them aside. */
    void setDeletedTopics(Predicate<UUID> topicIds) {
        isDeleted = topicIds;
    }

    /** The partitions that have a directory. */
    CompletableFuture<List<PartitionKey>> directories() {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return directory.partitions().entrySet().stream()
                                .map(each -> new PartitionKey(
                                        each.getValue(),
                                        each.getKey().topic(),
                                        each.getKey().partition()))
                                .sorted(Comparator.comparing(PartitionKey::directoryName))
                                .toList();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                diskPool);
    }

    /** Removes the directory of a log that is not open, unless another topic has taken its place. Never fails. */
    CompletableFuture<Void> removeUnopened(PartitionKey key) {
        return inOrder(key, executor -> {
                    try {
                        if (key.topicId().equals(directory.topicIdOnDisk(directoryOf(key)))) {
                            LOG.log(
                                    System.Logger.Level.INFO,
                                    "Removing the directory {0}, whose replica was deleted or moved while this node was down",
                                    key);
                            removeFiles(key);
                        }
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    return CompletableFuture.completedFuture(null);
                })
                .exceptionally(failure -> {
                    LOG.log(System.Logger.Level.ERROR, "Cannot remove the directory " + key, failure);
                    return null;
                });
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

    /** Stops serving a partition of a deleted topic, and removes its files. */
    CompletableFuture<Void> delete(Partition partition) {
        return end(partition, Status.DELETED, "the topic was deleted");
    }

    /** Stops serving a partition that was reassigned to other nodes, and removes its files. */
    CompletableFuture<Void> remove(Partition partition) {
        return end(partition, Status.CLOSED, "the partition was moved to other nodes");
    }

    private CompletableFuture<Void> end(Partition partition, Status status, String reason) {
        return inOrder(partition.key(), executor -> {
                    CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
                    partition
                            .owner()
                            .execute(
                                    partition,
                                    () -> partition.lifecycle().delete(status, reason, () -> done.complete(null)));
                    return done.thenRunAsync(() -> removeFiles(partition.key()), executor);
                })
                .exceptionally(failure -> {
                    logFailure("delete", partition, failure);
                    return null;
                });
    }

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
                    "Cannot remove the files of deleted partition {0}: {1}. Remove them manually.",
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
     * Empties the journal and writes the checkpoints after all logs were closed. Also writes the clean-shutdown marker if all of them closed
     * cleanly.
     *
     * @param brokerEpoch the broker epoch of this process
     */
    synchronized void markCleanShutdown(long brokerEpoch) {
        try {
            // First, because it frees disk space.
            directory.journal().drain();
            directory.registry().writeCheckpoints(closed);
            if (allClean) {
                directory.markCleanShutdown(brokerEpoch);
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Cannot record the clean shutdown: {0}. No data is lost, but the next start runs log "
                            + "recovery.",
                    e.getMessage());
        }
    }

    /**
     * Checkpoints the new log start offsets of the logs that are still open and were not truncated since the request.
     */
    synchronized void raiseLogStarts(List<LogStartOffsetManager.Request> requests) throws IOException {
        directory
                .registry()
                .raiseLogStarts(requests.stream()
                        .filter(request -> open.contains(request.partition().key()))
                        .map(request -> new LogStartUpdate(
                                directoryOf(request.partition().key()), request.offset(), request.truncationCount()))
                        .toList());
    }

    /** See {@link io.rowlock.log.directory.LogRegistry#saveEvictedProducers}. */
    void saveEvictedProducers(PartitionLog log, byte[] snapshot, long offset, long truncationCount) throws IOException {
        directory.registry().saveEvictedProducers(log, snapshot, offset, truncationCount);
    }

    /** Writes the checkpoints of the logs that are still open. */
    public synchronized void writeCheckpoints(Map<PartitionKey, Checkpoint> checkpoints) throws IOException {
        Map<TopicPartition, Checkpoint> byDirectory = new HashMap<>();
        checkpoints.forEach((key, checkpoint) -> {
            if (open.contains(key)) {
                byDirectory.put(directoryOf(key), checkpoint);
            }
        });
        directory.registry().writeCheckpoints(byDirectory);
    }

    LogTaskQueue queue() {
        return queue;
    }

    /** See {@link Journal#checkpointSoon}. */
    public void checkpointJournalSoon() {
        directory.journal().checkpointSoon();
    }

    /** Closes the files that were not used since the last call. Blocks. */
    public void closeIdleFiles() {
        directory.closeIdleFiles();
    }

    /** See {@link LogDirectory#newCompaction}. */
    public LogCompaction compaction(
            CompactionInput input, CleanableRange range, CompactionConfig config, OffsetMap offsets, int bufferBytes) {
        return directory.newCompaction(input, range, config, offsets, bufferBytes);
    }

    /** The offset up to which the partition's log is compacted. */
    public long cleanedUntil(PartitionKey key) {
        return directory.registry().cleanedUntil(directoryOf(key));
    }

    /** Persists the offset up to which a log is compacted, if the log is still open. */
    public synchronized void writeCleanerCheckpoint(PartitionKey key, long offset) throws IOException {
        if (open.contains(key)) {
            directory.registry().writeCleanerCheckpoint(directoryOf(key), offset);
        }
    }

    private static TopicPartition directoryOf(PartitionKey key) {
        return new TopicPartition(key.topic(), key.index());
    }

    /** Starts {@code work} on the disk pool after all earlier operations on this directory. */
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
        // Removes the entry only if no later operation has replaced it.
        return next.whenComplete((done, failure) -> lastOperations.remove(folded, next));
    }
}
