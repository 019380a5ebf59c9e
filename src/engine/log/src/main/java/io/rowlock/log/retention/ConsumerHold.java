package io.rowlock.log.retention;

/**
 * Delays the expiry of the records that a topic's consumers have not processed.
 *
 * @param offset the first offset that is held
 * @param millis how much longer those records and their tombstones are retained
 */
public record ConsumerHold(long offset, long millis) {

    public static final ConsumerHold NONE = new ConsumerHold(Long.MAX_VALUE, 0);

    /** The delay for a segment, a chunk or a batch that ends before {@code endOffset}. */
    public long delayMillis(long endOffset) {
        return endOffset > offset ? millis : 0;
    }
}
