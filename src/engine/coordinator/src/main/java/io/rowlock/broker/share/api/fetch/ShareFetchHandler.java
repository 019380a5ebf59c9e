package io.rowlock.broker.share.api.fetch;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.LeaderHints;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.share.api.fetch.ShareRequests.Rejection;
import io.rowlock.broker.share.api.fetch.ShareSession.Member;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ShareFetchRequest;
import io.rowlock.protocol.message.ShareFetchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * ShareFetch, versions 1 and 2. Responds when the fetch has ended and the request's acknowledgements are durable.
 *
 * @param maxBytes {@code fetch.max.bytes}: the limit for one response, even if the client allows more
 */
record ShareFetchHandler(ShareRequests requests, ShareSessions sessions, int maxBytes)
        implements ApiHandler<ShareFetchRequest, ShareFetchResponse> {

    private static final int REJECTION_WAIT_MS_MAX = 5_000;

    @Override
    public void handle(RequestContext context, ShareFetchRequest request, Consumer<ShareFetchResponse> reply) {
        Rejection rejection = requests.check(context, request.groupId(), request.memberId());
        Set<PartitionId> named = new LinkedHashSet<>();
        Map<PartitionId, List<AcknowledgementBatch>> batches = new LinkedHashMap<>();
        if (rejection == null) {
            parse(request, named, batches);
            rejection = validate(request, !batches.isEmpty());
        }
        if (rejection != null) {
            reply.accept(ShareFetchResponses.failed(rejection));
            return;
        }
        Member member =
                new Member(Objects.requireNonNull(request.groupId()), Objects.requireNonNull(request.memberId()));
        DelayedShareFetch fetch = new DelayedShareFetch(context, requests, member, request, maxBytes);
        ShareSessions.Update update = updateSession(context, member, request, named, fetch);
        if (update.error() != ErrorCode.NONE) {
            rejectSession(context, request, update.error(), reply);
            return;
        }
        // The fetch joins first, so that the write of the acknowledgements also confirms its delivery.
        var fetched = fetch.start(request.maxRecords() > 0 ? update.partitions() : Map.of());
        var acknowledged = requests.acknowledge(context, member, batches, request.isRenewAck());
        if (request.shareSessionEpoch() == ShareSessions.FINAL_EPOCH) {
            sessions.close(member);
        }
        fetched.thenAcceptBoth(
                acknowledged,
                (records, results) -> reply.accept(ShareFetchResponses.of(
                                named,
                                records,
                                results,
                                new LeaderHints.Leaders(requests.image().get(), context.listener()))
                        .setAcquisitionLockTimeoutMs(requests.lockDurationMs(member))));
    }

    private static void parse(
            ShareFetchRequest request, Set<PartitionId> named, Map<PartitionId, List<AcknowledgementBatch>> batches) {
        for (var topic : request.topics()) {
            for (var partition : topic.partitions()) {
                PartitionId id = new PartitionId(topic.topicId(), partition.partitionIndex());
                named.add(id);
                for (var batch : partition.acknowledgementBatches()) {
                    batches.computeIfAbsent(id, any -> new ArrayList<>())
                            .add(new AcknowledgementBatch(
                                    batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()));
                }
            }
        }
    }

    private static @Nullable Rejection validate(ShareFetchRequest request, boolean hasAcknowledgements) {
        if (request.isRenewAck()
                && (request.maxBytes() | request.minBytes() | request.maxRecords() | request.maxWaitMs()) != 0) {
            return new Rejection(
                    ErrorCode.INVALID_REQUEST,
                    "With IsRenewAck, MaxBytes, MinBytes, MaxRecords and MaxWaitMs must be 0.");
        }
        if (request.shareAcquireMode() < 0 || request.shareAcquireMode() > DelayedShareFetch.RECORD_LIMIT) {
            return new Rejection(
                    ErrorCode.INVALID_REQUEST,
                    "ShareAcquireMode must be 0 or 1, but is " + request.shareAcquireMode() + ".");
        }
        if (hasAcknowledgements && request.shareSessionEpoch() == ShareSessions.INITIAL_EPOCH) {
            return new Rejection(
                    ErrorCode.INVALID_REQUEST, "The request that opens a session must not acknowledge records.");
        }
        return null;
    }

    private ShareSessions.Update updateSession(
            RequestContext context,
            Member member,
            ShareFetchRequest request,
            Set<PartitionId> named,
            DelayedShareFetch fetch) {
        int epoch = request.shareSessionEpoch();
        ErrorCode error =
                epoch == ShareSessions.INITIAL_EPOCH ? sessions.open(context, member) : sessions.advance(member, epoch);
        if (error != ErrorCode.NONE || epoch == ShareSessions.FINAL_EPOCH) {
            return new ShareSessions.Update(error, Map.of());
        }
        List<PartitionId> forgotten = new ArrayList<>();
        for (var topic : request.forgottenTopicsData()) {
            topic.partitions().forEach(index -> forgotten.add(new PartitionId(topic.topicId(), index)));
        }
        return sessions.update(member, named, forgotten, fetch::abort);
    }

    /** A full node responds only after the client's wait, because clients retry at once. */
    private static void rejectSession(
            RequestContext context, ShareFetchRequest request, ErrorCode error, Consumer<ShareFetchResponse> reply) {
        ShareFetchResponse response = ShareFetchResponses.failed(new Rejection(error));
        if (error == ErrorCode.SHARE_SESSION_LIMIT_REACHED) {
            long waitMs = Math.min(request.maxWaitMs(), REJECTION_WAIT_MS_MAX);
            context.scheduler().schedule(Duration.ofMillis(waitMs), () -> reply.accept(response));
        } else {
            reply.accept(response);
        }
    }
}
