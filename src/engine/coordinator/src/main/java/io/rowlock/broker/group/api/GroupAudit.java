package io.rowlock.broker.group.api;

import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.protocol.message.DeleteGroupsRequest;
import io.rowlock.protocol.message.DeleteGroupsResponse;
import io.rowlock.protocol.message.OffsetDeleteRequest;
import io.rowlock.protocol.message.OffsetDeleteResponse;
import io.rowlock.protocol.message.OffsetDeleteResponse.OffsetDeleteResponsePartition;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The {@link ChangeAudit} of each API that changes groups. */
public final class GroupAudit {

    private GroupAudit() {}

    public static void deleteGroups(
            DeleteGroupsRequest request, DeleteGroupsResponse response, ChangeAudit.Attempts attempts) {
        response.results().forEach(group -> attempts.add(group.errorCode(), () -> "delete group " + group.groupId()));
    }

    public static void offsetDelete(
            OffsetDeleteRequest request, OffsetDeleteResponse response, ChangeAudit.Attempts attempts) {
        for (var topic : response.topics()) {
            // One line for each topic and outcome, because a request may repeat a partition many times.
            topic.partitions().stream()
                    .collect(Collectors.groupingBy(
                            OffsetDeleteResponsePartition::errorCode,
                            Collectors.mapping(
                                    OffsetDeleteResponsePartition::partitionIndex,
                                    Collectors.toCollection(TreeSet::new))))
                    .forEach((error, partitions) -> attempts.add(
                            error,
                            () -> "delete offsets of " + topic.name() + " " + partitions + " in group "
                                    + request.groupId()));
        }
    }
}
