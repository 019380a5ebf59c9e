package io.rowlock.broker.share.api.fetch;

import io.rowlock.broker.api.LeaderHints;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.share.records.AcknowledgeResult;
import io.rowlock.broker.share.records.AcquiredRange;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ShareFetchResponse;
import io.rowlock.protocol.message.ShareFetchResponse.AcquiredRecords;
import io.rowlock.protocol.message.ShareFetchResponse.LeaderIdAndEpoch;
import io.rowlock.protocol.message.ShareFetchResponse.NodeEndpoint;
import io.rowlock.protocol.message.ShareFetchResponse.PartitionData;
import io.rowlock.protocol.message.ShareFetchResponse.ShareFetchableTopicResponse;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Builds ShareFetch responses. */
final class ShareFetchResponses {
    private ShareFetchResponses() {}

    static ShareFetchResponse failed(ShareRequests.Rejection rejection) {
        return new ShareFetchResponse().setErrorCode(rejection.error().code()).setErrorMessage(rejection.message());
    }

    /** @param named the partitions of the request. Other partitions of the session appear only with records or an error */
    static ShareFetchResponse of(
            Set<PartitionId> named,
            Map<PartitionId, DelayedShareFetch.Result> fetched,
            Map<PartitionId, AcknowledgeResult> acknowledged,
            LeaderHints.Leaders leaders) {
        Set<PartitionId> all = new LinkedHashSet<>(fetched.keySet());
        all.addAll(named);
        Map<UUID, ShareFetchableTopicResponse> topics = new LinkedHashMap<>();
        for (PartitionId id : all) {
            DelayedShareFetch.Result result = fetched.getOrDefault(id, DelayedShareFetch.Result.NOTHING);
            AcknowledgeResult acknowledgement = acknowledged.getOrDefault(id, AcknowledgeResult.OK);
            boolean failed = result.error() != ErrorCode.NONE;
            PartitionInfo leader = leaders.hintFor(id, failed ? result.error() : acknowledgement.error());
            topics.computeIfAbsent(id.topicId(), topicId -> new ShareFetchableTopicResponse().setTopicId(topicId))
                    .partitions()
                    .add(new PartitionData()
                            .setPartitionIndex(id.index())
                            .setErrorCode(result.error().code())
                            .setErrorMessage(failed ? result.error().defaultMessage() : null)
                            .setAcknowledgeErrorCode(acknowledgement.error().code())
                            .setAcknowledgeErrorMessage(acknowledgement.message())
                            .setCurrentLeader(new LeaderIdAndEpoch()
                                    .setLeaderId(leader == null ? -1 : leader.leader())
                                    .setLeaderEpoch(leader == null ? -1 : leader.leaderEpoch()))
                            .setRecords(result.acquired().isEmpty() ? BufferRecords.EMPTY : result.records())
                            .setAcquiredRecords(result.acquired().stream()
                                    .map(ShareFetchResponses::describe)
                                    .toList()));
        }
        return new ShareFetchResponse()
                .setResponses(List.copyOf(topics.values()))
                .setNodeEndpoints(leaders.endpoints((node, address) -> new NodeEndpoint()
                        .setNodeId(node)
                        .setHost(address.host())
                        .setPort(address.port())
                        .setRack(address.rack())));
    }

    private static AcquiredRecords describe(AcquiredRange range) {
        return new AcquiredRecords()
                .setFirstOffset(range.firstOffset())
                .setLastOffset(range.lastOffset())
                .setDeliveryCount((short) Math.min(Short.MAX_VALUE, range.deliveryCount()));
    }
}
