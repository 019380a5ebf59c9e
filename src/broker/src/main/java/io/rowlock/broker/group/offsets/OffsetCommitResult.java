package io.rowlock.broker.group.offsets;

import io.rowlock.protocol.ErrorCode;
import java.util.Set;
import java.util.UUID;

/**
 * What a client is told of offsets that it wanted to be kept.
 *
 * @param error of all of them; NONE if they are kept, but for those of {@code missingTopics}
 * @param missingTopics ids of topics that were deleted meanwhile
 */
public record OffsetCommitResult(ErrorCode error, Set<UUID> missingTopics) {

    /** None of them is kept, or their outcome is not known. */
    public static OffsetCommitResult failure(ErrorCode error) {
        return new OffsetCommitResult(error, Set.of());
    }
}
