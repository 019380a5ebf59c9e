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
import io.rowlock.log.file.Base64Uuid;
import io.rowlock.log.file.InconsistentTopicIdException;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.file.PartitionMetadataFile;
import io.rowlock.log.file.SyncFailureMarker;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.log.recovery.SegmentGaps;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import io.rowlock.ports.DiskFullException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A node's data directory: its lock, its identity, and the checkpoints from which its logs are opened. The files have
 * Kafka's names and formats. Thread-safe; none of it is on a hot path.
 */
public final class LogDirectory implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(LogDirectory.class.getName());

    private static final String LOCK = ".lock";
    private static final String CLEAN_SHUTDOWN = ".kafka_cleanshutdown";
    private static final String RECOVERY_POINTS = "recovery-point-offset-checkpoint";
    private static final String LOG_STARTS = "log-start-offset-checkpoint";
    /** The longest line of a checkpoint: a topic's name of 249 characters, two numbers, two spaces and a line feed. */
    private static final int CHECKPOINT_LINE_BYTES = 249 + 10 + 19 + 3;

    private static final int NAME_BYTES_MAX = 255;

    /** More than a log is ever cut while it is open. */
    private static final long CUTS_PER_LOG = 1L << 32;

    private static final String CLEANED = "cleaner-offset-checkpoint";
    private static final String HIGH_WATERMARKS = "replication-offset-checkpoint";

    private final LogEnvironment environment;
    private final Disk disk;
    private final Path root;
    private final Disk.DiskLock lock;
    private final UUID id;
    private final CaseConflicts caseConflicts;
    private final OptionalLong cleanShutdownEpoch;
    private final PageCacheMarker pageCache;
    private final OffsetCheckpoint recoveryPoints;
    private final OffsetCheckpoint logStarts;
    private final OffsetCheckpoint cleaned;
    private final OffsetCheckpoint highWatermarks;
    private final SpareSpace spare;
    private final PartitionInventory inventory;
    private final List<MissingLog> missingLogs;

    /** The logs that were opened since: the clean shutdown says nothing of them any more. */
    private final Set<TopicPartition> opened = new HashSet<>();

    /** The log that was opened last of each partition: it tells which checkpoints are from before a cut. */
    private final Map<TopicPartition, PartitionLog> logs = new HashMap<>();

    private long openings;

    private LogDirectory(
            LogEnvironment environment,
            Path root,
            Disk.DiskLock lock,
            UUID id,
            OptionalLong cleanShutdownEpoch,
            PageCacheMarker pageCache,
            OffsetCheckpoint recoveryPoints,
            OffsetCheckpoint logStarts,
            OffsetCheckpoint cleaned,
            OffsetCheckpoint highWatermarks,
            SpareSpace spare)
            throws IOException {
        this.environment = environment;
        this.disk = environment.disk();
        this.root = root;
        this.lock = lock;
        this.id = id;
        this.caseConflicts = new CaseConflicts(disk, root, LOCK);
        this.cleanShutdownEpoch = cleanShutdownEpoch;
        this.pageCache = pageCache;
        this.recoveryPoints = recoveryPoints;
        this.logStarts = logStarts;
        this.cleaned = cleaned;
        this.highWatermarks = highWatermarks;
        this.spare = spare;
        this.inventory = PartitionInventory.read(disk, root);
        this.missingLogs = inventory.removeMissing(recoveryPoints, logStarts, cleanShutdownEpoch.isPresent());
    }

    /**
     * Takes the directory for this process, and creates it with a new id if there is none. The mark of a clean shutdown is
     * read and removed: from now on only the checkpoints count.
     *
     * @throws DirectoryLockedException if another process has it
     * @throws ForeignDirectoryException if it holds logs of another broker
     */
    public static LogDirectory open(LogEnvironment environment, Path root) throws IOException {
        Disk disk = environment.disk();
        ForeignDirectories.requireNotForeign(disk, root);
        createDurably(disk, root.toAbsolutePath());
        Disk.DiskLock lock = disk.tryLock(root.resolve(LOCK));
        if (lock == null) {
            throw new DirectoryLockedException(root);
        }
        try {
            boolean isNew = !disk.exists(root.resolve(DirectoryId.FILE));
            UUID id = DirectoryId.load(environment, root);
            OptionalLong cleanEpoch = readCleanShutdown(disk, root);
            PageCacheMarker pageCache = PageCacheMarker.read(disk, root, isNew || cleanEpoch.isPresent());
            removeCleanShutdown(disk, root);
            LogDirectory opened = new LogDirectory(
                    environment,
                    root,
                    lock,
                    id,
                    cleanEpoch,
                    pageCache,
                    loadDispensable(
                            disk, root.resolve(RECOVERY_POINTS), "After a crash, every log is checked from its start"),
                    loadDispensable(
                            disk,
                            root.resolve(LOG_STARTS),
                            "Each log starts with its first segment, so records deleted from that segment are readable again"),
                    loadDispensable(disk, root.resolve(CLEANED), "Compaction starts from the beginning of each log"),
                    loadDispensable(
                            disk,
                            root.resolve(HIGH_WATERMARKS),
                            "What was confirmed is found out again once replicas have fetched"),
                    SpareSpace.open(disk, root));
            opened.purgeLeftovers();
            return opened;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Syncs even what exists: whoever made it may have died before it was durable. */
    private static void createDurably(Disk disk, Path directory) throws IOException {
        Path parent = directory.getParent();
        if (parent == null) {
            return;
        }
        if (!disk.exists(parent)) {
            createDurably(disk, parent);
        }
        disk.createDirectories(directory);
        disk.syncDirectory(parent);
        disk.syncDirectory(directory);
    }

    /** What it says can be found out again: a damaged one only costs time. */
    private static OffsetCheckpoint loadDispensable(Disk disk, Path file, String consequence) throws IOException {
        try {
            return OffsetCheckpoint.load(disk, file);
        } catch (CorruptLogException | AccessDeniedException e) {
            String problem = e instanceof CorruptLogException ? e.getMessage() : file + " is not readable";
            LOG.log(System.Logger.Level.WARNING, "{0}. {1}.", problem, consequence);
            return OffsetCheckpoint.empty(disk, file);
        }
    }

    private static void removeCleanShutdown(Disk disk, Path root) throws IOException {
        if (disk.exists(root.resolve(CLEAN_SHUTDOWN))) {
            disk.deleteIfExists(root.resolve(CLEAN_SHUTDOWN));
            disk.syncDirectory(root);
        }
    }

    private static OptionalLong readCleanShutdown(Disk disk, Path root) throws IOException {
        String text;
        try {
            text = new String(disk.readAll(root.resolve(CLEAN_SHUTDOWN)), StandardCharsets.UTF_8);
        } catch (NoSuchFileException | AccessDeniedException unusable) {
            return OptionalLong.empty();
        }
        String digits = text.replaceAll("(?s).*\"brokerEpoch\":\\s*(-?\\d+).*", "$1");
        try {
            return OptionalLong.of(Long.parseLong(digits));
        } catch (NumberFormatException otherFormat) {
            return OptionalLong.empty();
        }
    }

    /** Made at random when the directory was made; tells it from every other. */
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

    /** What the directory is on. */
    public Disk disk() {
        return disk;
    }

    /** The broker epoch of the last process if it closed all logs properly; empty after a crash. */
    public OptionalLong cleanShutdownEpoch() {
        return cleanShutdownEpoch;
    }

    /**
     * Of which topics earlier processes acknowledged what may be gone: it was not synced then, the last process was not stopped
     * cleanly, and the machine has started anew since. The same at later starts until {@link #markLossReported()}.
     */
    public UnsyncedTopics possiblyLostTopics() {
        return pageCache.possiblyLostTopics();
    }

    /** The logs whose files were removed since the last process. The cluster must know of them before any log is opened. */
    public List<MissingLog> missingLogs() {
        return missingLogs;
    }

    /** To be called once the cluster counts with what {@link #possiblyLostTopics()} says, so that it is not told again. */
    public void markLossReported() throws IOException {
        pageCache.markLossReported();
    }

    /** What may be acknowledged before it is synced, because that is {@linkplain #addUnsyncedTopics noted}. Does not block. */
    public UnsyncedTopics unsyncedTopics() {
        return pageCache.unsynced();
    }

    /** Notes durably, until the next clean stop, that topics are acknowledged before they are synced. Belongs on a pool thread. */
    public void addUnsyncedTopics(UnsyncedTopics topics) throws IOException {
        pageCache.addUnsynced(topics);
    }

    /** The partitions that have a directory, with their topic ids. Directories of other shapes are left alone. */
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

    private @Nullable UUID topicIdOnDisk(TopicPartition partition) throws IOException {
        try {
            return PartitionMetadataFile.read(disk, root.resolve(partition.directoryName()));
        } catch (CorruptLogException damaged) {
            return listedTopicId(partition);
        }
    }

    private synchronized @Nullable UUID listedTopicId(TopicPartition partition) {
        return inventory.topicId(partition);
    }

    /**
     * How many bytes of records a partition's files hold, whether or not they can be served; 0 if there are none. For what is
     * not open: an open log knows. Waits for the disk.
     */
    public long bytesOnDisk(TopicPartition partition) throws IOException {
        Path directory = root.resolve(partition.directoryName());
        long bytes = 0;
        for (String name : hasDirectory(partition) ? disk.list(directory) : List.<String>of()) {
            if (name.endsWith(LogFiles.LOG)) {
                try (DiskFile file = disk.openForRead(directory.resolve(name))) {
                    bytes += file.size();
                }
            }
        }
        return bytes;
    }

    /**
     * Has the next opening of a partition's log, if there is one, write anew what was not synced for certain. For a log of which
     * others say that it failed: the process that saw a sync fail may not have been able to leave word of it here.
     */
    public void markSyncFailed(TopicPartition partition) throws IOException {
        Path directory = root.resolve(partition.directoryName());
        if (hasDirectory(partition)) {
            SyncFailureMarker.mark(disk, directory.resolve(LogFiles.SYNC_FAILED));
        }
    }

    /** Opens a partition's log from what the checkpoints say, and creates it if there is none. Blocks on the disk. */
    public PartitionLog openLog(
            TopicPartition partition, UUID topicId, LogConfig config, ProducerStateConfig producerConfig)
            throws IOException {
        caseConflicts.claim(partition);
        LogOpenContext opening;
        synchronized (this) {
            rewriteInventoryIfDue();
            logStarts.writeIfRemoved(partition);
            recoveryPoints.writeIfRemoved(partition);
            cleaned.writeIfRemoved(partition);
            highWatermarks.writeIfRemoved(partition);
            opening = new LogOpenContext(
                    opened.add(partition) && cleanShutdownEpoch.isPresent(),
                    recoveryPoints.get(partition),
                    logStarts.get(partition),
                    (recoveryPoint, logStart) ->
                            lowerCheckpoints(Map.of(partition, recoveryPoint), Map.of(partition, logStart)),
                    CUTS_PER_LOG * openings++);
        }
        Path directory = root.resolve(partition.directoryName());
        PartitionLog log;
        try {
            log = PartitionLog.open(environment, directory, topicId, config, producerConfig, opening);
        } catch (InconsistentTopicIdException e) {
            if (topicId.equals(listedTopicId(partition))) {
                // Setting the other topic's files aside would restart this partition at offset 0.
                throw new IOException(e.getMessage() + ". The partition's own directory was replaced: put it back", e);
            }
            throw e;
        } catch (CorruptLogException e) {
            if (!e.file().endsWith(LogFiles.METADATA) || !topicId.equals(listedTopicId(partition))) {
                throw e;
            }
            LOG.log(System.Logger.Level.WARNING, "{0}. It is written again.", e.getMessage());
            disk.deleteIfExists(e.file());
            log = PartitionLog.open(environment, directory, topicId, config, producerConfig, opening);
        }
        rejectGaps(partition, log);
        synchronized (this) {
            logs.put(partition, log);
            inventory.put(partition, topicId, log.view().segmentCount());
        }
        return log;
    }

    /** Closes the log and throws if segments were removed from its middle. */
    private void rejectGaps(TopicPartition partition, PartitionLog log) throws IOException {
        synchronized (this) {
            if (!inventory.hadMoreSegments(partition, log.view().segmentCount())) {
                return;
            }
        }
        try {
            SegmentGaps.requireNone(disk, log.directory(), log.view());
        } catch (IOException e) {
            log.close(false);
            throw e;
        }
    }

    /** A recovery point without a line in the inventory would count for the next topic of that name, so it goes first. */
    private void rewriteInventoryIfDue() throws IOException {
        if (inventory.needsRewrite()) {
            try {
                recoveryPoints.writeIfAnyRemoved();
            } catch (DiskFullException e) {
                LOG.log(System.Logger.Level.DEBUG, "The inventory is rewritten once the disk has space", e);
                return;
            }
            inventory.rewrite();
        }
    }

    /**
     * What a checkpoint says of one log.
     *
     * @param highWatermark at least so far it was confirmed by all that must
     * @param truncationCount how often the log had been cut when this was so, see {@link PartitionLog#truncationCount}
     */
    public record Checkpoint(long recoveryPoint, long logStartOffset, long highWatermark, long truncationCount) {
        /** What {@code log} allows to say now; to be asked on its owner. */
        public static Checkpoint of(PartitionLog log, long highWatermark) {
            return new Checkpoint(
                    log.recoveryPoint(), log.view().logStartOffset(), highWatermark, log.truncationCount());
        }
    }

    /** Up to where the partition's log was confirmed at least, when that was last noted; it may have lost its end since. */
    public synchronized long highWatermark(TopicPartition partition) {
        return highWatermarks.get(partition);
    }

    /**
     * Makes these checkpoints durable; those of other partitions stay, and so does that of a log which was cut since, or in whose
     * place there is another: what it says of the end is not so any more. Belongs on a pool thread.
     */
    public synchronized void writeCheckpoints(Map<TopicPartition, Checkpoint> checkpoints) throws IOException {
        checkpoints.forEach((partition, checkpoint) -> {
            if (wasCutSince(partition, checkpoint.truncationCount())) {
                return;
            }
            recoveryPoints.put(partition, checkpoint.recoveryPoint());
            highWatermarks.put(partition, checkpoint.highWatermark());
            // The checkpoint may be from before the log start was raised; only lower() takes it back.
            logStarts.raise(partition, checkpoint.logStartOffset());
            PartitionLog log = logs.get(partition);
            UUID topicId = inventory.topicId(partition);
            if (log != null && topicId != null) {
                inventory.put(partition, topicId, log.view().segmentCount());
            }
        });
        logStarts.write();
        recoveryPoints.write();
        highWatermarks.write();
        rewriteInventoryIfDue();
        spare.reserve((long) opened.size() * CHECKPOINT_LINE_BYTES);
    }

    /** A cut counts before it lowers the checkpoints: what was still written down from before it is lowered then. */
    private boolean wasCutSince(TopicPartition partition, long cuts) {
        PartitionLog log = logs.get(partition);
        return log != null && log.truncationCount() != cuts;
    }

    /** Prepares a compaction of one of the directory's logs; see {@link LogCompaction}. */
    public LogCompaction newCompaction(
            CompactionInput input, CleanableRange range, CompactionConfig config, OffsetMap offsets, int bufferBytes) {
        return new LogCompaction(environment, input, range, config, offsets, bufferBytes);
    }

    /** Up to where the partition was compacted; 0 if it was not. */
    public synchronized long cleanedUntil(TopicPartition partition) {
        return cleaned.get(partition);
    }

    /** Notes durably up to where a partition is compacted, so that the next compaction goes on from there. */
    public synchronized void writeCleanerCheckpoint(TopicPartition partition, long offset) throws IOException {
        cleaned.put(partition, offset);
        cleaned.write();
    }

    /**
     * Makes these starts durable where they are above what is; those of other partitions stay, and so does that of a log which
     * was cut since: it may end before the offset now, and the next start would find nothing in it to keep. Only then may
     * segments below them leave the disk, so there is space spared for this if the disk is full. Belongs on a pool thread.
     */
    public synchronized void raiseLogStarts(List<LogStartUpdate> starts) throws IOException {
        for (LogStartUpdate start : starts) {
            if (!wasCutSince(start.partition(), start.truncationCount())) {
                logStarts.raise(start.partition(), start.offset());
            }
        }
        try {
            logStarts.write();
        } catch (DiskFullException e) {
            if (!spare.release()) {
                throw e;
            }
            logStarts.write();
        }
    }

    /** Lowers the checkpoints that are above these offsets, durably: one call for many logs that are to be truncated. */
    public void lowerCheckpoints(Map<TopicPartition, Long> offsets) throws IOException {
        lowerCheckpoints(offsets, offsets);
    }

    private synchronized void lowerCheckpoints(Map<TopicPartition, Long> points, Map<TopicPartition, Long> starts)
            throws IOException {
        recoveryPoints.lower(points);
        logStarts.lower(starts);
        cleaned.lower(starts);
        highWatermarks.lower(starts);
    }

    /** Says that all logs were closed cleanly by the process with this broker epoch. The last thing before {@link #close()}. */
    public void markCleanShutdown(long brokerEpoch) throws IOException {
        String text = "{\"version\":0,\"brokerEpoch\":" + brokerEpoch + "}";
        disk.replace(root.resolve(CLEAN_SHUTDOWN), text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Renames the directory of a partition that the metadata does not know, keeping its topic id in the name, as Kafka does
     * with strays. Returns where it is now.
     */
    public Path renameAsStray(TopicPartition partition) throws IOException {
        forget(partition);
        Path directory = root.resolve(partition.directoryName());
        UUID topicId = PartitionMetadataFile.read(disk, directory);
        String owner = topicId == null ? "unknown" : Base64Uuid.encode(topicId);
        Path aside = root.resolve(renamed(partition.directoryName(), "." + owner + LogFiles.STRAY_DIRECTORY));
        disk.move(directory, aside);
        caseConflicts.release(partition);
        disk.syncDirectory(root);
        return aside;
    }

    /**
     * Removes the directory of a partition whose log is closed, if there is one. Once it is renamed, durably, it counts as
     * deleted: what a crash leaves of it the next start removes. Belongs on a pool thread.
     */
    public void delete(TopicPartition partition) throws IOException {
        forget(partition);
        Path directory = root.resolve(partition.directoryName());
        Path deleted = hasDirectory(partition) ? markDeleted(directory) : null;
        caseConflicts.release(partition);
        if (deleted != null) {
            purge(deleted);
        }
    }

    private boolean hasDirectory(TopicPartition partition) throws IOException {
        return disk.exists(root.resolve(partition.directoryName())) && !caseConflicts.belongsToAnother(partition);
    }

    /** The next log of that name has nothing to do with these checkpoints. */
    private synchronized void forget(TopicPartition partition) {
        recoveryPoints.remove(partition);
        logStarts.remove(partition);
        cleaned.remove(partition);
        highWatermarks.remove(partition);
        logs.remove(partition);
        inventory.remove(partition);
    }

    private void purge(Path deletedDirectory) throws IOException {
        for (String name : disk.list(deletedDirectory)) {
            disk.deleteIfExists(deletedDirectory.resolve(name));
        }
        disk.deleteIfExists(deletedDirectory);
    }

    private void purgeLeftovers() throws IOException {
        List<Path> leftovers = new ArrayList<>();
        Set<String> names = new HashSet<>(disk.list(root));
        for (MissingLog missing : missingLogs) {
            // A directory that is still there retains its log start offset.
            recoveryPoints.remove(missing.partition());
            cleaned.remove(missing.partition());
            highWatermarks.remove(missing.partition());
        }
        recoveryPoints.retainOnly(names);
        logStarts.retainOnly(names);
        cleaned.retainOnly(names);
        highWatermarks.retainOnly(names);
        for (String name : names) {
            if (LogFiles.isDeletedDirectory(name)) {
                leftovers.add(root.resolve(name));
            }
        }
        for (Path leftover : leftovers) {
            purge(leftover);
        }
    }

    /** Kafka's name for a directory whose partition is deleted: the old name, something unique, and a suffix. */
    private Path markDeleted(Path directory) throws IOException {
        String unique = environment.random().uuid().toString().replace("-", "");
        Path renamed = root.resolve(
                renamed(String.valueOf(directory.getFileName()), "." + unique + LogFiles.DELETED_DIRECTORY));
        disk.move(directory, renamed);
        disk.syncDirectory(root);
        return renamed;
    }

    /** With a suffix, and of a long topic's name only the beginning: file systems take 255 bytes, and it has up to 249. */
    private static String renamed(String directoryName, String suffix) {
        int partition = directoryName.lastIndexOf('-');
        int kept = Math.min(partition, NAME_BYTES_MAX - (directoryName.length() - partition) - suffix.length());
        return directoryName.substring(0, kept) + directoryName.substring(partition) + suffix;
    }

    /** Closes the handles that were not used since the last call. May block on the disk. */
    public void closeIdleFiles() {
        environment.fileHandles().closeIdle();
    }

    /** Releases the lock. */
    @Override
    public void close() throws IOException {
        lock.close();
    }
}
