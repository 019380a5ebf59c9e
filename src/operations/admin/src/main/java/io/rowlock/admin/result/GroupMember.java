package io.rowlock.admin.result;

import io.rowlock.admin.Topics;
import io.rowlock.admin.json.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A member of a group. */
@Schema(name = "Member")
public record GroupMember(
        String id, @Nullable String instanceId, String clientId, String host, List<TopicPartitions> assignment)
        implements Result {

    public static GroupMember of(io.rowlock.client.admin.GroupMember member) {
        return new GroupMember(
                member.id(),
                member.instanceId(),
                member.clientId(),
                member.host(),
                Topics.byTopic(member.partitions(), TopicPartitions::sorted));
    }
}
