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
 * Keeps a part of the disk free of records, for everything else that must go on being written: indexes, checkpoints, what
 * compaction makes before it deletes, and a PostgreSQL below the same directory. A look at the disk says how much may be
 * appended until the next one; appends count against that without asking the system. Thread-safe.
 */
public final class DiskReserve {

    static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    /** After so many looks with no append between them, and plenty of room, they come only once in {@link #IDLE_INTERVAL}. */
    static final int CHECKS_UNTIL_IDLE = 20;

    static final Duration IDLE_INTERVAL = Duration.ofSeconds(2);

    /** Above the reserve: more than others who write to the disk are likely to take between two looks at rest. */
    static final long PLENTY_BYTES = 4L << 30;

    private static final System.Logger LOG = System.getLogger(DiskReserve.class.getName());

    /** Produce comes back only when there is this much more than the reserve, so that it does not come and go. */
    private static final int MARGIN_DIVISOR = 10;

    private static final long MARGIN_MIN_BYTES = 1 << 20;

    private static final Duration DISK_FULL_LOG_INTERVAL = Duration.ofMinutes(1);

    private final Disk disk;
    private final Path directory;
    private final long reserveBytes;
    private final Clock clock;
    private final Scheduler scheduler;
    private final Executor watcher;

    /** All that was admitted so far, and of that what was written or given up: a look at the disk sees it. */
    private final AtomicLong totalReservedBytes = new AtomicLong();

    private final AtomicLong totalReleasedBytes = new AtomicLong();
    private final AtomicLong largestRejected = new AtomicLong();
    private final AtomicBoolean checkRequested = new AtomicBoolean();
    private final AtomicLong diskFullLoggedNanos;

    /** Up to where {@link #totalReservedBytes} may grow, and from where on it is time to look again. */
    private volatile long limit;

    private volatile long recheckThreshold;
    private volatile long freeBytes;
    private volatile boolean lowOnSpace;
    private volatile String rejectionMessage = "";
    private volatile boolean stopped;
    private volatile int idleChecks;
    private long admittedAtLastCheck;
    private boolean checkFailing;

    /**
     * @param directory whose file system is watched
     * @param reserveBytes what appends leave free
     * @param watcher looks at the disk, which may block; a thread that nothing else holds up
     */
    public DiskReserve(
            Disk disk, Path directory, long reserveBytes, Clock clock, Scheduler scheduler, Executor watcher) {
        this.disk = disk;
        this.directory = directory;
        this.reserveBytes = reserveBytes;
        this.clock = clock;
        this.scheduler = scheduler;
        this.watcher = watcher;
        this.diskFullLoggedNanos = new AtomicLong(clock.monotonicNanos() - DISK_FULL_LOG_INTERVAL.toNanos());
    }

    /** Looks at once, which may block, and from now on from time to time. */
    public void start() {
        check();
        scheduleCheck();
    }

    /** Looks no more. */
    public void stop() {
        stopped = true;
    }

    /** What to tell a client that wants more of the disk while there is less than the reserve; null while there is not. */
    public @Nullable String lowSpaceMessage() {
        return lowOnSpace ? rejectionMessage : null;
    }

    /** Tells what the last look at the disk saw. Any thread. */
    public void read(MetricSink sink) {
        sink.value(BrokerMetrics.DISK_FREE, freeBytes);
        sink.value(BrokerMetrics.DISK_FULL, lowOnSpace ? 1 : 0);
    }

    /** What to tell a producer that is not {@link #tryReserve admitted}. */
    public String rejectionMessage() {
        return rejectionMessage;
    }

    /** Whether {@code bytes} more may be appended. What is admitted must be {@link #release} once, however it ends. */
    public boolean tryReserve(long bytes) {
        long total = totalReservedBytes.addAndGet(bytes);
        if (total <= limit) {
            if (total > recheckThreshold || idleChecks == CHECKS_UNTIL_IDLE) {
                requestCheck();
            }
            return true;
        }
        totalReservedBytes.addAndGet(-bytes);
        largestRejected.accumulateAndGet(bytes, Math::max);
        if (!lowOnSpace) {
            requestCheck();
        }
        return false;
    }

    /** Of what was admitted {@code bytes} are written, or will not be. */
    public void release(long bytes) {
        totalReleasedBytes.addAndGet(bytes);
    }

    /** A write met a full disk: somebody else fills it, faster than the looks follow. */
    public void onDiskFull(PartitionKey partition) {
        long last = diskFullLoggedNanos.get();
        long now = clock.monotonicNanos();
        if (now - last >= DISK_FULL_LOG_INTERVAL.toNanos() && diskFullLoggedNanos.compareAndSet(last, now)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The disk of {0} was full in the middle of a write to partition {1}. What was written of it is taken"
                            + " back, nothing acknowledged is lost, and it is tried again when producers do. This line"
                            + " comes once a minute at most.",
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
        // Before the look: what is settled during it counts twice rather than not at all.
        long settled = totalReleasedBytes.get();
        long wanted = largestRejected.getAndSet(0);
        long free;
        try {
            free = disk.usableBytes(directory);
        } catch (IOException e) {
            // The last look holds: appends go on up to its limit and no further.
            if (!checkFailing) {
                LOG.log(
                        System.Logger.Level.ERROR,
                        "Cannot tell how much of the disk of {0} is free: {1}",
                        directory,
                        e);
            }
            checkFailing = true;
            return;
        }
        checkFailing = false;
        freeBytes = free;
        long room = free - reserveBytes;
        long admitted = totalReservedBytes.get();
        boolean quiet = admitted == admittedAtLastCheck && room >= PLENTY_BYTES;
        idleChecks = quiet ? Math.min(idleChecks + 1, CHECKS_UNTIL_IDLE) : 0;
        admittedAtLastCheck = admitted;
        boolean nowShort = lowOnSpace ? room < margin() : room < Math.max(1, wanted);
        rejectionMessage = nowShort ? describe(free) : "the disk of the node has no room for as many bytes";
        limit = nowShort ? Long.MIN_VALUE : settled + Math.min(room, Long.MAX_VALUE / 2);
        recheckThreshold = nowShort ? Long.MIN_VALUE : settled + Math.min(room, Long.MAX_VALUE / 2) / 2;
        if (nowShort != lowOnSpace) {
            lowOnSpace = nowShort;
            report(free);
        }
    }

    private long margin() {
        return Math.max(MARGIN_MIN_BYTES, reserveBytes / MARGIN_DIVISOR);
    }

    private String describe(long free) {
        return "the disk of the node has " + mebibytes(free) + " left, and " + mebibytes(reserveBytes)
                + " are kept in reserve";
    }

    private void report(long free) {
        if (lowOnSpace) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The disk of {0} has {1} left, and {2} are kept in reserve (rowlock.log.disk-reserve): produce and new"
                            + " topics are refused until {3} are free. Add space, or reassign partitions to other nodes.",
                    directory,
                    mebibytes(free),
                    mebibytes(reserveBytes),
                    mebibytes(reserveBytes + margin()));
        } else {
            LOG.log(
                    System.Logger.Level.INFO,
                    "The disk of {0} has {1} left again: produce is served.",
                    directory,
                    mebibytes(free));
        }
    }

    private static String mebibytes(long bytes) {
        long whole = bytes >> 20;
        long tenths = ((bytes - (whole << 20)) * 10) >> 20;
        return whole + "." + tenths + " MiB";
    }
}
