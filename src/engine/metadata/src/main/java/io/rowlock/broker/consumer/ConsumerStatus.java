package io.rowlock.broker.consumer;

import java.util.Map;
import java.util.TreeMap;

/**
 * A consumer as the last survey has found it. The next survey needs nothing else, so any node can run it. Times are by the wall
 * clock, and -1 if there is none.
 *
 * @param group see {@link ConsumerProgress}
 * @param named whether the topic's retention or compaction waits for it
 * @param marks for each partition in which it has an offset. A permanent group has them for the others too
 */
public record ConsumerStatus(
        ConsumerId id,
        String group,
        boolean named,
        String deadLetterTopic,
        Activity activity,
        Lag lag,
        Map<Integer, Mark> marks) {

    /**
     * Whether and how fast a consumer works.
     *
     * @param active see {@link ConsumerProgress}
     * @param runningUntilMillis a consumer that assigns itself partitions has no members, so its last move counts until then
     * @param progressMillis when an offset has last moved
     */
    public record Activity(boolean active, long runningUntilMillis, long progressMillis, double recordsPerSecond) {

        public boolean isRunning(long nowMillis) {
            return active || nowMillis < runningUntilMillis;
        }
    }

    /**
     * What a consumer has yet to process.
     *
     * @param records -1 while a partition's leader does not respond
     * @param inboxRecords the part of {@code records} that is in an inbox, and no longer needs the topic
     * @param sinceMillis the timestamp of the oldest of these records
     * @param expiresAtMillis when time retention may delete the first unread record
     * @param retentionPercent how much of the limit on the age or the size the unread records have used
     * @param partitionsBeyondEnd those in which the offset is above the log end offset
     */
    public record Lag(
            long records,
            long inboxRecords,
            long sinceMillis,
            long expiresAtMillis,
            int retentionPercent,
            int partitionsBeyondEnd) {}

    /**
     * What is known about a consumer's offset in one partition.
     *
     * @param offset -1 if it has not committed there
     * @param nextRecord the first offset from {@code offset} on that may have a record. Once retention has passed an offset,
     *     nothing else can tell that only a transaction marker was left there
     * @param waitedMillis how long the consumer has run while a record was waiting at this offset, or -1 if none is
     * @param deletedEnd the log start offset if it is above {@code nextRecord}, or -1
     * @param lost whether two surveys have found the consumer behind. One could see records whose commit is on its way
     */
    public record Mark(long offset, long nextRecord, long waitedMillis, long deletedEnd, boolean lost) {

        public boolean isCommitted() {
            return offset >= 0;
        }

        public long lostRecords() {
            return lost ? deletedEnd - nextRecord : 0;
        }
    }

    /** The offsets that were deleted before the consumer committed them, and that it has not skipped yet. */
    public long lostRecords() {
        return marks.values().stream().mapToLong(Mark::lostRecords).sum();
    }

    /** The age of the oldest record that it has not processed: 0 without lag, and -1 if it is unknown. */
    public long lagMillis(long nowMillis) {
        if (lag.sinceMillis() >= 0) {
            return Math.max(0, nowMillis - lag.sinceMillis());
        }
        return lag.records() == 0 ? 0 : -1;
    }

    /** Keeps only the marks that count for {@link #lostRecords}. */
    public ConsumerStatus withoutPartitions() {
        Map<Integer, Mark> lost = new TreeMap<>(marks);
        lost.values().removeIf(mark -> !mark.lost());
        return new ConsumerStatus(id, group, named, deadLetterTopic, activity, lag, lost);
    }
}
