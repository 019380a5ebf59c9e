package io.rowlock.client;

import io.rowlock.client.internal.metadata.LogPosition;

/**
 * What a group commits for a partition.
 *
 * @param offset of the next record to be read, which is one more than that of the last one that is done
 * @param leaderEpoch of that last one ({@link IncomingRecord#leaderEpoch}), by which a broker can tell that its log was truncated
 *     since; -1 if it is not known
 * @param metadata a note of the application's
 */
public record OffsetAndMetadata(long offset, int leaderEpoch, String metadata) {

    public OffsetAndMetadata {
        if (offset < 0) {
            throw new IllegalArgumentException("an offset is 0 or more, not " + offset);
        }
    }

    /** Without an epoch and a note. */
    public static OffsetAndMetadata of(long offset) {
        return new OffsetAndMetadata(offset, LogPosition.NO_EPOCH, "");
    }

    /** That everything is done up to this record and with it. */
    public static OffsetAndMetadata after(IncomingRecord record) {
        return new OffsetAndMetadata(record.offset() + 1, record.leaderEpoch(), "");
    }
}
