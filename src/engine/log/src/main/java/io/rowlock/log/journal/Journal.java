package io.rowlock.log.journal;

import io.rowlock.log.LogEnvironment;
import io.rowlock.log.file.SegmentFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Makes small writes to many segment files durable with one sync. Thread-safe.
 *
 * <p>A log writes to its segment file, and then copies the same bytes into the open group with {@link #append}.
 * {@link #commit()} writes and syncs that group while the next one fills. Several groups may be in flight, and their
 * commits complete in order. After a crash, {@link JournalReplay} repeats the writes. An append never waits: if the journal rejects it, the log syncs its own file.
 *
 * <p>The journal creates its files and buffers with the first append.
 *
 * <p>A release waits for all earlier groups, because a replay would not reach it behind a torn group. A failed sync is
 * never retried, because the retry could succeed without the data. A full journal must still record releases, which
 * extends its file. If the disk rejects that write, the journal turns off.
 */
public final class Journal {

    /** The number of groups that may be written and synced at once. */
    public static final int IN_FLIGHT_MAX = 4;

    /** The number of segments that a checkpoint syncs at once. */
    static final int CHECKPOINT_THREADS = 4;

    /** The threads that checkpoints, the creation of files and the write-back of segments can use. */
    public static final int UPKEEP_THREADS = CHECKPOINT_THREADS + 2;

    private static final int IDLE_CHECKPOINT_DIVISOR = 16;

    private static final System.Logger LOG = System.getLogger(Journal.class.getName());

    private final LogEnvironment environment;
    private final JournalDirectory directory;
    private final JournalConfig config;
    private final JournalRing ring;
    private final JournalUpkeep upkeep;

    /** Its holder alone may seal a group. Take it before this object's monitor. */
    private final Object sealLock = new Object();

    // Guarded by this.
    private final Deque<GroupWrite> inFlight = new ArrayDeque<>();
    private final Deque<GroupBuffer> spares = new ArrayDeque<>();
    private @Nullable GroupBuffer open;
    private JournalCommit openCommit = new JournalCommit(1);
    private @Nullable IOException failure;
    private long incarnations;
    private long appendedBytes;
    private long overflowBytes;

    /** Written under this object's monitor. */
    private volatile int openBatches;

    private volatile Set<SegmentFile> bypassed = Set.of();

    /**
     * Creates an empty journal.
     *
     * @param directory whose earlier journal is replayed already
     * @param diskReserveBytes the disk space that the journal must leave free
     * @param pool creates files and runs checkpoints; see {@link #UPKEEP_THREADS}
     */
    public Journal(
            LogEnvironment environment,
            JournalDirectory directory,
            JournalConfig config,
            long diskReserveBytes,
            Executor pool) {
        this.environment = environment;
        this.directory = directory;
        this.config = config;
        // A file with unsynced writes is expensive to evict, so half of the handles stay available for other files.
        this.ring =
                new JournalRing(config, Math.max(1, environment.fileHandles().max() / 2));
        this.upkeep = new JournalUpkeep(environment, directory, config, diskReserveBytes, ring, pool);
    }

    /** Creates a journal that never accepts an append. */
    public static Journal off(LogEnvironment environment, JournalDirectory directory) {
        return new Journal(environment, directory, JournalConfig.OFF, 0, Runnable::run);
    }

    /** Whether a write of this size belongs in the journal. */
    public boolean accepts(SegmentFile file, int bytes) {
        return config.bytes() > 0
                && bytes <= Math.min(config.appendBytesMax(), config.groupBytes())
                && !bypassed.contains(file);
    }

    /** Accepts no writes to these files, until the next call. Their logs sync them instead. */
    public void bypass(Set<SegmentFile> files) {
        bypassed = files;
    }

    /** Begins an incarnation of a log's active segment. The name of its file must be durable. */
    public synchronized JournaledSegment newSegment(Path directory, long baseOffset, SegmentFile file) {
        return new JournaledSegment(++incarnations, directory, baseOffset, file);
    }

    /** Copies a write into the open group, and returns the group's commit. Null if there is no room. Does not block. */
    public @Nullable JournalCommit append(JournaledSegment segment, SegmentWrite write) {
        synchronized (this) {
            if (failure != null) {
                return null;
            }
            GroupBuffer group = openGroup();
            int size = group.sizeWith(segment, write.bytes());
            if (size <= group.capacity() && ring.admit(segment, write.file(), size, openCommit.sequence())) {
                group.putAppend(segment, write);
                appendedBytes += write.bytes();
                setOpenBatches(openBatches + write.batches().size());
                return openCommit;
            }
            overflowBytes += write.bytes();
        }
        upkeep.startIfDue();
        return null;
    }

    private void setOpenBatches(int count) {
        openBatches = count;
    }

    private GroupBuffer openGroup() {
        if (open == null) {
            open = spares.isEmpty() ? new GroupBuffer(config.groupBytes()) : spares.pop();
        }
        return open;
    }

    /** The number of bytes that the next commit writes. */
    public synchronized int openBytes() {
        return open == null || open.isEmpty() ? 0 : open.size();
    }

    /** The number of batches that wait for the next commit. */
    public int openBatches() {
        return openBatches;
    }

    /**
     * Writes and syncs the open group, and returns the number of its batches. Afterwards the commits of all earlier
     * appends are done. Several threads may commit at once. Blocks on the disk.
     */
    public int commit() {
        GroupWrite own;
        GroupWrite last;
        synchronized (sealLock) {
            own = seal();
            last = own == null ? newestInFlight() : own;
        }
        if (last != null) {
            await(last);
        }
        return own == null ? 0 : own.batches();
    }

    /** Assigns the open group its position, and opens the next one. Null if it is empty. May wait for earlier groups. */
    @Nullable
    GroupWrite seal() {
        synchronized (sealLock) {
            GroupWrite sealed = null;
            while (sealed == null) {
                GroupWrite oldest;
                synchronized (this) {
                    GroupBuffer group = open;
                    if (group == null || group.isEmpty() || failure != null) {
                        return null;
                    }
                    boolean sameFile = ring.continuesCurrent(group.size());
                    // Only groups of one file overlap. Otherwise a crash could leave the newer file as the only one
                    // with groups, and a replay could not tell that the older one lacks some.
                    oldest = inFlight.size() < (sameFile ? IN_FLIGHT_MAX : 1) ? null : inFlight.peek();
                    if (oldest == null) {
                        sealed = seal(group, sameFile ? Objects.requireNonNull(ring.current()) : ring.nextFile());
                    }
                }
                if (oldest != null) {
                    await(oldest);
                }
            }
            if (sealed.isFirstInFile()) {
                upkeep.startIfDue();
            }
            return sealed;
        }
    }

    private GroupWrite seal(GroupBuffer group, JournalFile file) {
        GroupWrite sealed = new GroupWrite(file, group, openCommit, inFlight.size(), openBatches);
        inFlight.add(sealed);
        open = spares.poll();
        openCommit = new JournalCommit(openCommit.sequence() + 1);
        setOpenBatches(0);
        return sealed;
    }

    private synchronized @Nullable GroupWrite newestInFlight() {
        return inFlight.peekLast();
    }

    /** Returns when the group's commit is done, and with it all earlier ones. */
    private void await(GroupWrite write) {
        for (GroupWrite next = write; next != null && !write.commit().isDone(); next = confirmFinished()) {
            next.finish();
        }
    }

    /** Completes the commits of finished groups in order. Returns the oldest unfinished group, if there is one. */
    @Nullable
    GroupWrite confirmFinished() {
        IOException failed = null;
        GroupWrite oldest;
        synchronized (this) {
            for (oldest = inFlight.peek(); oldest != null && oldest.isFinished(); oldest = inFlight.peek()) {
                inFlight.remove();
                if (failure == null && oldest.failure() != null) {
                    rejectFurtherEntries(oldest.failure());
                }
                // A replay stops at a failed group, so the groups behind it fail too.
                oldest.commit().complete(failure);
                oldest.group().clear();
                spares.push(oldest.group());
                failed = inFlight.isEmpty() ? failure : null;
            }
            if (failed != null) {
                ring.closeCurrentIfSpare(false);
            }
        }
        if (failed != null) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "The journal is off until the next start: {0}. Partitions with unconfirmed records in it go offline,"
                            + " and the others sync their segment files. Check the disk, then restart the node.",
                    failed.getMessage());
            upkeep.requestCheckpoint(true);
        }
        return oldest;
    }

    /** The caller holds {@link #sealLock}. */
    private void awaitInFlight() {
        GroupWrite newest = newestInFlight();
        if (newest != null) {
            await(newest);
        }
    }

    private synchronized void rejectFurtherEntries(IOException reason) {
        if (failure == null) {
            failure = reason;
            openCommit.complete(reason);
            setOpenBatches(0);
        }
    }

    /**
     * Syncs the segment's file, and durably voids its entries. Call it before the file is truncated, replaced or
     * re-created, because a replay would overwrite the newer content. Blocks on the disk if there are entries.
     */
    public void release(JournaledSegment segment) throws IOException {
        if (!ring.holds(segment)) {
            return;
        }
        segment.sync();
        JournalCommit commit;
        GroupWrite write;
        // A group has room for only one release, so it is sealed before the next.
        synchronized (sealLock) {
            synchronized (this) {
                commit = openCommit;
                if (failure == null) {
                    openGroup().putRelease(segment);
                }
            }
            write = seal();
        }
        if (write != null) {
            await(write);
        }
        commit.requireSuccess();
        ring.remove(segment);
        segment.releaseFile();
    }

    /** Whether a replay could still write to the segment's file. Does not block. */
    public boolean hasEntries(JournaledSegment segment) {
        return ring.holds(segment);
    }

    /** Releases the entries of the closed log in {@code directory}. */
    public void release(Path directory) throws IOException {
        JournaledSegment segment = ring.segmentOf(directory);
        if (segment != null) {
            release(segment);
        }
    }

    /** Lets go of the file of a log whose directory is durably deleted. It needs no sync. The entries stay until {@link #release}. */
    public void onDeleted(Path directory) throws IOException {
        JournaledSegment segment = ring.segmentOf(directory);
        if (segment != null) {
            segment.markDeleted();
            segment.releaseFile();
        }
    }

    /** Call before the segment's log closes its files. The entries stay until a checkpoint or a release. */
    public void onLogClosed(JournaledSegment segment) {
        ring.retainFile(segment);
    }

    /** Starts a checkpoint of all entries so far, which is cheap right after the logs were synced. Waits for running commits. */
    public void checkpointSoon() {
        synchronized (sealLock) {
            awaitInFlight();
            ring.closeCurrentIfSpare(true);
        }
        upkeep.requestCheckpoint(false);
    }

    /** Marks all entries so far for {@link #continueWipe}. A checkpoint alone leaves their bytes in the files. */
    public void beginWipe() {
        synchronized (sealLock) {
            ring.allFiles().forEach(JournalFile::requestWipe);
        }
    }

    /** Returns whether the marked entries are overwritten, or else starts a checkpoint for some of them. Waits for running commits. */
    public boolean continueWipe() {
        if (ring.allFiles().stream().noneMatch(JournalFile::awaitsWipe)) {
            // A closed journal has no files in its ring, but may have some on the disk.
            return !upkeep.isStopped();
        }
        synchronized (sealLock) {
            awaitInFlight();
            ring.closeForWipe();
        }
        upkeep.requestCheckpoint(false);
        // A full disk may have left a single file, which cannot be recycled without a second one.
        upkeep.startIfDue();
        return false;
    }

    /** Whether so much is used that {@link #checkpointFullFiles()} is worth its syncs when the disk is idle. */
    public boolean isWorthAnIdleCheckpoint() {
        return ring.usedBytes() > Math.max(config.fileBytes(), config.bytes() / IDLE_CHECKPOINT_DIVISOR);
    }

    /** Starts a checkpoint of the full files. Does not block. */
    public void checkpointFullFiles() {
        upkeep.requestCheckpoint(false);
    }

    /** The journal's state for metrics. */
    public JournalStats stats() {
        long checkpoints = upkeep.checkpoints();
        synchronized (this) {
            return new JournalStats(
                    (long) ring.fileCount() * config.fileBytes(),
                    ring.usedBytes(),
                    appendedBytes,
                    overflowBytes,
                    checkpoints);
        }
    }

    /**
     * Stops the journal, syncs all segments that have entries, and deletes its files. After an exception the entries
     * stay for the next start. Blocks on the disk.
     */
    public void drain() throws IOException {
        stop();
        for (JournaledSegment segment : ring.segments()) {
            segment.sync();
        }
        for (JournalFile file : ring.fullFiles()) {
            file.reset(JournalFile.NO_GENERATION);
        }
        for (JournalFile file : closeFiles()) {
            environment.disk().deleteIfExists(file.path());
        }
        directory.onEmptied();
    }

    /** Stops the journal and closes its files. Its entries stay for the next start. */
    public void close() throws IOException {
        stop();
        closeFiles();
    }

    private List<JournalFile> closeFiles() throws IOException {
        List<JournalFile> files = ring.takeFiles();
        for (JournalFile file : files) {
            file.close();
        }
        for (JournaledSegment segment : ring.removeThrough(Long.MAX_VALUE)) {
            segment.releaseFile();
        }
        return files;
    }

    private void stop() {
        upkeep.stop();
        synchronized (sealLock) {
            awaitInFlight();
            rejectFurtherEntries(new IOException("the journal in " + directory.path() + " is closed"));
            ring.closeCurrentIfSpare(false);
        }
    }
}
