package io.rowlock.broker.group;

import io.rowlock.broker.group.store.ClassicGroupState;
import io.rowlock.broker.group.store.GroupSnapshot;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The persisted groups of a coordinator, for ListGroups.
 *
 * @param error COORDINATOR_LOAD_IN_PROGRESS while some groups are loading, COORDINATOR_NOT_AVAILABLE while the
 *     coordinator stops, or NONE
 */
public record GroupListResult(ErrorCode error, List<Entry> groups) {

    /**
     * The summary of one group.
     *
     * @param protocolType as in {@link GroupSnapshot}
     */
    public record Entry(
            String groupId,
            ClassicGroupState phase,
            @Nullable String protocolType) {

        static Entry of(GroupSnapshot group) {
            return new Entry(group.groupId(), group.phase(), group.protocolType());
        }
    }
}
