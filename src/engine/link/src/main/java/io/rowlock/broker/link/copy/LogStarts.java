package io.rowlock.broker.link.copy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.cluster.backup.DeletedRecords;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.config.TopicSettings;
import io.rowlock.broker.config.topic.DeletionProtection;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.broker.partition.DeleteRecordsOutcome;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.ReadResult;
import io.rowlock.log.retention.ExpiryCheck;
import io.rowlock.log.retention.RetentionConfig;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Deletes the records of a copy that its source has deleted. A topic that was tiered before a failback has some of them in the bucket. */
record LogStarts(LinkEnvironment node, Partition partition) {
    private static final Duration DELETE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETENTION_PAUSE = Duration.ofSeconds(2);

    boolean isProtected() {
        return DeletionProtection.isOn(configs());
    }

    private Map<String, String> configs() {
        TopicInfo topic = node.image().topic(partition.key().topicId());
        return topic == null ? Map.of() : topic.configs();
    }

    /**
     * Like {@link #advanceTo}, but only as far as the copy's own retention goes. A source does not say why its log start has moved, so
     * the copy measures its own age and size. Ends with a pause, because the starts may differ for a long time.
     */
    CompletionStage<Void> expireBefore(PartitionView view, long offset) {
        return Stages.supply(node.readers(), () -> Math.min(offset, firstRetained(view)))
                .thenCompose(start -> start > view.leaderLog().startOffset()
                        ? advanceTo(view, start)
                        : CompletableFuture.<Void>completedFuture(null))
                .thenCompose(done -> node.pause(RETENTION_PAUSE));
    }

    private long firstRetained(PartitionView view) throws IOException {
        LogSnapshot log = view.leaderLog();
        if (partition.startOffset(log) == log.startOffset()
                && log.readVerified(log.startOffset(), view.highWatermark(), 1, false)
                        instanceof ReadResult.FetchSlice slice) {
            // The batch that skips deleted offsets has no records to protect.
            ByteBuf first = Unpooled.wrappedBuffer(slice.records().readAndRelease());
            if (first.isReadable() && new RecordBatch(first).isControl()) {
                return new RecordBatch(first).nextOffset();
            }
        }
        TopicSettings topic = TopicSettings.resolve(configs(), node.settings().get());
        return log.firstRetainedOffset(
                new RetentionConfig(topic.cleanupDelete(), topic.retentionMs(), topic.retentionBytes(), 0),
                view.highWatermark(),
                node.clock().wallMillis(),
                new ExpiryCheck(Long.MAX_VALUE));
    }

    /** Waits for the whole ISR. */
    CompletionStage<DeleteRecordsOutcome> deleteBefore(PartitionView view, long offset) {
        return deleteInBucket(view, offset)
                .thenCompose(stored -> node.logStarts()
                        .deleteRecords(partition, view.leaderLog(), offset, node.pause(DELETE_TIMEOUT)));
    }

    /** Waits only for the leader. */
    CompletionStage<Void> advanceTo(PartitionView view, long offset) {
        return deleteInBucket(view, offset)
                .thenCompose(stored -> offset > view.leaderLog().startOffset()
                        ? node.logStarts().dropSegmentsBefore(partition, view.leaderLog(), offset)
                        : CompletableFuture.completedFuture(null));
    }

    private CompletionStage<Void> deleteInBucket(PartitionView view, long offset) {
        return partition.settings().remote().tiered()
                ? node.metadata()
                        .updateEntries(entries -> new DeletedRecords(offset, view.leaderEpoch())
                                .storeIn(entries, partition.key().id()))
                : CompletableFuture.completedFuture(null);
    }

    /** Whether the partition has no record below {@code end}. */
    boolean isEmpty(long end) {
        LogSnapshot log = partition.view().snapshot();
        return log != null && partition.startOffset(log) >= end;
    }
}
