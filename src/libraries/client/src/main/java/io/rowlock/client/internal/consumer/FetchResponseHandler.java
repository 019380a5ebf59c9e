package io.rowlock.client.internal.consumer;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.ClientException;
import io.rowlock.client.ConsumerConfig;
import io.rowlock.client.CorruptRecordException;
import io.rowlock.client.OffsetReset;
import io.rowlock.client.StartOffset;
import io.rowlock.client.admin.BrokerAddress;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.metadata.LogPosition;
import io.rowlock.client.internal.metadata.TopicLeaders;
import io.rowlock.client.internal.metadata.TopicLeaders.Leader;
import io.rowlock.ports.Backoff;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchResponse.AbortedTransaction;
import io.rowlock.protocol.message.FetchResponse.EpochEndOffset;
import io.rowlock.protocol.message.FetchResponse.NodeEndpoint;
import io.rowlock.protocol.message.FetchResponse.PartitionData;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Handles each partition of a Fetch response: buffers its records, resets its offset, retries, or fails the consumer.
 * Confined to the client's event loop.
 */
final class FetchResponseHandler {

    private static final System.Logger LOG = System.getLogger(FetchResponseHandler.class.getName());

    /** Corruption in transit or in a single replica may disappear on a retry. */
    private static final int ATTEMPTS_MAX = 10;

    private final OffsetReset reset;
    private final boolean hasGroup;
    private final ClientMetadata cluster;
    private final ClientLoop loop;
    private final ConsumerAssignment assignment;
    private final Backoff backoff;
    private final Consumer<AssignedPartition> onRecords;
    private final Runnable wake;
    private final Consumer<ClientException> onFatalError;

    /**
     * @param onRecords receives partitions that have new records
     * @param wake runs when a retry is due
     * @param onFatalError receives errors that a retry cannot fix
     */
    FetchResponseHandler(
            ConsumerConfig config,
            ClientConfig client,
            ClientMetadata cluster,
            ClientLoop loop,
            ConsumerAssignment assignment,
            Consumer<AssignedPartition> onRecords,
            Runnable wake,
            Consumer<ClientException> onFatalError) {
        this.reset = config.autoOffsetReset();
        this.hasGroup = config.group() != null;
        this.cluster = cluster;
        this.loop = loop;
        this.assignment = assignment;
        this.backoff = new Backoff(client.retryBackoff(), client.retryBackoffMax());
        this.onRecords = onRecords;
        this.wake = wake;
        this.onFatalError = onFatalError;
    }

    /**
     * @param topicId the topic id in the request
     * @param data its records are copied
     */
    void handlePartition(AssignedPartition partition, UUID topicId, PartitionData data, List<NodeEndpoint> endpoints) {
        ErrorCode error = ErrorCode.forCode(data.errorCode());
        if ((error == ErrorCode.NONE || error == ErrorCode.OFFSET_OUT_OF_RANGE) && !partition.matchesTopicId(topicId)) {
            handleRecreatedTopic(partition);
            return;
        }
        switch (error) {
            case NONE -> {
                if (data.divergingEpoch().endOffset() >= 0) {
                    handleTruncation(partition, data.divergingEpoch());
                } else {
                    partition.bindTopicId(topicId);
                    addRecords(partition, topicId, data);
                }
            }
            case OFFSET_OUT_OF_RANGE -> handleOutOfRange(partition);
            case CORRUPT_MESSAGE ->
                handleUnreadable(
                        partition,
                        ApiAccess.get()
                                .corruptRecord(
                                        partition.id(),
                                        partition.fetchPosition().offset(),
                                        "the broker reports a corrupt log"));
            default -> {
                if (error.isRetriable() || error == ErrorCode.UNKNOWN_SERVER_ERROR) {
                    retry(partition, applyLeaderHint(partition, data, endpoints));
                } else {
                    onFatalError.accept(ApiAccess.get()
                            .refused(error, partition + " cannot be read: " + error + ", " + error.defaultMessage()));
                }
            }
        }
    }

    private void addRecords(AssignedPartition partition, UUID topicId, PartitionData data) {
        List<AbortedTransaction> aborted = data.abortedTransactions();
        if (data.records() instanceof BufferRecords records && records.sizeInBytes() > 0) {
            try {
                FetchedRecords fetched = new FetchedRecords(
                        partition.id(),
                        topicId,
                        partition.fetchPosition(),
                        records.buffer(),
                        new AbortedTransactionFilter(aborted == null ? List.of() : aborted));
                if (fetched.bytes() > 0) {
                    partition.add(fetched);
                    assignment.moveToEnd(partition);
                    onRecords.accept(partition);
                }
            } catch (CorruptRecordException corrupt) {
                handleUnreadable(partition, corrupt);
            }
        } else {
            // With records, the failure count is reset only after they are decoded.
            partition.resetFailures();
        }
    }

    /** Handles fetched records that cannot be decoded. */
    void handleUnreadable(AssignedPartition partition, ClientException why) {
        if (why instanceof CorruptRecordException && partition.failures() < ATTEMPTS_MAX) {
            LOG.log(System.Logger.Level.WARNING, "Fetching again: {0}", why.getMessage());
            partition.discardFetched();
            retry(partition, false);
        } else {
            onFatalError.accept(why);
        }
    }

    /** Handles a new leader that lacks records which this consumer has read (KIP-320). */
    private void handleTruncation(AssignedPartition partition, EpochEndOffset diverging) {
        long offset = Math.min(diverging.endOffset(), partition.position());
        String what = "the log was truncated, and diverges at offset " + offset;
        if (reset == OffsetReset.NONE) {
            onFatalError.accept(ApiAccess.get().noOffset(Set.of(partition.id()), what));
            return;
        }
        LOG.log(System.Logger.Level.WARNING, "Reading {0} again: {1}", partition, what);
        partition.moveTo(new LogPosition(offset, diverging.epoch()));
    }

    private void handleOutOfRange(AssignedPartition partition) {
        if (partition.position() != partition.fetchPosition().offset()) {
            // Deliver the buffered records first.
            retry(partition, false);
        } else if (hasGroup && reset != OffsetReset.NONE) {
            partition.resetOutOfRange();
            wake.run();
        } else {
            resetOffset(partition, "offset " + partition.position() + " is out of range");
        }
    }

    /** Applies {@code auto.offset.reset}. */
    void resetOffset(AssignedPartition partition, String why) {
        if (reset == OffsetReset.NONE) {
            onFatalError.accept(ApiAccess.get().noOffset(Set.of(partition.id()), why));
        } else {
            LOG.log(System.Logger.Level.DEBUG, "Reading {0} from the {1} offset: {2}", partition, reset, why);
            partition.reset(reset == OffsetReset.LATEST ? StartOffset.latest() : StartOffset.earliest());
            wake.run();
        }
    }

    /**
     * Discards the buffered records of topics whose id has changed in the metadata. The next fetch then confirms with
     * the leader whether the topic was re-created.
     */
    void checkTopicIds() {
        for (AssignedPartition partition : assignment.all()) {
            TopicLeaders topic =
                    partition.isActive() ? cluster.topic(partition.id().topic()) : null;
            if (topic != null && !partition.matchesTopicId(topic.id())) {
                partition.discardFetched();
            }
        }
    }

    /**
     * Restarts a re-created topic at its first offset, whatever the reset policy, because all its records are new. Only
     * the leader's response triggers this: another broker may still describe the old topic.
     */
    private void handleRecreatedTopic(AssignedPartition partition) {
        String what = "the topic was deleted and re-created";
        if (reset == OffsetReset.NONE) {
            onFatalError.accept(ApiAccess.get().noOffset(Set.of(partition.id()), what));
            return;
        }
        LOG.log(System.Logger.Level.WARNING, "Reading {0} from its first offset: {1}", partition, what);
        partition.reset(StartOffset.earliest());
    }

    /** Returns whether the response named a new leader (KIP-951). */
    private boolean applyLeaderHint(AssignedPartition partition, PartitionData data, List<NodeEndpoint> endpoints) {
        Leader leader =
                new Leader(data.currentLeader().leaderId(), data.currentLeader().leaderEpoch());
        BrokerAddress address = endpoints.stream()
                .filter(node -> node.nodeId() == leader.nodeId())
                .findFirst()
                .map(node -> new BrokerAddress(node.host(), node.port()))
                .orElse(null);
        return cluster.applyLeaderHint(partition.id().topic(), partition.id().partition(), leader, address);
    }

    /** @param known whether the new leader is known */
    private void retry(AssignedPartition partition, boolean known) {
        if (!known) {
            cluster.refresh();
        }
        // Only the first retry is immediate. A second rejection means that the hinted broker is not the leader yet.
        Duration pause = known && partition.failures() == 0
                ? Duration.ZERO
                : backoff.pause(partition.failures() + 1, loop.random());
        partition.backOff(pause, loop.now());
        loop.schedule(pause, wake);
    }

    /** Fails the consumer after a bug, or an error such as a lack of memory. It would otherwise deliver nothing more, and seem healthy. */
    void failUnexpectedly(Throwable cause) {
        fail(ApiAccess.get().failure("the consumer has failed unexpectedly: " + cause, cause));
    }

    /** Fails the consumer. */
    void fail(ClientException why) {
        onFatalError.accept(why);
    }
}
