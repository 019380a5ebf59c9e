package io.rowlock.log;

import java.io.IOException;

/**
 * What a data directory knows about a log before it is opened.
 *
 * @param cleanShutdown whether the last process stopped cleanly. The logs that it had open then end at their recovery points
 * @param recoveryPoint everything below this offset was synced, indexes included
 * @param logStartOffset where the log began at the last checkpoint; 0 if there is none
 * @param recoveryPoints where a truncation says so before it takes effect
 * @param initialTruncationCount where {@link PartitionLog#truncationCount} begins to count: what was said of an earlier log of this name, or before it
 *     was closed, must not be taken for this one's
 */
public record LogOpenContext(
        boolean cleanShutdown,
        long recoveryPoint,
        long logStartOffset,
        RecoveryPoints recoveryPoints,
        long initialTruncationCount) {

    /** For a log that is the first of its name. */
    public LogOpenContext(
            boolean cleanShutdown, long recoveryPoint, long logStartOffset, RecoveryPoints recoveryPoints) {
        this(cleanShutdown, recoveryPoint, logStartOffset, recoveryPoints, 0);
    }

    /** The durable record of a log's recovery point. */
    @FunctionalInterface
    public interface RecoveryPoints {
        /**
         * Returns once after a crash no recovery point above {@code recoveryPoint} can be read, and no log start above
         * {@code logStart}.
         */
        void lowerTo(long recoveryPoint, long logStart) throws IOException;
    }

    /** For a log that nothing is known of: a new one, or one whose checkpoint is lost. */
    public static LogOpenContext unknown() {
        return new LogOpenContext(false, 0, 0, (recoveryPoint, logStart) -> {});
    }
}
