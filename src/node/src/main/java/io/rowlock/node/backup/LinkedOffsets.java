package io.rowlock.node.backup;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.store.jdbc.Sql;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Carries through a backup which offsets a link may replace. A link never replaces a local commit, so a group would stop following its source if a restore wrote its copied offsets as ordinary ones.
 */
final class LinkedOffsets {

    /** The offsets of one group in one topic. The group id is in its stored form. */
    record GroupTopic(String groupId, UUID topicId) {}

    private static final String READ_LOCAL = """
        SELECT group_id, topic_id
        FROM unnest(?::uuid[], ?::bigint[]) AS t (topic_id, failback_ms)
        JOIN rowlock.committed_offset USING (topic_id)
        WHERE copied_at IS DISTINCT FROM committed_at AND committed_at >= to_timestamp(failback_ms / 1000.0)
        GROUP BY group_id, topic_id
        ORDER BY group_id COLLATE "C", topic_id
        """;

    private static final String MARK_COPIES = """
        UPDATE rowlock.committed_offset AS o SET copied_at = committed_at, source_read_at_ms = 0
        FROM unnest(?::text[], ?::uuid[]) AS c (group_id, topic_id)
        WHERE (o.group_id, o.topic_id) = (c.group_id, c.topic_id)
        """;

    private LinkedOffsets() {}

    /** Lists where groups have committed in this cluster, among the topics that are or were linked. */
    static List<GroupTopic> readLocal(Sql sql, MetadataImage image) {
        List<TopicInfo> topics = image.topics().stream()
                .filter(topic -> LinkedTopic.wasLinked(topic.configs()))
                .toList();
        return sql.list(
                READ_LOCAL,
                row -> new GroupTopic(row.getString(1), row.getObject(2, UUID.class)),
                Sql.column("uuid", topics, TopicInfo::id),
                Sql.longs(topics, topic -> LinkedTopic.failbackMillis(topic.configs())));
    }

    /** If the backup does not list the local commits, all offsets are copies, except in the topics that have been promoted. */
    static List<GroupTopic> copiesIn(OffsetsSection section, Collection<TopicInfo> topics) {
        List<GroupTopic> listed = section.localCommits();
        Set<GroupTopic> local = listed == null ? Set.of() : Set.copyOf(listed);
        Set<UUID> linked = topics.stream()
                .filter(topic ->
                        listed == null ? LinkedTopic.isLinked(topic.configs()) : LinkedTopic.wasLinked(topic.configs()))
                .map(TopicInfo::id)
                .collect(Collectors.toSet());
        return section.offsets().stream()
                .filter(each -> each.kind() == SavedOffset.Kind.COMMITTED && linked.contains(each.topicId()))
                .map(each -> new GroupTopic(each.groupId(), each.topicId()))
                .filter(each -> !local.contains(each))
                .distinct()
                .toList();
    }

    static void markAsCopies(Sql sql, List<GroupTopic> copies) {
        sql.update(
                MARK_COPIES,
                Sql.column("text", copies, GroupTopic::groupId),
                Sql.column("uuid", copies, GroupTopic::topicId));
    }
}
