package io.rowlock.admin.redrive;

import io.rowlock.admin.CommandException;
import io.rowlock.admin.GroupLock;
import io.rowlock.admin.Topics;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.TopicPartition;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.SentLetters;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The sent letters of a dead-letter topic, as the holder of its {@link GroupLock} knows and stores them. */
final class RedriveProgress {

    private final GroupLock lock;
    private final String topic;
    private final UUID topicId;
    private final Map<TopicPartition, OffsetAndMetadata> stored;
    private final Map<Integer, SentLetters> partitions = new HashMap<>();

    /** The transaction of an earlier redrive must have ended. */
    RedriveProgress(GroupLock lock, List<Topics.Partition> all) {
        this.lock = lock;
        this.topic = all.get(0).id().topic();
        this.topicId = all.get(0).topicId();
        this.stored = lock.offsets();
    }

    SentLetters of(int partition) {
        return partitions.computeIfAbsent(partition, any -> {
            OffsetAndMetadata offset =
                    stored.getOrDefault(new TopicPartition(topic, partition), OffsetAndMetadata.of(0));
            try {
                return new SentLetters(offset.offset(), offset.metadata());
            } catch (IllegalArgumentException e) {
                throw CommandException.failed("Another client has changed the offset of the group "
                        + SentLetters.group(topic) + " in partition " + partition
                        + ": reset it to the first unsent letter. " + e.getMessage());
            }
        });
    }

    /**
     * Stores the progress outside a transaction, so it must have no letter whose copy has not committed. Only such a commit creates an
     * offset that never expires, so one precedes the first transaction.
     */
    void commit() {
        store(() -> lock.commit(offsets()));
    }

    /** Commits the producer's transaction together with the progress. */
    void commitWith(RedriveProducer producer) {
        store(() -> lock.commit(producer.offsetCommit(), topicId, offsets()));
        producer.commit();
    }

    private Map<TopicPartition, OffsetAndMetadata> offsets() {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        partitions.forEach((partition, sent) -> offsets.put(
                new TopicPartition(topic, partition), new OffsetAndMetadata(sent.offset(), -1, sent.metadata())));
        return offsets;
    }

    private void store(Runnable commit) {
        try {
            commit.run();
        } catch (CommandException e) {
            if (e.error() != ErrorCode.OFFSET_METADATA_TOO_LARGE) {
                throw e;
            }
            throw CommandException.failed(
                    "Too many unsent letters of " + topic + " lie between sent ones, so the progress exceeds"
                            + " offset.metadata.max.bytes. Send or trim the oldest unsent letters, or raise that setting.");
        }
    }
}
