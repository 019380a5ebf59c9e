package io.rowlock.broker.partition.storage;

import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Disk;
import io.rowlock.ports.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Stops appends before the disk is full. The reserve stays free for indexes, checkpoints, compaction output, and a
 * PostgreSQL in the same directory. Only followers in an ISR may use half of it.
 *
 * <p>A periodic check of the free space sets a budget. Appends count against it without a system call. Thread-safe.
 */
public final class DiskReserve {

    static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    /** After this many checks with no append and plenty of space, checks slow down to {@link #IDLE_INTERVAL}. */
    static final int CHECKS_UNTIL_IDLE = 20;

    static final Duration IDLE_INTERVAL = Duration.ofSeconds(2);

    /** Space above the reserve that other processes are unlikely to fill between two idle checks. */
    static final long PLENTY_BYTES = 4L << 30;

    private static final System.Logger LOG = System.getLogger(DiskReserve.class.getName());

    /** Produce resumes only with a margin above the reserve, so that it does not flap. */
    private static final int MARGIN_DIVISOR = 10;

    private static final long MARGIN_MIN_BYTES = 1 << 20;

    private static final Duration DISK_FULL_LOG_INTERVAL = Duration.ofMinutes(1);

    /** Longer than a follower waits between two attempts to append. */
    private static final Duration SHORTAGE_MEMORY = Duration.ofSeconds(2);

    /** Limits the fetches that are discarded for lack of space to 10 MB/s. */
    private static final long NANOS_PER_DISCARDED_BYTE = 100;

    private final Disk disk;
    private final Path directory;
    private final long reserveBytes;
    private final Clock clock;
    private final Scheduler scheduler;
    private final Executor watcher;

    /** The bytes reserved so far, and the part that was written or abandoned, which a disk check already reflects. */
    private final AtomicLong totalReservedBytes = new AtomicLong();

    private final AtomicLong totalReleasedBytes = new AtomicLong();
    private final AtomicLong largestRejected = new AtomicLong();
    private final AtomicBoolean checkRequested = new AtomicBoolean();
    private final AtomicLong diskFullLoggedNanos;
    private final AtomicLong refetchNanos;

    /** The limit for {@link #totalReservedBytes}, and the value at which the disk is checked early. */
    private volatile long limit;

    private volatile long recheckThreshold;
    private volatile long inSyncLimit;
    private volatile long freeBytes;
    private volatile boolean lowOnSpace;
    private volatile long lastShortageNanos;
    private volatile String rejectionMessage = "";
    private volatile boolean stopped;
    private volatile int idleChecks;
    private long reservedAtLastCheck;
    private boolean checkFailing;

    /**
     * @param directory its file system is watched
     * @param reserveBytes the space that appends leave free
     * @param watcher runs the checks, which may block; a thread that no other work delays
     */
    public DiskReserve(
            Disk disk, Path directory, long reserveBytes, Clock clock, Scheduler scheduler, Executor watcher) {
        this.disk = disk;
        this.directory = directory;
        this.reserveBytes = reserveBytes;
        this.clock = clock;
        this.scheduler = scheduler;
        this.watcher = watcher;
        this.refetchNanos = new AtomicLong(clock.monotonicNanos());
        this.lastShortageNanos = clock.monotonicNanos() - SHORTAGE_MEMORY.toNanos();
        this.diskFullLoggedNanos = new AtomicLong(clock.monotonicNanos() - DISK_FULL_LOG_INTERVAL.toNanos());
    }

    /** Checks the disk now, which may block, and then periodically. */
    public void start() {
        check();
        scheduleCheck();
    }

    /** Stops the checks. */
    public void stop() {
        stopped = true;
    }

    /** The error message for a request that needs disk space while the disk is low on space, otherwise null. */
    public @Nullable String lowSpaceMessage() {
        return lowOnSpace ? rejectionMessage : null;
    }

    /** Whether the disk is low on space, or an append has just failed for lack of it, as under a quota. */
    public boolean lacksSpace() {
        return lowOnSpace || clock.monotonicNanos() - lastShortageNanos < SHORTAGE_MEMORY.toNanos();
    }

    /** Whether less than a quarter of the logs' size, or half the size of the reserve, is left for records. */
    public boolean isFilling(long logBytes) {
        return freeBytes - reserveBytes < Math.max(logBytes / 4, reserveBytes / 2);
    }

    /** Whether this disk has only half of the room at which it {@linkplain #isFilling is filling}. */
    public boolean isShort(long logBytes) {
        return isShort(freeBytes, logBytes);
    }

    /** The same for another node's disk, if that has the same reserve. */
    public boolean isShort(long free, long logBytes) {
        return free - reserveBytes < Math.max(logBytes / 8, reserveBytes / 4);
    }

    /** The result of the last disk check, as a clause. */
    public String describeSpace() {
        return describe(freeBytes);
    }

    /** Reports the result of the last disk check. Any thread. */
    public void read(MetricSink sink) {
        sink.value(BrokerMetrics.DISK_FREE, freeBytes);
        sink.value(BrokerMetrics.DISK_FULL, lowOnSpace ? 1 : 0);
    }

    /** The error message for a producer after {@link #tryReserve} returned false. */
    public String rejectionMessage() {
        return rejectionMessage;
    }

    /** Reserves space for an append. A successful reservation must be {@link #release released} exactly once. */
    public boolean tryReserve(long bytes) {
        return tryReserveUpTo(limit, bytes);
    }

    /**
     * Like {@link #tryReserve}, for a follower in the ISR. If all disks fill together, a leader accepts a batch that its followers reject.
     * The high watermark would then stay inside the active segment, which no trim can delete.
     */
    public boolean tryReserveInSync(long bytes) {
        return tryReserveUpTo(inSyncLimit, bytes);
    }

    /** Returns the monotonic time at which a follower that had no space for these bytes may fetch them again regardless. */
    public long scheduleRefetch(int bytes) {
        long now = clock.monotonicNanos();
        return refetchNanos.updateAndGet(last -> now + Math.max(0, last - now) + bytes * NANOS_PER_DISCARDED_BYTE);
    }

    private boolean tryReserveUpTo(long totalMax, long bytes) {
        long total = totalReservedBytes.addAndGet(bytes);
        if (total <= totalMax) {
            if (total > recheckThreshold || idleChecks == CHECKS_UNTIL_IDLE) {
                requestCheck();
            }
            return true;
        }
        totalReservedBytes.addAndGet(-bytes);
        lastShortageNanos = clock.monotonicNanos();
        largestRejected.accumulateAndGet(bytes, Math::max);
        if (!lowOnSpace) {
            requestCheck();
        }
        return false;
    }

    /** Releases reserved bytes that were written or abandoned. */
    public void release(long bytes) {
        totalReleasedBytes.addAndGet(bytes);
    }

    /** Called when a write hit a full disk, because another process filled it between two checks. */
    public void onDiskFull(PartitionKey partition) {
        long last = diskFullLoggedNanos.get();
        long now = clock.monotonicNanos();
        lastShortageNanos = now;
        if (now - last >= DISK_FULL_LOG_INTERVAL.toNanos() && diskFullLoggedNanos.compareAndSet(last, now)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The disk of {0} filled up in the middle of a write to partition {1}. The write was "
                            + "rolled back, and no acknowledged record is lost. Producers can retry. Logged at most "
                            + "once a minute.",
                    directory,
                    partition);
        }
        requestCheck();
    }

    private void scheduleCheck() {
        scheduler.scheduleAligned(idleChecks < CHECKS_UNTIL_IDLE ? CHECK_INTERVAL : IDLE_INTERVAL, () -> {
            if (!stopped) {
                watcher.execute(() -> {
                    check();
                    scheduleCheck();
                });
            }
        });
    }

    private void requestCheck() {
        if (!stopped && checkRequested.compareAndSet(false, true)) {
            watcher.execute(this::check);
        }
    }

    private synchronized void check() {
        checkRequested.set(false);
        // Read before the disk, so that bytes written during the check count twice rather than not at all.
        long released = totalReleasedBytes.get();
        long largestRequest = largestRejected.getAndSet(0);
        long free;
        try {
            free = disk.usableBytes(directory);
        } catch (IOException e) {
            // Appends continue up to the limit of the last successful check.
            if (!checkFailing) {
                LOG.log(System.Logger.Level.ERROR, "Cannot read the free space on the disk of {0}: {1}", directory, e);
            }
            checkFailing = true;
            return;
        }
        checkFailing = false;
        freeBytes = free;
        long available = free - reserveBytes;
        long reserved = totalReservedBytes.get();
        boolean idle = reserved == reservedAtLastCheck && available >= PLENTY_BYTES;
        idleChecks = idle ? Math.min(idleChecks + 1, CHECKS_UNTIL_IDLE) : 0;
        reservedAtLastCheck = reserved;
        boolean nowLow = lowOnSpace ? available < margin() : available < Math.max(1, largestRequest);
        rejectionMessage = nowLow ? describe(free) : "the node's disk has too little space for this batch";
        limit = nowLow ? Long.MIN_VALUE : released + Math.min(available, Long.MAX_VALUE / 2);
        inSyncLimit = released + Math.min(free - reserveBytes / 2, Long.MAX_VALUE / 2);
        recheckThreshold = nowLow ? Long.MIN_VALUE : released + Math.min(available, Long.MAX_VALUE / 2) / 2;
        if (nowLow != lowOnSpace) {
            lowOnSpace = nowLow;
            report(free);
        }
    }

    private long margin() {
        return Math.max(MARGIN_MIN_BYTES, reserveBytes / MARGIN_DIVISOR);
    }

    private String describe(long free) {
        return "the node's disk has " + mebibytes(free) + " left, and " + mebibytes(reserveBytes)
                + " are kept in reserve";
    }

    private void report(long free) {
        if (lowOnSpace) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The disk of {0} has {1} left, and {2} are kept in reserve (rowlock.log.disk-reserve): "
                            + "produce requests and new topics are rejected until {3} are free. Add space, or reassign "
                            + "partitions to other nodes.",
                    directory,
                    mebibytes(free),
                    mebibytes(reserveBytes),
                    mebibytes(reserveBytes + margin()));
        } else {
            LOG.log(
                    System.Logger.Level.INFO,
                    "The disk of {0} has {1} free again: produce requests are accepted.",
                    directory,
                    mebibytes(free));
        }
    }

    public static String mebibytes(long bytes) {
        long whole = bytes >> 20;
        long tenths = ((bytes - (whole << 20)) * 10) >> 20;
        return whole + "." + tenths + " MiB";
    }
}
