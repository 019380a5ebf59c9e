package io.rowlock.admin;

import io.rowlock.client.TopicPartition;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeleteRecordsRequest;
import io.rowlock.protocol.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.rowlock.protocol.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.rowlock.protocol.message.DeleteRecordsResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Advances the start offsets of partitions, with DeleteRecords requests. */
public final class RecordDeletion {

    private RecordDeletion() {}

    /**
     * Deletes the records before each offset. A retry repeats all partitions, which has no further effect.
     *
     * @param starts the new start offset of each partition
     */
    public static void deleteBefore(AdminSession session, Map<Topics.Partition, Long> starts) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        starts.forEach((partition, offset) -> offsets.put(partition.id(), offset));
        session.retrying(() -> {
            Map<Integer, List<TopicPartition>> byLeader = Topics.byLeader(current(session, starts.keySet()));
            AdminSession.requireAll(session.gather(
                    byLeader.keySet(),
                    leader -> new DeleteRecordsRequest()
                            .setTimeoutMs(session.requestTimeoutMs())
                            .setTopics(topics(Objects.requireNonNull(byLeader.get(leader)), offsets)),
                    DeleteRecordsResponse.class,
                    (leader, response) -> check(response)));
            return offsets;
        });
    }

    /** The request names no topic id, so it would also delete from a topic that was re-created while the user confirmed. */
    private static List<Topics.Partition> current(AdminSession session, Set<Topics.Partition> planned) {
        Map<TopicPartition, Topics.Partition> now =
                Topics.current(
                                session,
                                planned.stream().map(Topics.Partition::id).collect(Collectors.toSet()))
                        .stream()
                        .collect(Collectors.toMap(Topics.Partition::id, each -> each));
        return planned.stream()
                .map(old -> {
                    Topics.Partition found = now.get(old.id());
                    if (found == null || !found.topicId().equals(old.topicId())) {
                        throw CommandException.failed(
                                "The topic " + old.id().topic() + " was deleted in the meantime.");
                    }
                    if (found.leader() == null) {
                        throw found.noLeader();
                    }
                    return found;
                })
                .toList();
    }

    private static List<DeleteRecordsTopic> topics(List<TopicPartition> partitions, Map<TopicPartition, Long> offsets) {
        return Topics.byTopic(
                partitions,
                (topic, indexes) -> new DeleteRecordsTopic()
                        .setName(topic)
                        .setPartitions(indexes.stream()
                                .map(index -> new DeleteRecordsPartition()
                                        .setPartitionIndex(index)
                                        .setOffset(
                                                Objects.requireNonNull(offsets.get(new TopicPartition(topic, index)))))
                                .toList()));
    }

    private static void check(DeleteRecordsResponse response) {
        response.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(each -> AdminErrors.checkLeader(
                                each.errorCode(),
                                each.errorCode() == ErrorCode.POLICY_VIOLATION.code()
                                        ? "the topic must not have deletion.protection or be copied by a link, and its cleanup.policy must include delete."
                                        : null,
                                "delete records of " + new TopicPartition(topic.name(), each.partitionIndex()))));
    }
}
