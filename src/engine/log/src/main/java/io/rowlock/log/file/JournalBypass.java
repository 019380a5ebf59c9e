package io.rowlock.log.file;

import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses segments that sync their own files while the disk's throughput limits the node. The journal writes each byte a second time,
 * which halves the rate of such a disk. Thread-safe, never blocks.
 *
 * <p>On another disk, a sync for each segment costs more than the second write. The class therefore tries the bypass, and keeps it only
 * while the node writes at least as fast as it did with the journal.
 */
public final class JournalBypass {
    private static final System.Logger LOG = System.getLogger(JournalBypass.class.getName());

    /** The time over which a rate is measured. */
    static final Duration PERIOD = Duration.ofSeconds(1);

    /** The wait after a trial that made the node slower. */
    static final Duration RETRY_DELAY = Duration.ofSeconds(30);

    /** A segment needs at least one such part of the node's writes, because many small syncs would use up the disk's operations. */
    static final int SEGMENTS_MAX = 64;

    /** Rates that differ by less count as equal. */
    private static final double TOLERANCE = 0.05;

    /** A bypass that is this much faster shows that the disk limits the node. */
    private static final double CLEAR_GAIN = 1.25;

    /** How long that result holds. */
    static final Duration MEMORY = Duration.ofMinutes(1);

    private record Sample(long nanos, Map<SegmentFile, Long> writtenBytes, long totalBytes, long unsyncedBytes) {
        /** Records that wait for their second write count half. */
        double bytesPerSecondSince(Sample before) {
            double bytes = totalBytes - before.totalBytes - (unsyncedBytes - before.unsyncedBytes) / 2.0;
            return bytes * 1e9 / Math.max(1, nanos - before.nanos);
        }

        Stream<SegmentFile> busiestSince(Sample before) {
            long least = Math.max(1, (totalBytes - before.totalBytes) / SEGMENTS_MAX);
            return writtenBytes.entrySet().stream()
                    .filter(file -> file.getValue() - before.writtenBytes.getOrDefault(file.getKey(), 0L) >= least)
                    .map(Map.Entry::getKey);
        }
    }

    private final FileHandleCache files;
    private final Consumer<Set<SegmentFile>> chosen;
    private final Clock clock;
    private final Scheduler scheduler;

    // Guarded by this.
    private boolean measuring;
    private boolean overloaded;
    private long bypassedPeriods;
    private double journaledBytesPerSecond;
    private long retryNanos;
    private long limitedUntilNanos;

    /** @param chosen receives the segments that bypass the journal from now on */
    public JournalBypass(FileHandleCache files, Consumer<Set<SegmentFile>> chosen, Clock clock, Scheduler scheduler) {
        this.files = files;
        this.chosen = chosen;
        this.clock = clock;
        this.scheduler = scheduler;
        this.retryNanos = clock.monotonicNanos();
        this.limitedUntilNanos = retryNanos;
    }

    /** Whether a recent bypass was clearly faster than the journal. */
    public synchronized boolean isDiskTheLimit() {
        return clock.monotonicNanos() - limitedUntilNanos < 0;
    }

    /** Call it repeatedly while the journal stays saturated beyond a burst. */
    public synchronized void onOverload() {
        overloaded = true;
        if (!measuring && clock.monotonicNanos() - retryNanos >= 0) {
            beginPeriod(sample());
        }
    }

    private void beginPeriod(Sample start) {
        measuring = true;
        overloaded = false;
        scheduler.schedule(PERIOD, () -> endPeriod(start));
    }

    private synchronized void endPeriod(Sample start) {
        Sample end = sample();
        measuring = false;
        if (bypassedPeriods > 0) {
            continueIfFaster(start, end);
        } else if (overloaded) {
            beginIfAnyIsReady(start, end);
        }
    }

    private void beginIfAnyIsReady(Sample start, Sample end) {
        journaledBytesPerSecond = end.bytesPerSecondSince(start);
        if (ready(start, end).isEmpty()) {
            beginPeriod(end);
        } else {
            LOG.log(System.Logger.Level.DEBUG, "Bypassing the journal at {0} bytes/s", journaledBytesPerSecond);
            bypass(start, end);
        }
    }

    /**
     * A segment's first own sync also writes its unsynced records, and its producers wait for that. Each segment therefore follows its
     * own write-back. That of all segments together would never catch up while the journal has most of the disk.
     */
    private Set<SegmentFile> ready(Sample start, Sample end) {
        return end.busiestSince(start)
                .filter(file -> file.unsyncedBytes() <= journaledBytesPerSecond / 2)
                .collect(Collectors.toUnmodifiableSet());
    }

    private void continueIfFaster(Sample start, Sample end) {
        double bytesPerSecond = end.bytesPerSecondSince(start);
        if (bytesPerSecond > CLEAR_GAIN * journaledBytesPerSecond && bypassedPeriods > 1) {
            limitedUntilNanos = end.nanos() + MEMORY.toNanos();
        }
        if (bytesPerSecond > (1 - TOLERANCE) * journaledBytesPerSecond) {
            bypass(start, end);
        } else {
            LOG.log(System.Logger.Level.DEBUG, "Returning to the journal at {0} bytes/s", bytesPerSecond);
            retryNanos = end.nanos() + (bypassedPeriods == 1 ? RETRY_DELAY.toNanos() : 0);
            bypassedPeriods = 0;
            chosen.accept(Set.of());
        }
    }

    private void bypass(Sample start, Sample end) {
        bypassedPeriods++;
        chosen.accept(ready(start, end));
        beginPeriod(end);
    }

    private Sample sample() {
        Map<SegmentFile, Long> written =
                files.openFiles().stream().collect(Collectors.toMap(file -> file, SegmentFile::writtenBytes));
        long unsynced =
                written.keySet().stream().mapToLong(SegmentFile::unsyncedBytes).sum();
        return new Sample(clock.monotonicNanos(), written, files.writtenBytes(), unsynced);
    }
}
