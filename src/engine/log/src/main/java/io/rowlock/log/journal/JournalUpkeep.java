package io.rowlock.log.journal;

import io.rowlock.log.LogEnvironment;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * Provides the journal with free files in the background. It creates files up to the size limit, and recycles full
 * ones with checkpoints. A checkpoint syncs every segment that has entries, and then empties the files. Thread-safe.
 *
 * <p>A file is recycled only after its segments are synced, because it may hold the only durable copy of their records.
 * After a failed sync of a segment, its entries therefore stay until a restart or the deletion of the partition.
 */
final class JournalUpkeep {

    private static final System.Logger LOG = System.getLogger(JournalUpkeep.class.getName());

    /** In the data directory, the journal grows only while this many times its size is free above the disk reserve. */
    private static final int FREE_SPACE_FACTOR = 8;

    private static final int ZEROS_BYTES = 256 << 10;

    private final LogEnvironment environment;
    private final Disk disk;
    private final JournalDirectory directory;
    private final JournalConfig config;
    private final long diskReserveBytes;
    private final JournalRing ring;
    private final Executor pool;

    /** Each step holds the read lock, so that {@link #stop()} can wait for it. */
    private final ReadWriteLock steps = new ReentrantReadWriteLock();

    private volatile boolean stopped;

    // Guarded by this.
    private boolean growing;
    private boolean mayGrow = true;
    private boolean checkpointing;
    private boolean checkpointRequested;
    private boolean checkpointFailed;
    private boolean lastGroupWritten;
    private long checkpoints;
    private @Nullable ByteBuffer zeros;

    JournalUpkeep(
            LogEnvironment environment,
            JournalDirectory directory,
            JournalConfig config,
            long diskReserveBytes,
            JournalRing ring,
            Executor pool) {
        this.environment = environment;
        this.disk = environment.disk();
        this.directory = directory;
        this.config = config;
        this.diskReserveBytes = diskReserveBytes;
        this.ring = ring;
        this.pool = pool;
    }

    /** Starts the work that is due. */
    synchronized void startIfDue() {
        if (!growing && mayGrow && !lastGroupWritten && ring.needsFile()) {
            growing = true;
            submit(this::grow);
        }
        if (!checkpointing && (checkpointRequested || (!checkpointFailed && ring.needsCheckpoint(mayGrow)))) {
            checkpointRequested = false;
            checkpointing = true;
            new Checkpoint(lastGroupWritten).start();
        }
    }

    /**
     * Checkpoints the full files, however few they are, and retries what has failed.
     *
     * @param last whether the journal will write no further group
     */
    synchronized void requestCheckpoint(boolean last) {
        lastGroupWritten |= last;
        mayGrow = true;
        if (!ring.fullFiles().isEmpty()) {
            checkpointRequested = true;
            startIfDue();
        }
    }

    synchronized long checkpoints() {
        return checkpoints;
    }

    boolean isStopped() {
        return stopped;
    }

    /** Waits for the running steps, and starts no others. */
    void stop() {
        steps.writeLock().lock();
        try {
            stopped = true;
        } finally {
            steps.writeLock().unlock();
        }
    }

    private void submit(Runnable step) {
        if (stopped) {
            return;
        }
        pool.execute(() -> {
            steps.readLock().lock();
            try {
                if (!stopped) {
                    step.run();
                }
            } finally {
                steps.readLock().unlock();
            }
        });
    }

    private void grow() {
        boolean grown = false;
        try {
            if (directory.usableBytes() >= spaceToGrow()) {
                ring.addFree(create(directory.path().resolve(ring.fileCount() + JournalFile.SUFFIX)));
                grown = true;
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot add a file to the journal in {0}: {1}. Appends that do not fit are synced in their segment files.",
                    directory.path(),
                    e.getMessage());
        }
        synchronized (this) {
            growing = false;
            mayGrow = grown;
            startIfDue();
        }
    }

    private long spaceToGrow() {
        // A single file could never be recycled.
        long size = Math.max(2L, ring.fileCount() + 1L) * config.fileBytes();
        return directory.isSeparate() ? 2L * config.fileBytes() : diskReserveBytes + FREE_SPACE_FACTOR * size;
    }

    private JournalFile create(Path path) throws IOException {
        directory.prepare();
        disk.deleteIfExists(path);
        JournalFile file = new JournalFile(disk, path);
        try {
            file.preallocate(config.fileBytes(), zeros());
            file.reset(newGeneration());
            disk.syncDirectory(directory.path());
            return file;
        } catch (IOException e) {
            file.close();
            disk.deleteIfExists(path);
            throw e;
        }
    }

    private synchronized ByteBuffer zeros() {
        if (zeros == null) {
            zeros = JournalFile.allocate(Math.min(ZEROS_BYTES, config.fileBytes()));
        }
        return zeros.duplicate();
    }

    private long newGeneration() {
        // The variant bits make it differ from NO_GENERATION.
        return environment.random().uuid().getLeastSignificantBits();
    }

    private final class Checkpoint {

        private final boolean last;
        private final List<JournalFile> files = ring.fullFiles();
        private final Queue<JournaledSegment> unsynced = new ConcurrentLinkedQueue<>(ring.segments());
        private final AtomicInteger workers = new AtomicInteger(Journal.CHECKPOINT_THREADS);
        private volatile @Nullable IOException failure;

        Checkpoint(boolean last) {
            this.last = last;
        }

        void start() {
            for (int i = 0; i < Journal.CHECKPOINT_THREADS; i++) {
                submit(this::syncSegments);
            }
        }

        private void syncSegments() {
            for (JournaledSegment next = unsynced.poll(); next != null; next = unsynced.poll()) {
                try {
                    next.sync();
                } catch (IOException e) {
                    failure = e;
                }
            }
            if (workers.decrementAndGet() == 0) {
                finish(failure == null ? recycle() : failure);
            }
        }

        private @Nullable IOException recycle() {
            try {
                long through = 0;
                for (JournalFile file : files) {
                    through = Math.max(through, file.lastSequence());
                    file.reset(newGeneration());
                    if (file.awaitsWipe()) {
                        file.wipe(zeros());
                    }
                    ring.addFree(file);
                }
                for (JournaledSegment segment : ring.removeThrough(last ? Long.MAX_VALUE : through)) {
                    segment.releaseFile();
                }
                return null;
            } catch (IOException e) {
                return e;
            }
        }

        private void finish(@Nullable IOException result) {
            synchronized (JournalUpkeep.this) {
                if (result != null && !checkpointFailed) {
                    LOG.log(
                            System.Logger.Level.ERROR,
                            "Cannot free space in the journal in {0}: {1}. It retains its records, and appends that do not fit"
                                    + " are synced in their segment files. Check the disk, then restart the node.",
                            directory.path(),
                            result.getMessage());
                }
                checkpointFailed = result != null;
                checkpoints += checkpointFailed ? 0 : 1;
                checkpointing = false;
                startIfDue();
            }
        }
    }
}
