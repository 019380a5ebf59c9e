package io.rowlock.broker.share.api.fetch;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.LeaderHints;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.share.api.fetch.ShareRequests.Rejection;
import io.rowlock.broker.share.api.fetch.ShareSession.Member;
import io.rowlock.broker.share.records.AcknowledgeResult;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ShareAcknowledgeRequest;
import io.rowlock.protocol.message.ShareAcknowledgeResponse;
import io.rowlock.protocol.message.ShareAcknowledgeResponse.LeaderIdAndEpoch;
import io.rowlock.protocol.message.ShareAcknowledgeResponse.NodeEndpoint;
import io.rowlock.protocol.message.ShareAcknowledgeResponse.PartitionData;
import io.rowlock.protocol.message.ShareAcknowledgeResponse.ShareAcknowledgeTopicResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;

/** ShareAcknowledge, versions 1 and 2. Responds when the acknowledgements are durable. */
record ShareAcknowledgeHandler(ShareRequests requests, ShareSessions sessions)
        implements ApiHandler<ShareAcknowledgeRequest, ShareAcknowledgeResponse> {

    @Override
    public void handle(
            RequestContext context, ShareAcknowledgeRequest request, Consumer<ShareAcknowledgeResponse> reply) {
        Rejection rejection = requests.check(context, request.groupId(), request.memberId());
        if (rejection != null) {
            reply.accept(failed(rejection));
            return;
        }
        Member member =
                new Member(Objects.requireNonNull(request.groupId()), Objects.requireNonNull(request.memberId()));
        int epoch = request.shareSessionEpoch();
        ErrorCode error = epoch == ShareSessions.INITIAL_EPOCH
                ? ErrorCode.INVALID_SHARE_SESSION_EPOCH
                : sessions.advance(member, epoch);
        if (error != ErrorCode.NONE) {
            reply.accept(failed(new Rejection(error)));
            return;
        }
        var results = requests.acknowledge(context, member, batches(request), request.isRenewAck());
        if (epoch == ShareSessions.FINAL_EPOCH) {
            sessions.close(member);
        }
        results.thenAccept(byPartition -> reply.accept(
                response(context, byPartition).setAcquisitionLockTimeoutMs(requests.lockDurationMs(member))));
    }

    private static Map<PartitionId, List<AcknowledgementBatch>> batches(ShareAcknowledgeRequest request) {
        Map<PartitionId, List<AcknowledgementBatch>> batches = new LinkedHashMap<>();
        for (var topic : request.topics()) {
            for (var partition : topic.partitions()) {
                List<AcknowledgementBatch> list = batches.computeIfAbsent(
                        new PartitionId(topic.topicId(), partition.partitionIndex()), any -> new ArrayList<>());
                for (var batch : partition.acknowledgementBatches()) {
                    list.add(new AcknowledgementBatch(
                            batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()));
                }
            }
        }
        return batches;
    }

    private ShareAcknowledgeResponse response(RequestContext context, Map<PartitionId, AcknowledgeResult> results) {
        LeaderHints.Leaders leaders = new LeaderHints.Leaders(requests.image().get(), context.listener());
        Map<UUID, ShareAcknowledgeTopicResponse> topics = new LinkedHashMap<>();
        results.forEach((id, result) -> {
            PartitionInfo leader = leaders.hintFor(id, result.error());
            topics.computeIfAbsent(id.topicId(), topicId -> new ShareAcknowledgeTopicResponse().setTopicId(topicId))
                    .partitions()
                    .add(new PartitionData()
                            .setPartitionIndex(id.index())
                            .setErrorCode(result.error().code())
                            .setErrorMessage(result.message())
                            .setCurrentLeader(new LeaderIdAndEpoch()
                                    .setLeaderId(leader == null ? -1 : leader.leader())
                                    .setLeaderEpoch(leader == null ? -1 : leader.leaderEpoch())));
        });
        return new ShareAcknowledgeResponse()
                .setResponses(List.copyOf(topics.values()))
                .setNodeEndpoints(leaders.endpoints((node, address) -> new NodeEndpoint()
                        .setNodeId(node)
                        .setHost(address.host())
                        .setPort(address.port())
                        .setRack(address.rack())));
    }

    private static ShareAcknowledgeResponse failed(Rejection rejection) {
        return new ShareAcknowledgeResponse()
                .setErrorCode(rejection.error().code())
                .setErrorMessage(rejection.message());
    }
}
