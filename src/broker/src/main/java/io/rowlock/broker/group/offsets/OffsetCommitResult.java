package io.rowlock.broker.group.offsets;

import io.rowlock.protocol.ErrorCode;
import java.util.Set;
import java.util.UUID;

/**
 * The result of an offset commit.
 *
 * @param error applies to all offsets; NONE if all were persisted except those of {@code missingTopics}
 * @param missingTopics ids of topics that were deleted meanwhile
 */
public record OffsetCommitResult(ErrorCode error, Set<UUID> missingTopics) {

    /** The offsets were not persisted, or the outcome is unknown. */
    public static OffsetCommitResult failure(ErrorCode error) {
        return new OffsetCommitResult(error, Set.of());
    }
}
