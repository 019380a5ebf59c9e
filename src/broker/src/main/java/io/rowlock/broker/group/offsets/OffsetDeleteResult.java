package io.rowlock.broker.group.offsets;

import io.rowlock.protocol.ErrorCode;
import java.util.Set;

/**
 * What became of the deletion of some of a group's committed offsets.
 *
 * @param error why nothing was deleted, or NONE
 * @param subscribed names of the topics whose offsets stay, because members of the group subscribe to them
 */
public record OffsetDeleteResult(ErrorCode error, Set<String> subscribed) {

    public static OffsetDeleteResult failure(ErrorCode error) {
        return new OffsetDeleteResult(error, Set.of());
    }
}
