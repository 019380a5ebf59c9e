package io.rowlock.broker.records.offsets;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.MetadataAccess;
import io.rowlock.broker.cluster.backup.DeletedRecords;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.config.topic.DeletionProtection;
import io.rowlock.broker.partition.DeleteRecordsOutcome;
import io.rowlock.broker.partition.LogStartOffsetManager;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionLookup;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeleteRecordsRequest;
import io.rowlock.protocol.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.rowlock.protocol.message.DeleteRecordsResponse;
import io.rowlock.protocol.message.DeleteRecordsResponse.DeleteRecordsPartitionResult;
import io.rowlock.protocol.message.DeleteRecordsResponse.DeleteRecordsTopicResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * DeleteRecords, versions 0 to 2: advances log start offsets (KIP-107). A partition succeeds when its new start offset
 * is durable on every replica that could become leader. Otherwise it times out, and stock clients retry.
 */
public final class DeleteRecordsHandler implements ApiHandler<DeleteRecordsRequest, DeleteRecordsResponse> {

    private static final long HIGH_WATERMARK = -1;

    /** In Kafka the request's timeout limits only the wait for followers, so a timeout of 0 must leave time for the leader's disk. */
    private static final int DISK_WAIT_MIN_MS = 5_000;

    private final ReplicaManager partitions;
    private final LogStartOffsetManager starts;

    private final MetadataAccess metadata;

    public DeleteRecordsHandler(ReplicaManager partitions, LogStartOffsetManager starts, MetadataAccess metadata) {
        this.metadata = metadata;
        this.partitions = partitions;
        this.starts = starts;
    }

    @Override
    public void handle(RequestContext context, DeleteRecordsRequest request, Consumer<DeleteRecordsResponse> reply) {
        CompletableFuture<Void> followerTimeout = new CompletableFuture<>();
        Map<String, Map<Integer, CompletableFuture<DeleteRecordsOutcome>>> pending = new LinkedHashMap<>();
        BucketDeletions inBucket = new BucketDeletions(new HashMap<>(), new CompletableFuture<>());
        offsets(request).forEach((topic, offsets) -> {
            Map<Integer, CompletableFuture<DeleteRecordsOutcome>> ofTopic = new LinkedHashMap<>();
            offsets.forEach((partition, offset) ->
                    ofTopic.put(partition, delete(topic, partition, offset, followerTimeout, inBucket)));
            pending.put(topic, ofTopic);
        });
        inBucket.store(metadata);
        List<CompletableFuture<DeleteRecordsOutcome>> all = pending.values().stream()
                .flatMap(ofTopic -> ofTopic.values().stream())
                .toList();
        CompletionStage<Void> done = CompletableFuture.allOf(all.toArray(CompletableFuture[]::new));
        if (!all.stream().allMatch(CompletableFuture::isDone)) {
            int timeoutMs = Math.max(0, request.timeoutMs());
            Scheduler.Timer followers =
                    context.scheduler().schedule(Duration.ofMillis(timeoutMs), () -> followerTimeout.complete(null));
            Scheduler.Timer disk = context.scheduler()
                    .schedule(
                            Duration.ofMillis(Math.max(DISK_WAIT_MIN_MS, timeoutMs)),
                            () -> all.forEach(
                                    each -> each.complete(DeleteRecordsOutcome.failed(ErrorCode.REQUEST_TIMED_OUT))));
            done.thenRun(() -> {
                followers.cancel();
                disk.cancel();
            });
        }
        done.thenRun(() -> reply.accept(response(pending)));
    }

    /** The new starts of a request's tiered partitions, which share one metadata change. */
    private record BucketDeletions(
            Map<PartitionId, DeletedRecords> starts, CompletableFuture<CompletionStage<Void>> change) {

        CompletionStage<Void> add(PartitionId id, DeletedRecords start) {
            starts.put(id, start);
            return change.thenCompose(applied -> applied);
        }

        void store(MetadataAccess metadata) {
            if (!starts.isEmpty()) {
                change.complete(metadata.updateEntries(entries -> DeletedRecords.store(entries, starts)));
            }
        }
    }

    /** The offsets by topic and partition. As in Kafka, the last entry for a repeated partition wins. */
    private static Map<String, Map<Integer, Long>> offsets(DeleteRecordsRequest request) {
        Map<String, Map<Integer, Long>> offsets = new LinkedHashMap<>();
        for (DeleteRecordsTopic topic : request.topics()) {
            Map<Integer, Long> ofTopic = offsets.computeIfAbsent(topic.name(), name -> new LinkedHashMap<>());
            topic.partitions().forEach(each -> ofTopic.put(each.partitionIndex(), each.offset()));
        }
        return offsets;
    }

    private CompletableFuture<DeleteRecordsOutcome> delete(
            String topic, int index, long offset, CompletionStage<?> followerTimeout, BucketDeletions inBucket) {
        PartitionLookup located = partitions.find(topic, index);
        Partition partition = located.partition();
        if (partition == null) {
            return CompletableFuture.completedFuture(DeleteRecordsOutcome.failed(located.error()));
        }
        PartitionView view = partition.view();
        ErrorCode rejection = validate(topic, partition, view, offset);
        if (rejection != ErrorCode.NONE) {
            return CompletableFuture.completedFuture(DeleteRecordsOutcome.failed(rejection));
        }
        long start = offset == HIGH_WATERMARK ? view.highWatermark() : offset;
        if (!partition.settings().remote().tiered()) {
            return starts.deleteRecords(partition, view.leaderLog(), start, followerTimeout);
        }
        long logStart = Math.max(start, partition.startOffset(view.leaderLog()));
        return inBucket.add(partition.key().id(), new DeletedRecords(logStart, view.leaderEpoch()))
                .thenCompose(stored -> starts.deleteRecords(partition, view.leaderLog(), start, followerTimeout))
                .thenApply(outcome -> outcome.error() == ErrorCode.NONE
                        ? new DeleteRecordsOutcome(ErrorCode.NONE, logStart)
                        : outcome)
                // Only PostgreSQL can fail here. Its outage is logged elsewhere, and clients retry.
                .exceptionally(failure -> DeleteRecordsOutcome.failed(ErrorCode.REQUEST_TIMED_OUT))
                .toCompletableFuture();
    }

    private ErrorCode validate(String topic, Partition partition, PartitionView view, long offset) {
        if (TopicNames.isInternal(topic)) {
            return ErrorCode.INVALID_TOPIC_EXCEPTION;
        }
        if (view.status() != PartitionView.Status.LEADING) {
            return view.status().error();
        }
        TopicInfo info = metadata.cache().image().topic(partition.key().topicId());
        if (!partition.settings().log().retention().deleteEnabled()
                || (info != null && DeletionProtection.isOn(info.configs()))) {
            return ErrorCode.POLICY_VIOLATION;
        }
        boolean known = offset == HIGH_WATERMARK || (offset >= 0 && offset <= view.highWatermark());
        return known ? ErrorCode.NONE : ErrorCode.OFFSET_OUT_OF_RANGE;
    }

    private static DeleteRecordsResponse response(
            Map<String, Map<Integer, CompletableFuture<DeleteRecordsOutcome>>> pending) {
        List<DeleteRecordsTopicResult> topics = new ArrayList<>(pending.size());
        pending.forEach((name, ofTopic) -> {
            List<DeleteRecordsPartitionResult> results = new ArrayList<>(ofTopic.size());
            ofTopic.forEach((index, future) -> {
                DeleteRecordsOutcome result = future.join();
                results.add(new DeleteRecordsPartitionResult()
                        .setPartitionIndex(index)
                        .setErrorCode(result.error().code())
                        .setLowWatermark(result.lowWatermark()));
            });
            topics.add(new DeleteRecordsTopicResult().setName(name).setPartitions(results));
        });
        return new DeleteRecordsResponse().setTopics(topics);
    }

    public static void audit(
            DeleteRecordsRequest request, DeleteRecordsResponse response, ChangeAudit.Attempts attempts) {
        for (var topic : response.topics()) {
            for (var partition : topic.partitions()) {
                attempts.add(
                        partition.errorCode(),
                        () -> "delete records of " + topic.name() + "-" + partition.partitionIndex()
                                + (partition.lowWatermark() < 0 ? "" : " before offset " + partition.lowWatermark()));
            }
        }
    }
}
