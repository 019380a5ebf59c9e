package io.rowlock.log;

import io.rowlock.log.file.FileRecords;
import io.rowlock.log.transaction.AbortedTransaction;
import java.util.List;

/** The result of a log read. */
public sealed interface ReadResult {

    /**
     * Complete batches, starting with the one that contains the requested offset. Empty if nothing is readable yet.
     *
     * @param records the caller must release them
     * @param hot whether this process wrote the bytes recently, so that sending them does not block on the disk
     * @param available the bytes that count towards {@code fetch.min.bytes}: the readable bytes up to the size limit,
     *     ignoring batch boundaries. {@link #ENOUGH} if the log continues in a later segment, because waiting would add
     *     nothing
     * @param aborted the aborted transactions that overlap the records; empty unless the read asked for them
     */
    record FetchSlice(FileRecords records, boolean hot, long available, List<AbortedTransaction> aborted)
            implements ReadResult {

        public static final long ENOUGH = Integer.MAX_VALUE;
    }

    /** The offset is below the log start offset or above the log end offset. */
    record OffsetOutOfRange(long logStartOffset, long logEndOffset) implements ReadResult {}
}
