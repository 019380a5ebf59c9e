package io.rowlock.log.directory;

import io.rowlock.log.CorruptLogException;
import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.LogOpenContext;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.compaction.CleanableRange;
import io.rowlock.log.compaction.CompactionConfig;
import io.rowlock.log.compaction.CompactionInput;
import io.rowlock.log.compaction.LogCompaction;
import io.rowlock.log.compaction.OffsetMap;
import io.rowlock.log.file.InconsistentTopicIdException;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.file.PartitionMetadataFile;
import io.rowlock.log.file.SyncFailureMarker;
import io.rowlock.log.journal.Journal;
import io.rowlock.log.journal.JournalConfig;
import io.rowlock.log.journal.JournalDirectory;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.log.retention.ArrivalMarker;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A node's data directory. Holds its lock, and opens and deletes its logs. The files have Kafka's
 * names. Thread-safe, and not on a hot path.
 */
public final class LogDirectory implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(LogDirectory.class.getName());

    private static final String LOCK = ".lock";
    private static final Pattern NAMED_ENTRY = Pattern.compile(
            "(journal|.*-checkpoint|bucket-(manifest|cache|damage)|metadata-seen|partition-inventory|skipped-segments|scrub-position)(\\.tmp)?");

    private final LogEnvironment environment;
    private final Disk disk;
    private final Path root;
    private final Disk.DiskLock lock;
    private final JournalDirectory journalDirectory;
    private final UUID id;
    private final CaseConflicts caseConflicts;
    private final OptionalLong cleanShutdownEpoch;
    private final PageCacheMarker pageCache;

    /** Unlike {@link #unsyncedTopics()}, it is not reset by {@link #markLossReported()}. */
    private final UnsyncedTopics unsyncedAtStart;

    private final PartitionDirectories directories;
    private final LogRegistry registry;
    private final long arrivalsSinceMillis;

    private volatile Journal journal;

    private LogDirectory(
            LogEnvironment environment,
            Path root,
            Disk.DiskLock lock,
            JournalDirectory journalDirectory,
            UUID id,
            OptionalLong cleanShutdownEpoch,
            PageCacheMarker pageCache)
            throws IOException {
        this.environment = environment;
        this.disk = environment.disk();
        this.root = root;
        this.lock = lock;
        this.journalDirectory = journalDirectory;
        this.id = id;
        this.cleanShutdownEpoch = cleanShutdownEpoch;
        this.pageCache = pageCache;
        this.unsyncedAtStart = pageCache.unsynced();
        this.journal = Journal.off(environment, journalDirectory);

        this.caseConflicts = new CaseConflicts(disk, root, LOCK);
        this.directories = new PartitionDirectories(environment, root, caseConflicts);
        this.registry = new LogRegistry(disk, root, cleanShutdownEpoch.isPresent());
        this.arrivalsSinceMillis =
                ArrivalMarker.arrivalsSince(disk, root, environment.clock().wallMillis());
    }

    /**
     * Locks the directory, and creates it with a new id if necessary. Reads and deletes the clean shutdown marker,
     * and replays the journal.
     *
     * @throws DirectoryLockedException if another process holds the lock
     * @throws ForeignDirectoryException if it holds logs of another broker
     */
    public static LogDirectory open(LogEnvironment environment, Path root) throws IOException {
        return open(environment, root, null);
    }

    /** @param separateJournal see {@link JournalDirectory#open} */
    public static LogDirectory open(LogEnvironment environment, Path root, @Nullable Path separateJournal)
            throws IOException {
        Disk disk = environment.disk();
        ForeignDirectories.requireNotForeign(disk, root);
        LogFiles.createDurably(disk, root.toAbsolutePath());
        Disk.DiskLock lock = disk.tryLock(root.resolve(LOCK));
        if (lock == null) {
            throw new DirectoryLockedException(root);
        }
        JournalDirectory journal = null;
        try {
            disk.makePrivate(root, LogDirectory::holdsRecordsOrNames);
            journal = JournalDirectory.open(environment, root, separateJournal);
            boolean isNew = !disk.exists(root.resolve(DirectoryId.FILE));
            UUID id = DirectoryId.load(environment, root);
            OptionalLong cleanEpoch = CleanShutdownFile.read(disk, root);
            PageCacheMarker pageCache = PageCacheMarker.read(disk, root, isNew || cleanEpoch.isPresent());
            CleanShutdownFile.delete(disk, root);
            LogDirectory opened = new LogDirectory(environment, root, lock, journal, id, cleanEpoch, pageCache);
            opened.purgeLeftovers();
            return opened;
        } catch (IOException | RuntimeException e) {
            try (lock) {
                if (journal != null) {
                    journal.close();
                }
            }
            throw e;
        }
    }

    /** The directory may also have files of its operator, whose permissions stay. */
    private static boolean holdsRecordsOrNames(String entry) {
        return TopicPartition.parse(entry) != null
                || entry.endsWith(LogFiles.STRAY_DIRECTORY)
                || NAMED_ENTRY.matcher(entry).matches();
    }

    private void purgeLeftovers() throws IOException {
        Set<String> names = new HashSet<>(disk.list(root));
        registry.removeStale(names);
        directories.purgeDeleted(names);
    }

    /** Replaces the journal, which is off by default. Call it before any log is opened. See {@link Journal#Journal}. */
    public synchronized Journal configureJournal(JournalConfig config, long diskReserveBytes, Executor pool) {
        if (registry.hasOpenedAny()) {
            throw new IllegalStateException("logs of " + root + " were opened before its journal was configured");
        }
        journal = new Journal(environment, journalDirectory, config, diskReserveBytes, pool);
        return journal;
    }

    public LogRegistry registry() {
        return registry;
    }

    /** The logs whose files were removed since the last process. The cluster must know of them before any log is opened. */
    public List<MissingLog> missingLogs() {
        return registry.missingLogs();
    }

    /** See {@link ArrivalMarker}. */
    public long arrivalsSinceMillis() {
        return arrivalsSinceMillis;
    }

    public Journal journal() {
        return journal;
    }

    /** The random id that the directory received when it was created. */
    public UUID id() {
        return id;
    }

    public Path root() {
        return root;
    }

    /** Whether the file system ignores case, so that it cannot hold two topics whose names differ only in case. */
    public boolean ignoresCase() {
        return caseConflicts.ignoresCase();
    }

    /** The disk that holds the directory. */
    public Disk disk() {
        return disk;
    }

    /** The broker epoch of the last process if it closed all logs properly; empty after a crash. */
    public OptionalLong cleanShutdownEpoch() {
        return cleanShutdownEpoch;
    }

    /**
     * The topics that may have lost acknowledged records: the records were unsynced, the last shutdown was unclean, and
     * the machine has rebooted since. Later starts return the same until {@link #markLossReported()}.
     */
    public UnsyncedTopics possiblyLostTopics() {
        return pageCache.possiblyLostTopics();
    }

    /** Call after the cluster has recorded {@link #possiblyLostTopics()}, so that the loss is not reported again. */
    public void markLossReported() throws IOException {
        pageCache.markLossReported();
    }

    /** The topics that may be acknowledged before a sync. See {@link #addUnsyncedTopics}. Does not block. */
    public UnsyncedTopics unsyncedTopics() {
        return pageCache.unsynced();
    }

    /**
     * Durably records, until the next clean shutdown, that these topics are acknowledged before a sync. Blocks on the
     * disk.
     */
    public void addUnsyncedTopics(UnsyncedTopics topics) throws IOException {
        pageCache.addUnsynced(topics);
    }

    /** The partitions that have a directory, with their topic ids. Ignores directories with other names. */
    public Map<TopicPartition, UUID> partitions() throws IOException {
        Map<TopicPartition, UUID> found = new HashMap<>();
        for (String name : disk.list(root)) {
            TopicPartition partition = TopicPartition.parse(name);
            UUID topicId = partition == null ? null : topicIdOnDisk(partition);
            if (partition != null && topicId != null) {
                found.put(partition, topicId);
            }
        }
        return found;
    }

    /** The topic that the partition's directory belongs to, or null. Blocks on the disk. */
    public @Nullable UUID topicIdOnDisk(TopicPartition partition) throws IOException {
        try {
            return PartitionMetadataFile.read(disk, directories.path(partition));
        } catch (CorruptLogException damaged) {
            return registry.listedTopicId(partition);
        }
    }

    /**
     * The size of a partition's segment files, or 0. For logs that are not open, including corrupt ones. Blocks on the
     * disk.
     */
    public long bytesOnDisk(TopicPartition partition) throws IOException {
        return directories.segmentBytes(partition);
    }

    /**
     * Makes the next recovery of the partition's log rewrite its unsynced files. Use it when the cluster knows the
     * replica as offline, because the process whose sync failed may have been unable to write the marker.
     */
    public void markSyncFailed(TopicPartition partition) throws IOException {
        if (directories.exists(partition)) {
            SyncFailureMarker.mark(disk, directories.path(partition).resolve(LogFiles.SYNC_FAILED));
        }
    }

    /** Opens a partition's log from its checkpoints, and creates it if necessary. Blocks on the disk. */
    public PartitionLog openLog(
            TopicPartition partition, UUID topicId, LogConfig config, ProducerStateConfig producerConfig)
            throws IOException {
        caseConflicts.claim(partition);
        journal.release(directories.path(partition));
        separateFromFormerLog(partition, topicId);
        UUID onDisk = topicIdOnDisk(partition);
        if (onDisk == null || onDisk.equals(topicId)) {
            registry.assign(partition, topicId);
        }
        LogOpenContext context = registry.beforeOpen(partition, unsyncedAtStart.contains(topicId), journal);
        Path directory = directories.path(partition);
        PartitionLog log;
        try {
            log = PartitionLog.open(environment, directory, topicId, config, producerConfig, context);
        } catch (InconsistentTopicIdException e) {
            if (topicId.equals(registry.listedTopicId(partition))) {
                // Renaming the other topic's files as stray would restart this partition at offset 0.
                throw new IOException(e.getMessage() + ". The partition's own directory was replaced: restore it", e);
            }
            throw e;
        } catch (CorruptLogException e) {
            if (!e.file().endsWith(LogFiles.METADATA) || !topicId.equals(registry.listedTopicId(partition))) {
                throw e;
            }
            LOG.log(System.Logger.Level.WARNING, "{0}. It is written again.", e.getMessage());
            disk.deleteIfExists(e.file());
            log = PartitionLog.open(environment, directory, topicId, config, producerConfig, context);
        }
        if (config.retention().deleteEnabled()) {
            adoptFileTimes(partition, log);
        }
        registry.afterOpen(partition, topicId, log);
        return log;
    }

    /** A damaged segment must not keep the others offline. Retention still reads the files' times, and the next start tries again. */
    private void adoptFileTimes(TopicPartition partition, PartitionLog log) {
        try {
            log.adoptFileTimes(arrivalsSinceMillis);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot read when the segments of {0} arrived: {1}", partition, e);
        }
    }

    /**
     * Keeps a former log of this name from passing anything on. An operator may remove or empty its unused directory while the node
     * runs, and the next log would then inherit its checkpoints. If it has only lost its topic id, it would become a replica of the
     * next topic with that name.
     */
    private void separateFromFormerLog(TopicPartition partition, UUID topicId) throws IOException {
        if (directories.isAbsent(partition)) {
            registry.removeState(partition);
            return;
        }
        UUID former = registry.certainTopicId(partition);
        Path directory = directories.path(partition);
        if (former == null || former.equals(topicId) || PartitionMetadataFile.read(disk, directory) != null) {
            return;
        }
        if (directories.segmentBytes(partition) > 0) {
            PartitionMetadataFile.createOrVerify(disk, directory, former);
        } else {
            registry.removeState(partition);
        }
    }

    /**
     * The offsets to checkpoint for one log.
     *
     * @param highWatermark a lower bound of the high watermark
     * @param truncationCount the value of {@link PartitionLog#truncationCount} when the offsets were read
     */
    public record Checkpoint(long recoveryPoint, long logStartOffset, long highWatermark, long truncationCount) {
        /** Reads the current offsets of {@code log}. Call it on the log's owner thread. */
        public static Checkpoint of(PartitionLog log, long highWatermark) {
            return new Checkpoint(
                    log.durability().recoveryPoint(),
                    log.view().logStartOffset(),
                    highWatermark,
                    log.truncationCount());
        }
    }

    /** Prepares a compaction of one of the directory's logs; see {@link LogCompaction}. */
    public LogCompaction newCompaction(
            CompactionInput input, CleanableRange range, CompactionConfig config, OffsetMap offsets, int bufferBytes) {
        return new LogCompaction(environment, input, range, config, offsets, bufferBytes);
    }

    /**
     * Records that the process with this broker epoch closed all logs cleanly. Call it last, before {@link #close()}.
     */
    public void markCleanShutdown(long brokerEpoch) throws IOException {
        journal.drain();
        CleanShutdownFile.write(disk, root, brokerEpoch);
    }

    /**
     * Renames the directory of a partition that the metadata does not know, as Kafka does with strays. Returns the new
     * path, which contains the topic id.
     */
    public Path renameAsStray(TopicPartition partition) throws IOException {
        journal.release(directories.path(partition));
        registry.removeState(partition);
        return directories.renameAsStray(partition);
    }

    /**
     * Deletes a partition's directory if it exists. The log must be closed. If a crash interrupts the deletion after
     * the durable rename, the next start completes it. Blocks on the disk.
     */
    public void delete(TopicPartition partition) throws IOException {
        registry.removeState(partition);
        Path deleted = directories.detach(partition);
        journal.onDeleted(directories.path(partition));
        if (deleted != null) {
            directories.purge(deleted, !environment.fileHandles().hasReadersIn(directories.path(partition)));
        }
        journal.release(directories.path(partition));
    }

    /** Closes the handles that were not used since the last call. May block on the disk. */
    public void closeIdleFiles() {
        environment.fileHandles().closeIdle();
    }

    /** A directory on each volume that this node writes records to. */
    public List<Path> volumes() {
        return journalDirectory.volumes();
    }

    /** Closes the journal, and releases the lock. */
    @Override
    public void close() throws IOException {
        try (lock;
                journalDirectory) {
            journal.close();
        }
    }

    /** The disk, the clock and the file handles that this directory's logs share. */
    public LogEnvironment environment() {
        return environment;
    }
}
