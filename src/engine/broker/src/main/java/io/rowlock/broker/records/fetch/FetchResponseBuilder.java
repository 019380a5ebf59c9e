package io.rowlock.broker.records.fetch;

import io.rowlock.broker.partition.FetchVisibility;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.fetch.ArrivalsField;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.FetchResponse.EpochEndOffset;
import io.rowlock.protocol.message.FetchResponse.FetchableTopicResponse;
import io.rowlock.protocol.message.FetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds a Fetch response from a {@link FetchPlan}, and records in the session which offsets were sent. */
final class FetchResponseBuilder {

    /** The session id of a response without a session. */
    static final int NO_SESSION = 0;

    private final List<FetchableTopicResponse> topics = new ArrayList<>();
    private @Nullable FetchableTopicResponse current;

    private final FetchLimits limits;

    private FetchResponseBuilder(FetchLimits limits) {
        this.limits = limits;
    }

    /** Builds a full response, including partitions without new records or without room. */
    static FetchResponse full(int sessionId, FetchLimits limits, FetchPartitionSet partitionSet, FetchPlan plan) {
        FetchResponseBuilder builder = new FetchResponseBuilder(limits);
        Set<CachedPartition> remaining = new LinkedHashSet<>(partitionSet.all());
        for (PartitionFetchResult result : plan.results()) {
            remaining.remove(result.target());
            builder.add(result);
            builder.recordSent(partitionSet, result);
        }
        for (CachedPartition target : remaining) {
            PartitionFetchResult result = FetchPlan.withoutRecords(target, limits);
            builder.add(result);
            target.recordSent(result);
        }
        return builder.response(sessionId);
    }

    /** Builds an incremental response with only the partitions that changed. */
    static FetchResponse incremental(
            int sessionId, FetchLimits limits, FetchPartitionSet partitionSet, FetchPlan plan) {
        FetchResponseBuilder builder = new FetchResponseBuilder(limits);
        for (PartitionFetchResult result : plan.results()) {
            boolean news =
                    result.isUrgent() || result.bytes() > 0 || !result.target().wasSent(result);
            if (news) {
                builder.add(result);
            }
            builder.recordSent(partitionSet, result);
        }
        return builder.response(sessionId);
    }

    private void recordSent(FetchPartitionSet partitionSet, PartitionFetchResult result) {
        CachedPartition target = result.target();
        target.recordSent(result);
        if (limits.forReplica() && result.changesFetchPosition()) {
            // Skip the partition until the follower sends its new fetch offset.
            partitionSet.pause(target);
        } else if (result.isIdle()) {
            partitionSet.markIdle(target);
        } else if (!result.noRoom()) {
            partitionSet.moveToEnd(target);
        }
    }

    private void add(PartitionFetchResult result) {
        CachedPartition target = result.target();
        FetchableTopicResponse topic = current;
        if (topic == null
                || !topic.topicId().equals(target.topicId())
                || !topic.topic().equals(target.topicName())) {
            topic = new FetchableTopicResponse().setTopic(target.topicName()).setTopicId(target.topicId());
            topics.add(topic);
            current = topic;
        }
        topic.partitions().add(data(result));
        count(result);
    }

    private void count(PartitionFetchResult result) {
        int bytes = result.bytes();
        Partition partition = result.target().partition();
        if (bytes == 0 || partition == null) {
            return;
        }
        if (limits.forReplica()) {
            partition.metrics().recordBytesOut(bytes);
        } else {
            partition.traffic().recordOut(bytes);
        }
    }

    /**
     * An empty list means that no transaction was aborted, and null that this was not checked. Kafka also returns an
     * empty list for an unknown partition.
     */
    private boolean hasAbortedList(ErrorCode error) {
        return switch (error) {
            case NONE -> limits.visibility() == FetchVisibility.COMMITTED_CONSUMER;
            case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, TOPIC_AUTHORIZATION_FAILED -> true;
            default -> false;
        };
    }

    private static List<FetchResponse.AbortedTransaction> abortedList(PartitionFetchResult result) {
        return result.aborted().isEmpty()
                ? List.of()
                : result.aborted().stream()
                        .map(each -> new FetchResponse.AbortedTransaction()
                                .setProducerId(each.producerId())
                                .setFirstOffset(each.firstOffset()))
                        .toList();
    }

    private PartitionData data(PartitionFetchResult result) {
        PartitionData data = new PartitionData()
                .setPartitionIndex(result.target().index())
                .setErrorCode(result.error().code())
                .setHighWatermark(result.highWatermark())
                .setLastStableOffset(result.lastStableOffset())
                .setLogStartOffset(result.logStartOffset())
                .setAbortedTransactions(hasAbortedList(result.error()) ? abortedList(result) : null)
                .setPreferredReadReplica(result.preferredReadReplica())
                .setRecords(result.records());
        if (result.diverging() != null) {
            data.setDivergingEpoch(new EpochEndOffset()
                    .setEpoch(result.diverging().epoch())
                    .setEndOffset(result.diverging().endOffset()));
        }
        Partition partition = result.target().partition();
        LogSnapshot log = limits.forReplica() && partition != null && result.slice() != null
                ? partition.view().snapshot()
                : null;
        if (log != null) {
            ArrivalsField.write(data, log.arrivals(), result.target().fetchOffset());
        }
        return data;
    }

    private FetchResponse response(int sessionId) {
        return new FetchResponse()
                .setErrorCode(ErrorCode.NONE.code())
                .setSessionId(sessionId)
                .setResponses(topics);
    }
}
