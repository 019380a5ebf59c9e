package io.rowlock.admin;

import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.TopicPartition;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ConsumerGroupHeartbeatRequest;
import io.rowlock.protocol.message.ConsumerGroupHeartbeatResponse;
import io.rowlock.protocol.message.TxnOffsetCommitRequest;
import io.rowlock.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.rowlock.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.rowlock.protocol.message.TxnOffsetCommitResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The exclusive right to commit a group's offsets. The holder is a static member of the consumer protocol (KIP-848), without a
 * subscription. The coordinator admits one member with that instance id, and removes it if its session expires.
 */
public final class GroupLock implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(GroupLock.class.getName());

    private static final String INSTANCE_ID = "lock";
    private static final int JOIN_EPOCH = 0;
    private static final int LEAVE_EPOCH = -1;

    /** Never applies, because the member has no partitions to revoke. */
    private static final int REBALANCE_TIMEOUT_MS = 60_000;

    private final GroupAdmin group;
    private final String groupId;
    private final String memberId = UUID.randomUUID().toString();
    private int epoch = JOIN_EPOCH;

    private GroupLock(AdminSession session, String groupId) {
        this.group = new GroupAdmin(session, groupId);
        this.groupId = groupId;
    }

    /** Fails with {@code UNRELEASED_INSTANCE_ID} while the lock has another holder. */
    public static GroupLock acquire(AdminSession session, String groupId) {
        GroupLock lock = new GroupLock(session, groupId);
        lock.renew();
        return lock;
    }

    /** Restarts the session timeout. Fails if the lock is lost. */
    public void renew() {
        epoch = usingDatabase(() -> heartbeat(epoch, "join the group " + groupId));
    }

    public Map<TopicPartition, OffsetAndMetadata> offsets() {
        return usingDatabase(group::stableOffsets);
    }

    /** Fails if the lock is lost. */
    public void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        usingDatabase(() -> {
            group.commit(memberId, epoch, offsets);
            return offsets;
        });
    }

    /** Adds offsets of one topic to the transaction of {@code request}. Fails if the lock is lost. */
    public void commit(TxnOffsetCommitRequest request, UUID topicId, Map<TopicPartition, OffsetAndMetadata> offsets) {
        request.setGroupId(groupId)
                .setMemberId(memberId)
                .setGenerationIdOrMemberEpoch(epoch)
                .setTopics(List.of(new TxnOffsetCommitRequestTopic()
                        .setName(offsets.keySet().iterator().next().topic())
                        .setTopicId(topicId)
                        .setPartitions(offsets.entrySet().stream()
                                .map(each -> new TxnOffsetCommitRequestPartition()
                                        .setPartitionIndex(each.getKey().partition())
                                        .setCommittedOffset(each.getValue().offset())
                                        .setCommittedMetadata(each.getValue().metadata()))
                                .toList())));
        usingDatabase(() -> group.call(request, TxnOffsetCommitResponse.class, response -> {
            response.topics()
                    .get(0)
                    .partitions()
                    .forEach(each ->
                            AdminErrors.check(each.errorCode(), null, "set the offsets of the group " + groupId));
            return response;
        }));
    }

    /** A coordinator delays its response while PostgreSQL is down, so the failure itself names only the node. */
    private <T> T usingDatabase(Supplier<T> request) {
        try {
            return request.get();
        } catch (CommandException e) {
            if (e.reason() != CommandException.Reason.UNAVAILABLE) {
                throw e;
            }
            String message = "The group " + groupId
                    + " is unavailable, because PostgreSQL or the group's coordinator is down or slow."
                    + " Run rowlock doctor, and try again. " + e.getMessage();
            ErrorCode error = e.error();
            throw error == null
                    ? new CommandException(e.reason(), message, e)
                    : new CommandException(e.reason(), error, message);
        }
    }

    /** A failure is only logged, because the holder's work is done and the lock expires. */
    @Override
    public void close() {
        try {
            heartbeat(LEAVE_EPOCH, "leave the group " + groupId);
        } catch (CommandException e) {
            LOG.log(System.Logger.Level.WARNING, "{0}. The member ends with its session timeout.", e.getMessage());
        }
    }

    private int heartbeat(int memberEpoch, String action) {
        ConsumerGroupHeartbeatRequest request = new ConsumerGroupHeartbeatRequest()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setMemberEpoch(memberEpoch)
                .setInstanceId(INSTANCE_ID)
                .setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MS)
                .setSubscribedTopicNames(List.of())
                .setTopicPartitions(List.of());
        return group.call(request, ConsumerGroupHeartbeatResponse.class, response -> {
            if (response.errorCode() == ErrorCode.UNRELEASED_INSTANCE_ID.code()) {
                throw AdminErrors.failure(
                        ErrorCode.UNRELEASED_INSTANCE_ID,
                        "Another request is using the group " + groupId
                                + ", or has failed while PostgreSQL or a node was down. Try again later: a failed request holds the group until PostgreSQL is up"
                                + " and group.consumer.session.timeout.ms has passed.");
            }
            AdminErrors.check(response.errorCode(), response.errorMessage(), action);
            return response.memberEpoch();
        });
    }
}
