package io.rowlock.log.directory;

import io.rowlock.log.TopicPartition;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A log that an earlier process had in the data directory, and that was gone at the start, or that a repair has shortened since.
 *
 * @param topicId null if only a checkpoint names the partition, as in a directory of the first release
 */
public record MissingLog(TopicPartition partition, @Nullable UUID topicId) {

    /** Whether the log belongs to the topic that has its name now, and not to a deleted one. */
    public boolean belongsTo(UUID currentTopicId) {
        return topicId == null || topicId.equals(currentTopicId);
    }
}
