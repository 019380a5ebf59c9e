package io.rowlock.broker.cluster.undo;

import java.util.UUID;

/**
 * A group's progress in one partition, as a backup has it. The strings are in their stored form.
 */
public record SavedOffset(Kind kind, String groupId, UUID topicId, int partition, long offset, String metadata) {

    /** The names are part of the backup's format. */
    public enum Kind {
        COMMITTED,
        /** Written by {@code rowlock.consume}. */
        POSITION,
        /** The start offset of a share group. */
        SHARE
    }

    /** The same offset, or {@code end} if that is lower. */
    public SavedOffset atMost(long end) {
        return offset <= end ? this : new SavedOffset(kind, groupId, topicId, partition, end, metadata);
    }

    public SavedOffset inTopic(UUID other) {
        return new SavedOffset(kind, groupId, other, partition, offset, metadata);
    }
}
