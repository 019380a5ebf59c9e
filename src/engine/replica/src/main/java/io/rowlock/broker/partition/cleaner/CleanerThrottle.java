package io.rowlock.broker.partition.cleaner;

import io.rowlock.log.compaction.LogCompaction;
import io.rowlock.ports.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * Limits the I/O rate of compaction. Thread-safe.
 *
 * <p>The debt is kept in bytes rather than as a deadline, so that a new rate also applies to it. A pause computed with
 * the old rate could last for days.
 *
 * <p>While the node receives records, a pause also follows each step. Their syncs would otherwise queue behind compaction for the disk
 * and for a CPU.
 */
final class CleanerThrottle {

    private static final double NANOS_PER_SECOND = 1_000_000_000.0;

    /** A step processes this fraction of one second's bytes. */
    private static final int STEPS_PER_SECOND = 20;

    private static final int STEP_BYTES_MIN = 4 * 1024;
    private static final int STEP_BYTES_MAX = 1024 * 1024;

    /** A pause lasts at most this many times as long as its step. */
    static final int PAUSE_FACTOR = 3;

    /** Compaction reads or writes a new byte up to this many times, so pauses never slow it below this multiple of the node's writes. */
    static final int CATCH_UP = 5;

    private static final long WINDOW_NANOS = 1_000_000_000;

    private final Clock clock;
    private final DoubleSupplier bytesPerSecond;
    private final LongSupplier appendedBytes;
    private long windowStartNanos;
    private long appendedAtWindowStart;
    private double appendedPerNano;
    private long resumeNanos;
    private double debtBytes;
    private long updatedNanos;

    /**
     * @param bytesPerSecond supplies the current rate, which is above 0
     * @param appendedBytes supplies the bytes that the node has appended so far
     */
    CleanerThrottle(Clock clock, DoubleSupplier bytesPerSecond, LongSupplier appendedBytes) {
        this.clock = clock;
        this.bytesPerSecond = bytesPerSecond;
        this.appendedBytes = appendedBytes;
        this.updatedNanos = clock.monotonicNanos();
        this.windowStartNanos = updatedNanos;
        this.resumeNanos = updatedNanos;
    }

    /** The number of bytes to process in one step. */
    int stepBytes() {
        return (int)
                Math.max(STEP_BYTES_MIN, Math.min(STEP_BYTES_MAX, bytesPerSecond.getAsDouble() / STEPS_PER_SECOND));
    }

    /** Runs a step, and counts the bytes that it has read or written. */
    LogCompaction.Step run(LogCompaction compaction) throws IOException {
        long begin = clock.monotonicNanos();
        LogCompaction.Step step = compaction.step(stepBytes());
        record(step.bytes(), clock.monotonicNanos() - begin);
        return step;
    }

    synchronized void record(long bytes, long tookNanos) {
        updateDebt(bytesPerSecond.getAsDouble());
        debtBytes += bytes;
        if (updatedNanos - windowStartNanos >= WINDOW_NANOS) {
            long appended = appendedBytes.getAsLong();
            appendedPerNano = (appended - appendedAtWindowStart) / (double) (updatedNanos - windowStartNanos);
            appendedAtWindowStart = appended;
            windowStartNanos = updatedNanos;
        }
        if (appendedPerNano > 0) {
            double spareNanos = bytes / (CATCH_UP * appendedPerNano) - tookNanos;
            resumeNanos = updatedNanos + (long) Math.min(spareNanos, (double) PAUSE_FACTOR * tookNanos);
        }
    }

    /** The pause before the next step at the current rate, or zero. */
    synchronized Duration pause() {
        double rate = bytesPerSecond.getAsDouble();
        updateDebt(rate);
        return Duration.ofNanos(Math.max(resumeNanos - updatedNanos, Math.round(debtBytes / rate * NANOS_PER_SECOND)));
    }

    /** Reduces the debt by the bytes that the rate allowed since the last call. */
    private void updateDebt(double rate) {
        long now = clock.monotonicNanos();
        double worked = (now - updatedNanos) / NANOS_PER_SECOND * rate;
        updatedNanos = now;
        debtBytes = worked < debtBytes ? debtBytes - worked : 0;
    }
}
