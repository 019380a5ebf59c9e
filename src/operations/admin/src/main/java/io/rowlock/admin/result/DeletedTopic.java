package io.rowlock.admin.result;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.TopicRestores;
import io.rowlock.admin.Topics;
import io.rowlock.admin.json.Schema;
import java.util.List;

/** A deleted topic that the bucket has. */
public record DeletedTopic(
        String name,
        String id,
        long deletedAtMs,
        long expiresAtMs,
        int partitions,
        long sizeBytes,

        @Schema("Whether the bucket has all its records.") boolean complete)
        implements Result {

    /** Returns them with the latest deletion first. */
    public static List<DeletedTopic> list(AdminSession session) {
        return TopicRestores.list(session, false).topics().stream()
                .map(each -> new DeletedTopic(
                        each.name(),
                        Topics.idText(each.topicId()),
                        each.deletedAtMs(),
                        each.expiresAtMs(),
                        each.partitions(),
                        each.bytes(),
                        each.complete()))
                .toList();
    }
}
