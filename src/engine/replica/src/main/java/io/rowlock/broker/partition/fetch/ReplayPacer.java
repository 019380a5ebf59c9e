package io.rowlock.broker.partition.fetch;

import io.rowlock.broker.partition.metrics.WriteLoad;
import io.rowlock.ports.Clock;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Slows down the consumers of old records while their reads delay the node's syncs. A disk with limited throughput serves reads and
 * syncs from one budget, so a single replay would otherwise stall every producer. Thread-safe.
 *
 * <p>The pacer compares each interval's sync time with the usual one. If it stays much longer while the process reads from the disk, the
 * pacer cuts the rate of all replays together. It then raises that limit slowly, because each step beyond the disk's throughput
 * stalls the syncs again.
 */
public final class ReplayPacer {
    static final Duration INTERVAL = Duration.ofMillis(250);

    /** The limit ends when no consumer has read old records for this long. */
    static final Duration IDLE_TIME = Duration.ofSeconds(10);

    /** No disk is saturated by this rate, in bytes per second. */
    static final double RATE_MIN = 16e6;

    /** The longest delay of a fetch, which is also how long most clients let a fetch wait. */
    static final Duration PAUSE_MAX = Duration.ofMillis(500);

    private static final double CUT = 0.7;
    private static final double GROWTH = 1.01;

    /** Applies near the rate that last saturated the disk. */
    private static final double CAREFUL_GROWTH = 1.001;

    /** Syncs can be slow for another reason, so the limit stays above this share of the replays' own rate. */
    private static final double SHARE_MIN = 0.25;

    /** A limit ends when it has grown to this many times its lowest value. */
    private static final double LIFTED_ABOVE = 16;

    /** Each connection may read this many times as fast as the node writes, so that it catches up. */
    private static final double CATCH_UP = 2;

    /** Any disk has single slow syncs. A saturated one has them in each interval. */
    private static final int SLOW_INTERVALS = 2;

    private static final double SLOW_FACTOR = 2;
    private static final double SLOW_NANOS = 3e6;

    /** The usual sync time follows a change over about this many intervals. */
    private static final int USUAL_MEMORY = 32;

    private static final double UNLIMITED = Double.POSITIVE_INFINITY;

    private final Clock clock;
    private final Supplier<WriteLoad> writes;
    private final LongSupplier diskBytes;

    // Guarded by this. Rates are in bytes per second.
    private long startNanos;
    private WriteLoad writesAtStart;
    private long diskBytesAtStart;
    private long replayedBytes;
    private double usualSyncNanos;
    private double writeRate;
    private double limit = UNLIMITED;
    private double lowestLimit;
    private double saturatingRate;
    private int slowIntervals;
    private double lastReplayRate;
    private long nextReadNanos;

    /** @param diskBytes the bytes that this process has read from disks, and not from the page cache. If that is unknown, nothing is paced */
    public ReplayPacer(Clock clock, Supplier<WriteLoad> writes, LongSupplier diskBytes) {
        this.clock = clock;
        this.writes = writes;
        this.diskBytes = diskBytes;
        this.startNanos = clock.monotonicNanos();
        this.nextReadNanos = startNanos;
        this.writesAtStart = writes.get();
        this.diskBytesAtStart = diskBytes.getAsLong();
    }

    /** The limit of all replays in bytes per second, or 0 if there is none. */
    public synchronized double currentLimit() {
        return limit == UNLIMITED || clock.monotonicNanos() - startNanos >= IDLE_TIME.toNanos() ? 0 : limit;
    }

    public Reader newReader() {
        return new Reader();
    }

    /** The reads of one connection. */
    public final class Reader {
        // Guarded by the pacer.
        private long ownNextNanos = clock.monotonicNanos();

        /** How long the next read must wait. Does not block. */
        public Duration pause() {
            synchronized (ReplayPacer.this) {
                long now = clock.monotonicNanos();
                return Duration.ofNanos(Math.max(0, Math.min(nextReadNanos - now, ownNextNanos - now)));
            }
        }

        /** Runs a read that returns its bytes, and counts them. Call it on a thread that may block. */
        public void read(LimitedRead read) {
            long began = clock.monotonicNanos();
            if (isIntervalOver()) {
                endInterval(diskBytes.getAsLong());
            }
            long bytes = read.run(currentLimit() > 0);
            synchronized (ReplayPacer.this) {
                replayedBytes += bytes;
                if (limit != UNLIMITED) {
                    nextReadNanos = after(nextReadNanos, began, bytes / limit);
                    ownNextNanos = after(ownNextNanos, began, bytes / Math.max(1e6, CATCH_UP * writeRate));
                }
            }
        }
    }

    /** A read of records that may have left the page cache. */
    public interface LimitedRead {
        /** Returns the bytes that it has loaded. While {@code isLimited}, it should load no more than it needs. */
        long run(boolean isLimited);
    }

    private static long after(long dueNanos, long beganNanos, double seconds) {
        return beganNanos + Math.min(Math.max(0, dueNanos - beganNanos) + (long) (seconds * 1e9), PAUSE_MAX.toNanos());
    }

    private synchronized boolean isIntervalOver() {
        return clock.monotonicNanos() - startNanos >= INTERVAL.toNanos();
    }

    private synchronized void endInterval(long diskBytesNow) {
        if (!isIntervalOver()) {
            return;
        }
        long now = clock.monotonicNanos();
        double seconds = (now - startNanos) / 1e9;
        WriteLoad writesNow = writes.get();
        WriteLoad written = writesNow.since(writesAtStart);
        writeRate = written.bytes() / seconds;
        double replayRate = replayedBytes / seconds;
        if (now - startNanos >= IDLE_TIME.toNanos()) {
            limit = UNLIMITED;
            slowIntervals = 0;
            usualSyncNanos = written.syncs() > 0 ? written.meanSyncNanos() : usualSyncNanos;
        } else {
            double diskRate = Math.min(replayRate, (diskBytesNow - diskBytesAtStart) / seconds);
            adapt(written, diskRate, Math.max(replayRate, lastReplayRate));
        }
        lastReplayRate = replayRate;
        startNanos = now;
        writesAtStart = writesNow;
        diskBytesAtStart = diskBytesNow;
        replayedBytes = 0;
    }

    /**
     * @param diskRate the part of the replays' rate that may have come from the disk
     * @param replayRate their higher rate of the last two intervals, because a stall lowers it
     */
    private void adapt(WriteLoad written, double diskRate, double replayRate) {
        double syncNanos = written.syncNanosSeenByARecord();
        boolean readsMatter = diskRate >= RATE_MIN;
        if (!readsMatter || syncNanos <= SLOW_FACTOR * usualSyncNanos + SLOW_NANOS) {
            slowIntervals = 0;
            limit = limit < LIFTED_ABOVE * lowestLimit ? limit * growth() : UNLIMITED;
            if (written.syncs() > 0) {
                double usual = readsMatter ? Math.min(usualSyncNanos, syncNanos) : written.meanSyncNanos();
                usualSyncNanos += (usual - usualSyncNanos) / USUAL_MEMORY;
            }
        } else if (++slowIntervals == SLOW_INTERVALS) {
            // The next interval has the end of this stall.
            slowIntervals = -1;
            if (limit == UNLIMITED) {
                lowestLimit = Math.max(RATE_MIN, SHARE_MIN * replayRate);
            } else if (limit <= lowestLimit) {
                // The cuts have not helped, so the reads are not the cause.
                usualSyncNanos = syncNanos;
            }
            saturatingRate = Math.min(limit, replayRate);
            limit = Math.max(lowestLimit, CUT * saturatingRate);
        }
    }

    private double growth() {
        return limit > 0.88 * saturatingRate && limit < 1.02 * saturatingRate ? CAREFUL_GROWTH : GROWTH;
    }
}
