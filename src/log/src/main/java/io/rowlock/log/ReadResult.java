package io.rowlock.log;

import io.rowlock.log.file.FileRecords;

/** What a read found. */
public sealed interface ReadResult {

    /**
     * Whole batches, the first of which holds the offset asked for; none if nothing is readable there yet.
     *
     * @param records must be released by whoever gets it
     * @param hot whether the bytes were written recently by this process, so that sending them does not wait for a disk
     * @param available how many bytes there are for who waits for a certain number: those that could be read if batches were divisible,
     *     at most as many as the reader takes; {@link #ENOUGH} where the segment ends and the log goes on, since no waiting adds to these
     */
    record FetchSlice(FileRecords records, boolean hot, long available) implements ReadResult {

        public static final long ENOUGH = Integer.MAX_VALUE;
    }

    /** The offset lies before the log's start or after its end. */
    record OffsetOutOfRange(long logStartOffset, long logEndOffset) implements ReadResult {}
}
