package io.rowlock.positions;

/**
 * Selects the leader epochs for {@code rowlock.consume} after a position was loaded. Not thread-safe.
 *
 * <p>The position is at offset 105 of epoch 2, and an uncleanly elected leader has offset 105 in epoch 1. The function would reject that record
 * as a truncated one for ever. But the consumer has fetched it with epoch 2, which only a later leader serves. So such records get the position's epoch.
 */
public final class EpochFloor {

    private static final System.Logger LOG = System.getLogger(EpochFloor.class.getName());

    private final PositionKey key;
    private final long offset;
    private final int epoch;

    /** The first offset that keeps its own epoch. */
    private long end = Long.MAX_VALUE;

    private boolean hasWarned;

    /** @param epoch that of the loaded position, or -1 */
    public EpochFloor(PositionKey key, long offset, int epoch) {
        this.key = key;
        this.offset = offset;
        this.epoch = epoch;
    }

    /** Returns the epoch to pass for a record that was fetched after the load. */
    public int of(long recordOffset, int recordEpoch) {
        if (recordOffset < offset || recordEpoch < 0 || recordEpoch >= epoch) {
            end = Math.min(end, recordOffset);
        }
        if (recordOffset >= end) {
            return recordEpoch;
        }
        if (!hasWarned) {
            hasWarned = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Group " + key.group() + " continues at offset " + recordOffset + " of " + key.topic() + "-"
                            + key.partition()
                            + " after an unclean election. The partition has lost the records of leader epoch " + epoch
                            + " that the group has processed, and the group skips those that have their offsets now");
        }
        return epoch;
    }
}
