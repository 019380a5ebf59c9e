package io.rowlock.broker.demotion;

import io.rowlock.ports.Clock;
import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import io.rowlock.ports.async.OutageLogger;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Times one small synced write per second on each volume. It is the same work on every node, so the times can be compared. Those of
 * the logs cannot, because a healthy disk may need seconds to sync a whole segment. Thread-safe and non-blocking.
 */
public final class DiskProbe {
    static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final System.Logger LOG = System.getLogger(DiskProbe.class.getName());
    private static final String FILE = "disk-probe";
    private static final int SAMPLES = 4;

    private final Disk disk;
    private final List<Path> volumes;
    private final Executor thread;
    private final Clock clock;
    private final OutageLogger outage;

    // Guarded by this. All times are in milliseconds.
    private final Deque<Long> samples = new ArrayDeque<>();
    private long lastMillis;
    private boolean running;
    private @Nullable String failure;
    /** The age of the running probe. It is not read from the clock, so that a paused process does not look like a hung disk. */
    private int runningTicks;

    /** @param thread runs nothing else */
    public DiskProbe(Disk disk, List<Path> volumes, Executor thread, Clock clock) {
        this.disk = disk;
        this.volumes = volumes;
        this.thread = thread;
        this.clock = clock;
        this.outage = new OutageLogger(clock, LOG, "The write to the file " + FILE);
    }

    /** Takes a sample, and starts the next probe unless one is running. Call it once per {@link #INTERVAL}. */
    synchronized void tick() {
        if (running) {
            runningTicks++;
        } else {
            long begin = clock.monotonicNanos();
            thread.execute(() -> probe(begin));
            running = true;
        }
        samples.addLast(latestMillis());
        if (samples.size() > SAMPLES) {
            samples.removeFirst();
        }
    }

    /** Overwrites in place, which needs no free space. A disk that fails is neither slow nor fast. */
    private void probe(long beginNanos) {
        String error = null;
        try {
            for (Path volume : volumes) {
                try (DiskFile file = disk.openOrCreate(volume.resolve(FILE))) {
                    file.write(0, ByteBuffer.allocate(Disk.DIRECT_BLOCK_BYTES));
                    file.sync();
                }
            }
            outage.succeeded();
        } catch (IOException e) {
            outage.failed(e);
            error = OutageLogger.reason(e);
        } finally {
            finish(Duration.ofNanos(clock.monotonicNanos() - beginNanos), error);
        }
    }

    private synchronized void finish(Duration took, @Nullable String error) {
        failure = error;
        lastMillis = took.toMillis();
        running = false;
        runningTicks = 0;
    }

    /** Drops the samples while probing is off. */
    synchronized void reset() {
        samples.clear();
        failure = null;
        lastMillis = 0;
        runningTicks = 0;
    }

    synchronized long latestMillis() {
        return Math.max(lastMillis, runningTicks * INTERVAL.toMillis());
    }

    /** The fastest recent sample, or 0 if there are too few. */
    synchronized long bestMillis() {
        return samples.size() < SAMPLES ? 0 : Collections.min(samples);
    }

    /** The slowest recent sample, or the largest value if there are too few or the probe fails. */
    synchronized long worstMillis() {
        return samples.size() < SAMPLES || failure != null
                ? Long.MAX_VALUE
                : Math.max(latestMillis(), Collections.max(samples));
    }

    boolean isSlow(Duration floor) {
        return !floor.isZero() && bestMillis() >= floor.toMillis();
    }

    synchronized boolean isHung() {
        return runningTicks >= SAMPLES;
    }

    /** Whether the last probe has ended in less than {@code floor}. */
    synchronized boolean isIdleAndFast(Duration floor) {
        return !running && lastMillis < floor.toMillis();
    }

    /** Why the last probe failed, or null. */
    synchronized @Nullable String failure() {
        return failure;
    }
}
