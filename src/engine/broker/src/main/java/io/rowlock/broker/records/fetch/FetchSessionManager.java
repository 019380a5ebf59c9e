package io.rowlock.broker.records.fetch;

import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.partition.FetchVisibility;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.fetch.ReplayPacer;
import io.rowlock.ports.RandomSource;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchRequest.FetchPartition;
import io.rowlock.protocol.message.FetchRequest.FetchTopic;
import io.rowlock.protocol.message.FetchRequest.ForgottenTopic;
import io.rowlock.protocol.message.FetchResponse;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the fetches of consumers or followers, with or without a session (KIP-227). Runs on the connection's event loop.
 */
final class FetchSessionManager {

    private static final int TOPIC_ID_VERSION = 13;
    private static final int EPOCH_OF_NEW_SESSION = 0;
    static final int EPOCH_WITHOUT_SESSION = -1;
    /** A session with more partitions is closed. Unknown partitions count too, because they also use memory. */
    private static final int SESSION_PARTITIONS_MAX = 200_000;

    private final ReplicaManager partitions;
    private final Executor readers;
    private final @Nullable ReplayPacer replays;
    private final RandomSource random;
    private final FetchSessionQuota slots;
    private final int maxBytes;
    private final FetcherKind fetcherKind;

    /**
     * @param readers runs blocking disk reads
     * @param replays null for followers, whose delay would put records at risk
     * @param maxBytes the limit for one response, even if the request allows more
     * @param fetcherKind the kind of client
     */
    FetchSessionManager(
            ReplicaManager partitions,
            Executor readers,
            @Nullable ReplayPacer replays,
            RandomSource random,
            FetchSessionQuota slots,
            int maxBytes,
            FetcherKind fetcherKind) {
        this.partitions = partitions;
        this.readers = readers;
        this.replays = replays;
        this.random = random;
        this.slots = slots;
        this.maxBytes = maxBytes;
        this.fetcherKind = fetcherKind;
    }

    ConnectionFetches of(RequestContext context) {
        return context.attachment(ConnectionFetches.class, () -> {
            ConnectionFetches fresh =
                    new ConnectionFetches(slots, random, fetcherKind, replays == null ? null : replays.newReader());
            context.onClose(fresh::close);
            return fresh;
        });
    }

    /**
     * @param throttled see {@link FetchLimits}
     * @param replicaSelector set for a consumer that may read from followers, otherwise null
     * @param reply receives the response on the event loop, unless the connection closes first
     */
    void handle(
            RequestContext context,
            FetchRequest request,
            FetchVisibility reader,
            Predicate<Partition> throttled,
            @Nullable ReadReplicaSelector replicaSelector,
            ConnectionFetches fetches,
            Consumer<FetchResponse> reply) {
        boolean byTopicId = context.apiVersion() >= TOPIC_ID_VERSION;
        int most = Math.min(request.maxBytes(), maxBytes);
        FetchLimits limits = new FetchLimits(
                Math.max(0, Math.min(request.minBytes(), most)),
                most,
                reader,
                throttled,
                replicaSelector,
                context.apiVersion() <= BoundaryFilter.LAST_VERSION);
        switch (request.sessionEpoch()) {
            case EPOCH_OF_NEW_SESSION -> startSession(context, request, limits, fetches, byTopicId, reply);
            case EPOCH_WITHOUT_SESSION -> {
                fetches.endSession(request.sessionId());
                fetchOnce(context, request, limits, fetches, reply);
            }
            default -> continueSession(context, request, limits, fetches, byTopicId, reply);
        }
    }

    private void startSession(
            RequestContext context,
            FetchRequest request,
            FetchLimits limits,
            ConnectionFetches fetches,
            boolean byTopicId,
            Consumer<FetchResponse> reply) {
        fetches.endSession(request.sessionId());
        long named = partitionCount(request);
        FetchSession session =
                named <= SESSION_PARTITIONS_MAX && slots.hasRoomFor(named) ? fetches.startSession(byTopicId) : null;
        if (session == null) {
            fetchOnce(context, request, limits, fetches, reply);
            return;
        }
        FetchPartitionSet partitionSet = session.partitions();
        updatePartitions(context, partitionSet, request);
        fetch(
                context,
                request,
                limits,
                fetches,
                partitionSet,
                plan -> reply.accept(FetchResponseBuilder.full(session.id(), limits, partitionSet, plan)));
    }

    private void continueSession(
            RequestContext context,
            FetchRequest request,
            FetchLimits limits,
            ConnectionFetches fetches,
            boolean byTopicId,
            Consumer<FetchResponse> reply) {
        FetchSession session = fetches.session(request.sessionId());
        if (session == null) {
            reply.accept(failed(ErrorCode.FETCH_SESSION_ID_NOT_FOUND));
        } else if (session.nextEpoch() != request.sessionEpoch()) {
            reply.accept(failed(ErrorCode.INVALID_FETCH_SESSION_EPOCH));
        } else if (session.byTopicId() != byTopicId) {
            reply.accept(failed(ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR));
        } else {
            session.advanceEpoch();
            FetchPartitionSet partitionSet = session.partitions();
            updatePartitions(context, partitionSet, request);
            if (partitionSet.size() > SESSION_PARTITIONS_MAX || !slots.hasRoomFor(0)) {
                fetches.endSession(session.id());
                reply.accept(failed(ErrorCode.FETCH_SESSION_ID_NOT_FOUND));
                return;
            }
            if (partitionSet.size() == 0) {
                // Like Kafka, close an empty session and report that in the response.
                fetches.endSession(session.id());
                reply.accept(new FetchResponse());
                return;
            }
            fetch(
                    context,
                    request,
                    limits,
                    fetches,
                    partitionSet,
                    plan -> reply.accept(FetchResponseBuilder.incremental(session.id(), limits, partitionSet, plan)));
        }
    }

    private void fetchOnce(
            RequestContext context,
            FetchRequest request,
            FetchLimits limits,
            ConnectionFetches fetches,
            Consumer<FetchResponse> reply) {
        FetchPartitionSet partitionSet = new FetchPartitionSet(slots, fetcherKind);
        updatePartitions(context, partitionSet, request);
        fetch(context, request, limits, fetches, partitionSet, plan -> {
            FetchResponse response =
                    FetchResponseBuilder.full(FetchResponseBuilder.NO_SESSION, limits, partitionSet, plan);
            partitionSet.clear();
            reply.accept(response);
        });
    }

    private static long partitionCount(FetchRequest request) {
        return request.topics().stream()
                .mapToLong(topic -> topic.partitions().size())
                .sum();
    }

    /** As in Kafka, a partition that is both requested and forgotten is removed. */
    private static void updatePartitions(RequestContext context, FetchPartitionSet partitionSet, FetchRequest request) {
        for (FetchTopic topic : request.topics()) {
            for (FetchPartition partition : topic.partitions()) {
                CachedPartition target = partitionSet.add(topic.topicId(), topic.topic(), partition.partition());
                target.update(partition);
                if (context.apiVersion() < TOPIC_ID_VERSION) {
                    target.identifyByName();
                }
            }
        }
        for (ForgottenTopic topic : request.forgottenTopicsData()) {
            topic.partitions().forEach(index -> partitionSet.remove(topic.topicId(), topic.topic(), index));
        }
    }

    private void fetch(
            RequestContext context,
            FetchRequest request,
            FetchLimits limits,
            ConnectionFetches fetches,
            FetchPartitionSet partitionSet,
            Consumer<FetchPlan> completion) {
        // Over the partition quota, respond immediately instead of holding the partitions in memory.
        boolean waits = partitionSet.size() > 0 && slots.hasRoomFor(0);
        Duration maxWait = waits ? Duration.ofMillis(request.maxWaitMs()) : Duration.ZERO;
        new DelayedFetch(context, fetches, partitionSet, limits, partitions, readers, completion).start(maxWait);
    }

    static FetchResponse failed(ErrorCode error) {
        return new FetchResponse().setErrorCode(error.code());
    }
}
