package io.rowlock.broker.transaction.api;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.transaction.repair.TransactionRepair;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.message.WriteTxnMarkersRequest;
import io.rowlock.protocol.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.rowlock.protocol.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.rowlock.protocol.message.WriteTxnMarkersResponse;
import io.rowlock.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerPartitionResult;
import io.rowlock.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerResult;
import io.rowlock.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerTopicResult;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Handles WriteTxnMarkers, versions 1 and 2, with its authorization, for tools that abort hanging transactions. Only
 * coordinators commit, so a commit marker fails with INVALID_REQUEST. The coordinator epoch of the request is ignored.
 */
record WriteTxnMarkersHandler(TransactionRepair repair, Supplier<MetadataImage> image)
        implements ApiHandler<WriteTxnMarkersRequest, WriteTxnMarkersResponse> {

    @Override
    public void handle(
            RequestContext context, WriteTxnMarkersRequest request, Consumer<WriteTxnMarkersResponse> reply) {
        Access access = context.access();
        boolean authorized =
                access.permitsCluster(AclOperation.ALTER) || access.authorizeCluster(AclOperation.CLUSTER_ACTION);
        List<CompletableFuture<?>> aborts = new ArrayList<>();
        List<WritableTxnMarkerResult> results = new ArrayList<>();
        for (WritableTxnMarker marker : request.markers()) {
            List<WritableTxnMarkerTopicResult> topics = new ArrayList<>();
            for (WritableTxnMarkerTopic topic : marker.topics()) {
                List<WritableTxnMarkerPartitionResult> partitions = new ArrayList<>();
                for (int index : new LinkedHashSet<>(topic.partitionIndexes())) {
                    WritableTxnMarkerPartitionResult result =
                            new WritableTxnMarkerPartitionResult().setPartitionIndex(index);
                    partitions.add(result);
                    aborts.add(abort(authorized, marker, topic.name(), index)
                            .thenAccept(error -> result.setErrorCode(error.code()))
                            .toCompletableFuture());
                }
                topics.add(
                        new WritableTxnMarkerTopicResult().setName(topic.name()).setPartitions(partitions));
            }
            results.add(new WritableTxnMarkerResult()
                    .setProducerId(marker.producerId())
                    .setTopics(topics));
        }
        CompletionStage<Void> all = CompletableFuture.allOf(aborts.toArray(CompletableFuture<?>[]::new));
        all.whenComplete((done, failure) -> {
            if (failure == null) {
                reply.accept(new WriteTxnMarkersResponse().setMarkers(results));
            } else {
                context.closeConnection("aborting a transaction failed: " + failure);
            }
        });
    }

    private CompletionStage<ErrorCode> abort(
            boolean authorized, WritableTxnMarker marker, String topicName, int index) {
        TopicInfo topic = image.get().topic(topicName);
        ErrorCode error;
        if (!authorized) {
            error = ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
        } else if (marker.transactionResult()) {
            error = ErrorCode.INVALID_REQUEST;
        } else if (topic == null || topic.partition(index) == null) {
            error = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        } else {
            return repair.abortHanging(new PartitionId(topic.id(), index), marker.producerId(), marker.producerEpoch());
        }
        return CompletableFuture.completedFuture(error);
    }
}
