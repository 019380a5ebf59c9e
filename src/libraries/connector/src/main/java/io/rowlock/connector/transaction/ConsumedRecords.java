package io.rowlock.connector.transaction;

import io.rowlock.client.GroupMetadata;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.NotAssignedException;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.RefusedException;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.Transaction;
import io.rowlock.client.TransactionAbortedException;
import io.rowlock.connector.IncomingKafkaRecordBatchMetadata;
import io.rowlock.connector.IncomingKafkaRecordMetadata;
import io.rowlock.connector.support.ApiAccess;
import io.rowlock.connector.transaction.PartitionLeases.Lease;
import io.rowlock.protocol.ErrorCode;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** The records of a consumed message or batch, whose offsets a transaction commits. Thread-safe. */
final class ConsumedRecords {

    /** The records were read before a rebalance or an abort. They are delivered again, here or to another member. */
    private static final class OutdatedException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        OutdatedException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    private final String channel;
    private final PartitionLeases source;
    private final Map<Lease, Long> firstOffsets = new HashMap<>();
    private final Map<TopicPartition, OffsetAndMetadata> nextOffsets = new HashMap<>();

    private ConsumedRecords(List<? extends IncomingKafkaRecordMetadata<?, ?>> records) {
        ApiAccess api = ApiAccess.get();
        channel = records.get(0).getChannel();
        source = leaseOf(records.get(0)).source();
        for (IncomingKafkaRecordMetadata<?, ?> each : records) {
            IncomingRecord record = api.recordOf(each);
            firstOffsets.putIfAbsent(leaseOf(each), record.offset());
            nextOffsets.put(record.topicPartition(), OffsetAndMetadata.after(record));
        }
    }

    private static Lease leaseOf(IncomingKafkaRecordMetadata<?, ?> record) {
        Lease lease = ApiAccess.get().leaseOf(record);
        if (lease == null) {
            throw new IllegalArgumentException(
                    "the message has no offsets to commit, because channel " + record.getChannel()
                            + " is a queue. Call withTransaction without the message, or use a consumer group");
        }
        return lease;
    }

    /** See {@link io.rowlock.connector.KafkaTransactions#withTransaction(Message, java.util.function.Function)} for the exceptions. */
    static ConsumedRecords of(Message<?> message) {
        IncomingKafkaRecordBatchMetadata<?, ?> batch =
                message.getMetadata(IncomingKafkaRecordBatchMetadata.class).orElse(null);
        IncomingKafkaRecordMetadata<?, ?> single =
                message.getMetadata(IncomingKafkaRecordMetadata.class).orElse(null);
        ConsumedRecords consumed;
        if (batch != null) {
            consumed = new ConsumedRecords(batch.getRecords());
        } else if (single != null) {
            consumed = new ConsumedRecords(List.of(single));
        } else {
            throw new IllegalArgumentException(
                    "the message has no offsets to commit, because it is not from an incoming channel with connector=rowlock");
        }
        String obstacle = consumed.source.whyNotExactlyOnce();
        if (obstacle != null) {
            throw consumed.reject(obstacle);
        }
        return consumed;
    }

    /** Stops the incoming channel, and returns the exception for the caller. */
    IllegalStateException reject(String reason) {
        IllegalStateException failure =
                new IllegalStateException("Channel " + channel + " cannot be processed exactly once: " + reason);
        failChannel(failure);
        return failure;
    }

    void failChannel(Throwable why) {
        source.failChannel(why);
    }

    /**
     * Emits the consumer's identity, or fails if the records are outdated. Both are read in one task of the client's event loop, so
     * the coordinator rejects the identity if a partition moves afterwards.
     */
    Uni<GroupMetadata> requireCurrent() {
        return Uni.createFrom()
                .item(() -> {
                    if (!firstOffsets.keySet().stream().allMatch(Lease::isCurrent)) {
                        throw outdated(null);
                    }
                    return firstOffsets.keySet().iterator().next().groupMetadata();
                })
                .runSubscriptionOn(source.loop());
    }

    /**
     * Checks the leases again afterwards, because a member epoch (KIP-848) can stay the same while a partition moves. From then on the
     * offsets are pending, and a new owner waits for them.
     */
    Uni<Void> addTo(Transaction transaction) {
        return requireCurrent()
                .chain(group -> transaction.sendOffsets(nextOffsets, group))
                .call(this::requireCurrent)
                .onFailure(ConsumedRecords::isRebalance)
                .transform(this::outdated);
    }

    private static boolean isRebalance(Throwable failure) {
        return failure instanceof NotAssignedException
                || (failure instanceof RefusedException rejection
                        && (rejection.errorCode() == ErrorCode.ILLEGAL_GENERATION
                                || rejection.errorCode() == ErrorCode.STALE_MEMBER_EPOCH
                                || rejection.errorCode() == ErrorCode.UNKNOWN_MEMBER_ID));
    }

    private TransactionAbortedException outdated(@Nullable Throwable cause) {
        String reason = "the records of " + nextOffsets.keySet()
                + " were read before a rebalance or an abort, and are delivered again";
        return new TransactionAbortedException(
                "Channel " + channel + ": " + reason, new OutdatedException(reason, cause));
    }

    static boolean isOutdated(Throwable failure) {
        return failure.getCause() instanceof OutdatedException;
    }

    /** Drops the queued records of the same partitions, and reads those again from their committed offsets. */
    void rewind() {
        firstOffsets.forEach(Lease::rewind);
    }
}
