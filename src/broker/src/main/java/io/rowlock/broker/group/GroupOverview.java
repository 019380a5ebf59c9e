package io.rowlock.broker.group;

import io.rowlock.broker.group.store.ClassicGroupState;
import io.rowlock.broker.group.store.GroupSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * What a list tells of a group.
 *
 * @param protocolType as in {@link GroupSnapshot}
 */
public record GroupOverview(
        String groupId, ClassicGroupState phase, @Nullable String protocolType) {

    static GroupOverview of(GroupSnapshot group) {
        return new GroupOverview(group.groupId(), group.phase(), group.protocolType());
    }
}
