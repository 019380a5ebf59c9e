package io.rowlock.broker.outbox.source;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.consumer.ConsumerProgress;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Finds the consumers that keep their state in one database. A result may never complete, so callers limit their wait. Thread-safe. */
public interface DatabaseConsumers {

    /** See {@link OutboxSource#consumersOf}. */
    CompletionStage<TopicConsumers> consumersOf(Set<String> topics);

    /** See {@link OutboxSource#progress}. */
    CompletionStage<List<ConsumerProgress>> progress(List<TopicInfo> topics);

    /** See {@link OutboxSource#storeLogStarts}. */
    CompletionStage<Void> storeLogStarts(List<LogStart> starts);

    /** Whether the database cannot be used now, which another part of the node reports. */
    boolean isFailing();

    /** A database that is attached, but that the node does not connect to. Like one that is down, it keeps its consumers. */
    record Suspended(String reason) implements DatabaseConsumers {

        @Override
        public CompletionStage<TopicConsumers> consumersOf(Set<String> topics) {
            return CompletableFuture.failedFuture(new IOException(reason));
        }

        @Override
        public CompletionStage<List<ConsumerProgress>> progress(List<TopicInfo> topics) {
            return CompletableFuture.failedFuture(new IOException(reason));
        }

        @Override
        public CompletionStage<Void> storeLogStarts(List<LogStart> starts) {
            return CompletableFuture.failedFuture(new IOException(reason));
        }

        @Override
        public boolean isFailing() {
            return true;
        }
    }
}
