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
 * What a consumer commits for its group, and reads of that. Confined.
 *
 * @param timeout for an answer to the application, retries included
 * @param commitsResets see {@link ConsumerConfig#commitsResets}
 */
record GroupOffsets(
        OffsetCommitter commits,
        CommittedOffsetFetcher committed,
        RetryPolicy retries,
        Duration timeout,
        boolean commitsResets) {

    private static final System.Logger LOG = System.getLogger(GroupOffsets.class.getName());

    /**
     * Keeps where a partition begins for lack of a committed offset, if that is wanted. Never fails: a group that takes no commits is no
     * reason to read nothing.
     */
    CompletionStage<Void> commitResetOffset(TopicPartition partition, LogPosition where) {
        if (!commitsResets) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> kept = new CompletableFuture<>();
        ClientLoop.whenDone(commit(Map.of(partition, OffsetAndMetadata.of(where.offset()))), (nothing, failure) -> {
            if (failure != null) {
                LOG.log(System.Logger.Level.WARNING, "The start of {0} is not committed: {1}", partition, failure);
            }
            kept.complete(null);
        });
        return kept;
    }

    /** See {@link OffsetCommitter#commit}. */
    CompletionStage<Void> commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        return commits.commit(offsets);
    }

    /** As {@link CommittedOffsetFetcher#fetch}, until there is an answer. */
    CompletionStage<Map<TopicPartition, OffsetAndMetadata>> committed(Set<TopicPartition> partitions) {
        return retries.retryWithin(timeout, "reading committed offsets", () -> committed.fetch(partitions));
    }
}
