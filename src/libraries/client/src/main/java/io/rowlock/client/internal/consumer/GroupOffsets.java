package io.rowlock.client.internal.consumer;

import io.rowlock.client.ConsumerConfig;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.RetryPolicy;
import io.rowlock.client.internal.metadata.LogPosition;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Commits and fetches the offsets of a consumer's group. Confined to the client's event loop.
 *
 * @param timeout the timeout of an operation, including retries
 * @param commitsResets see {@link ConsumerConfig#commitsResets}
 */
record GroupOffsets(
        OffsetCommitter commits,
        CommittedOffsetFetcher committed,
        RetryPolicy retries,
        Duration timeout,
        boolean commitsResets,
        ResetPolicy resets) {

    private static final System.Logger LOG = System.getLogger(GroupOffsets.class.getName());

    /**
     * Commits the offset that a reset chose, if {@code commitsResets} is set. Never fails, because a rejected commit
     * must not stop consumption.
     */
    CompletionStage<Void> commitResetOffset(TopicPartition partition, LogPosition where) {
        if (!commitsResets) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> kept = new CompletableFuture<>();
        ClientLoop.whenDone(commit(Map.of(partition, OffsetAndMetadata.of(where.offset()))), (nothing, failure) -> {
            if (failure != null) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Failed to commit the reset offset of {0}: {1}",
                        partition,
                        failure);
            }
            kept.complete(null);
        });
        return kept;
    }

    /** See {@link OffsetCommitter#commit}. */
    CompletionStage<Void> commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        return commits.commit(resets.withMarks(offsets));
    }

    /** Like {@link CommittedOffsetFetcher#fetch}, with retries. */
    CompletionStage<Map<TopicPartition, OffsetAndMetadata>> committed(Set<TopicPartition> partitions) {
        return retries.retryWithin(timeout, "reading committed offsets", () -> committed.fetch(partitions))
                .thenApply(CommitMarks::remove);
    }
}
