package io.rowlock.broker.api.fetch;

import io.rowlock.broker.partition.Partition;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.Records;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.FetchResponse.EpochEndOffset;
import io.rowlock.protocol.message.FetchResponse.FetchableTopicResponse;
import io.rowlock.protocol.message.FetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns a plan into the response, and notes what the client was told. */
final class FetchResponseBuilder {

    /** How a response says that it belongs to no session. */
    static final int NO_SESSION = 0;

    private final List<FetchableTopicResponse> topics = new ArrayList<>();
    private @Nullable FetchableTopicResponse current;

    private final FetchLimits limits;

    private FetchResponseBuilder(FetchLimits limits) {
        this.limits = limits;
    }

    /** Every partition of interest, also one for which there was no room or nothing new. */
    static FetchResponse full(int sessionId, FetchLimits limits, FetchPartitionSet interest, FetchPlan plan) {
        FetchResponseBuilder answers = new FetchResponseBuilder(limits);
        Set<CachedPartition> unanswered = new LinkedHashSet<>(interest.all());
        for (PartitionFetchResult answer : plan.results()) {
            unanswered.remove(answer.target());
            answers.add(answer);
            answers.recordSent(interest, answer);
        }
        for (CachedPartition target : unanswered) {
            PartitionFetchResult answer = FetchPlan.withoutRecords(target, limits);
            answers.add(answer);
            target.recordSent(answer.highWatermark(), answer.logStartOffset());
        }
        return answers.response(sessionId);
    }

    /** Only what the client does not know yet. */
    static FetchResponse incremental(int sessionId, FetchLimits limits, FetchPartitionSet interest, FetchPlan plan) {
        FetchResponseBuilder answers = new FetchResponseBuilder(limits);
        for (PartitionFetchResult answer : plan.results()) {
            boolean news = answer.isUrgent()
                    || answer.bytes() > 0
                    || !answer.target().wasSent(answer.highWatermark(), answer.logStartOffset());
            if (news) {
                answers.add(answer);
            }
            answers.recordSent(interest, answer);
        }
        return answers.response(sessionId);
    }

    private void recordSent(FetchPartitionSet interest, PartitionFetchResult answer) {
        CachedPartition target = answer.target();
        target.recordSent(answer.highWatermark(), answer.logStartOffset());
        if (limits.forReplica() && answer.changesFetchPosition()) {
            // Until it says where it is now, nothing else would be of use to it.
            interest.pause(target);
        } else if (answer.isIdle()) {
            interest.markIdle(target);
        } else if (!answer.noRoom()) {
            interest.moveToEnd(target);
        }
    }

    private void add(PartitionFetchResult answer) {
        CachedPartition target = answer.target();
        FetchableTopicResponse topic = current;
        if (topic == null
                || !topic.topicId().equals(target.topicId())
                || !topic.topic().equals(target.topicName())) {
            topic = new FetchableTopicResponse().setTopic(target.topicName()).setTopicId(target.topicId());
            topics.add(topic);
            current = topic;
        }
        topic.partitions().add(data(answer));
        count(answer);
    }

    private void count(PartitionFetchResult answer) {
        int bytes = answer.bytes();
        Partition partition = answer.target().partition();
        if (bytes == 0 || partition == null) {
            return;
        }
        if (limits.forReplica()) {
            partition.metrics().recordBytesOut(bytes);
        } else {
            partition.traffic().recordOut(bytes);
        }
    }

    /** An empty list says that nobody aborted anything, null that nobody looked; Kafka says the former where it knows no partition, too. */
    private boolean hasEmptyAbortedList(ErrorCode error) {
        return switch (error) {
            case NONE -> limits.visibility() == FetchVisibility.COMMITTED_CONSUMER;
            case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID -> true;
            default -> false;
        };
    }

    private PartitionData data(PartitionFetchResult answer) {
        Records records =
                answer.slice() == null ? BufferRecords.EMPTY : answer.slice().records();
        PartitionData data = new PartitionData()
                .setPartitionIndex(answer.target().index())
                .setErrorCode(answer.error().code())
                .setHighWatermark(answer.highWatermark())
                .setLastStableOffset(answer.lastStableOffset())
                .setLogStartOffset(answer.logStartOffset())
                .setAbortedTransactions(hasEmptyAbortedList(answer.error()) ? List.of() : null)
                .setPreferredReadReplica(answer.preferredReadReplica())
                .setRecords(records);
        if (answer.diverging() != null) {
            data.setDivergingEpoch(new EpochEndOffset()
                    .setEpoch(answer.diverging().epoch())
                    .setEndOffset(answer.diverging().endOffset()));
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
