package io.rowlock.log;

import io.rowlock.log.damage.DamagedRecordsException;
import io.rowlock.log.damage.LogDamage;
import io.rowlock.log.file.FileRecords;
import io.rowlock.ports.Clock;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The reads of a log. Thread-safe. A read whose segment was removed meanwhile is repeated on a newer view.
 */
public final class LogReads {

    private final RetryingLookup lookup;
    private final Clock clock;
    private final LogDamage damage;

    LogReads(Supplier<LogView> latest, Clock clock, LogDamage damage) {
        this.damage = damage;
        this.clock = clock;
        this.lookup = new RetryingLookup(latest);
    }

    /**
     * Reads complete batches, from the one that contains {@code offset} to the last that ends below
     * {@code upperBoundOffset}. Thread-safe. May block on the disk unless {@link LogView#isHot} is true.
     *
     * @param maxBytes the size limit; the result can be smaller at a segment's end or at an index boundary
     * @param atLeastOneBatch whether to return the first batch even if it exceeds the limit
     * @throws DamagedRecordsException if the read is not hot, and begins at a damaged batch
     */
    public ReadResult read(LogView from, long offset, long upperBoundOffset, int maxBytes, boolean atLeastOneBatch)
            throws IOException {
        return Objects.requireNonNull(
                lookup.find(from, each -> readIn(each, offset, upperBoundOffset, maxBytes, atLeastOneBatch, false)));
    }

    /**
     * Like {@link #read}, and includes the aborted transactions among the records. Both come from the same view, because
     * compaction removes an index entry after its records.
     */
    public ReadResult readCommitted(
            LogView from, long offset, long lastStableOffset, int maxBytes, boolean atLeastOneBatch)
            throws IOException {
        return Objects.requireNonNull(
                lookup.find(from, each -> readIn(each, offset, lastStableOffset, maxBytes, atLeastOneBatch, true)));
    }

    private ReadResult readIn(
            LogView view, long offset, long upperBound, int maxBytes, boolean atLeastOneBatch, boolean withAborted)
            throws IOException {
        return view.isHot(offset)
                ? LogReader.read(view, offset, upperBound, maxBytes, atLeastOneBatch, withAborted)
                : new VerifiedRead(
                                view,
                                damage,
                                new ReadAhead.Read(offset, upperBound, maxBytes, withAborted),
                                atLeastOneBatch,
                                clock)
                        .run();
    }

    /** Reads at least one batch, and verifies hot ones too. For a reader that makes a lasting copy. Blocks on the disk. */
    public ReadResult readVerified(LogView from, ReadAhead.Read read) throws IOException {
        return Objects.requireNonNull(
                lookup.find(from, each -> new VerifiedRead(each, damage, read, true, null).run()));
    }

    /** See {@link ReadAhead#after}. The caller has not released {@code current} yet. */
    public @Nullable ReadAhead readAhead(
            LogView from, ReadAhead.Read read, FileRecords current, @Nullable ReadAhead previous, long bytesMax)
            throws IOException {
        return ReadAhead.after(clock, from, read, current, previous, bytesMax);
    }

    /**
     * Returns the first record below {@code upperBoundOffset} whose timestamp is at or after {@code timestamp}, or
     * null. Decompresses batches to find it. Thread-safe. Blocks on the disk.
     */
    public @Nullable TimestampOffset offsetForTimestamp(LogView from, long timestamp, long upperBoundOffset)
            throws IOException {
        return lookup.find(from, each -> new TimestampSearch(each).firstAtOrAfter(timestamp, upperBoundOffset));
    }

    /**
     * Returns the first record with the largest timestamp below {@code upperBoundOffset} (KIP-734), or null.
     * Thread-safe. Blocks on the disk.
     */
    public @Nullable TimestampOffset maxTimestampOffset(LogView from, long upperBoundOffset) throws IOException {
        return lookup.find(from, each -> new TimestampSearch(each).maxTimestampRecord(upperBoundOffset));
    }
}
