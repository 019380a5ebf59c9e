package io.rowlock.client.internal.consumer;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.ClientException;
import io.rowlock.client.CorruptRecordException;
import io.rowlock.client.NoOffsetException;
import io.rowlock.client.OffsetReset;
import io.rowlock.client.RefusedException;
import io.rowlock.client.StartOffset;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.metadata.LogPosition;
import io.rowlock.client.internal.metadata.TopicLeaders;
import io.rowlock.client.internal.metadata.TopicLeaders.Leader;
import io.rowlock.client.internal.network.BrokerAddress;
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

/** Decides what follows from what a leader answers for a partition: records, another start, another attempt, or the end. Confined. */
final class FetchResponseHandler {

    private static final System.Logger LOG = System.getLogger(FetchResponseHandler.class.getName());

    /** What is corrupt on its way or in one replica may come right. */
    private static final int ATTEMPTS_MAX = 10;

    private final OffsetReset reset;
    private final ClientMetadata cluster;
    private final ClientLoop loop;
    private final ConsumerAssignment assignment;
    private final Backoff backoff;
    private final Consumer<AssignedPartition> onRecords;
    private final Runnable wake;
    private final Consumer<ClientException> onFatalError;

    /**
     * @param received gets partitions that have new records
     * @param wake run when something can be tried again
     * @param end hears what no further attempt can mend
     */
    FetchResponseHandler(
            OffsetReset reset,
            ClientConfig client,
            ClientMetadata cluster,
            ClientLoop loop,
            ConsumerAssignment assignment,
            Consumer<AssignedPartition> received,
            Runnable wake,
            Consumer<ClientException> end) {
        this.reset = reset;
        this.cluster = cluster;
        this.loop = loop;
        this.assignment = assignment;
        this.backoff = new Backoff(client.retryBackoff(), client.retryBackoffMax());
        this.onRecords = received;
        this.wake = wake;
        this.onFatalError = end;
    }

    /**
     * @param topicId of the topic that was asked for
     * @param data whose records are copied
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
                    addRecords(partition, data);
                }
            }
            case OFFSET_OUT_OF_RANGE -> handleOutOfRange(partition);
            case CORRUPT_MESSAGE ->
                handleUnreadable(
                        partition,
                        new CorruptRecordException(
                                partition.id(),
                                partition.fetchPosition().offset(),
                                "the broker finds its log corrupt"));
            default -> {
                if (error.isRetriable() || error == ErrorCode.UNKNOWN_SERVER_ERROR) {
                    retry(partition, applyLeaderHint(partition, data, endpoints));
                } else {
                    onFatalError.accept(new RefusedException(
                            error, partition + " cannot be read: " + error + ", " + error.defaultMessage()));
                }
            }
        }
    }

    private void addRecords(AssignedPartition partition, PartitionData data) {
        List<AbortedTransaction> aborted = data.abortedTransactions();
        if (data.records() instanceof BufferRecords records && records.sizeInBytes() > 0) {
            try {
                FetchedRecords fetched = new FetchedRecords(
                        partition.id(),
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
            // Of records nobody knows yet whether they can be read.
            partition.resetFailures();
        }
    }

    /** What was fetched cannot be read. */
    void handleUnreadable(AssignedPartition partition, ClientException why) {
        if (why instanceof CorruptRecordException && partition.failures() < ATTEMPTS_MAX) {
            LOG.log(System.Logger.Level.WARNING, "Fetching again: {0}", why.getMessage());
            partition.discardFetched();
            retry(partition, false);
        } else {
            onFatalError.accept(why);
        }
    }

    /** A leader was elected that did not have all of what was read here (KIP-320). */
    private void handleTruncation(AssignedPartition partition, EpochEndOffset parting) {
        long offset = Math.min(parting.endOffset(), partition.position());
        String what = "from offset " + offset + " on, the log does not hold what was read of it: it was truncated";
        if (reset == OffsetReset.NONE) {
            onFatalError.accept(new NoOffsetException(Set.of(partition.id()), what));
            return;
        }
        LOG.log(System.Logger.Level.WARNING, "Reading {0} again: {1}", partition, what);
        partition.moveTo(new LogPosition(offset, parting.epoch()));
    }

    private void handleOutOfRange(AssignedPartition partition) {
        if (partition.position() == partition.fetchPosition().offset()) {
            resetOffset(partition, "offset " + partition.position() + " is not in the log");
        } else {
            // The records before it come first.
            retry(partition, false);
        }
    }

    /** Begins where the configuration says, for lack of an offset. */
    void resetOffset(AssignedPartition partition, String why) {
        StartOffset start = reset.start();
        if (start == null) {
            onFatalError.accept(new NoOffsetException(Set.of(partition.id()), why));
        } else {
            LOG.log(System.Logger.Level.DEBUG, "Reading {0} from the {1} offset: {2}", partition, reset, why);
            partition.reset(start);
            wake.run();
        }
    }

    /**
     * Looks for partitions whose topics seem to have been made anew. What was fetched of them is dropped, so that their leaders are
     * asked, who know.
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
     * The topic was deleted and made anew, so that offsets of before say nothing any more. All that it has now is new here, wherever
     * one would begin otherwise. Only its leader is believed: another broker may be out of date and tell of the former topic.
     */
    private void handleRecreatedTopic(AssignedPartition partition) {
        String what = "its topic was made anew";
        if (reset == OffsetReset.NONE) {
            onFatalError.accept(new NoOffsetException(Set.of(partition.id()), what));
            return;
        }
        LOG.log(System.Logger.Level.WARNING, "Reading {0} from its first offset: {1}", partition, what);
        partition.reset(StartOffset.earliest());
    }

    /** Returns whether the broker told where the leader is, which nobody knew here (KIP-951). */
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

    /** @param known whether it is known who is to be asked */
    private void retry(AssignedPartition partition, boolean known) {
        if (!known) {
            cluster.refresh();
        }
        // Once at once: a second refusal means that this broker is not the leader yet.
        Duration pause = known && partition.failures() == 0
                ? Duration.ZERO
                : backoff.pause(partition.failures() + 1, loop.random());
        partition.backOff(pause, loop.now());
        loop.schedule(pause, wake);
    }

    /** No partition can be read. */
    void fail(ClientException why) {
        onFatalError.accept(why);
    }
}
