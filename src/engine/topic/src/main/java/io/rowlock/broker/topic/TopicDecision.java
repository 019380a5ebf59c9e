package io.rowlock.broker.topic;

import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.protocol.ErrorCode;
import org.jspecify.annotations.Nullable;

/** The decision for one topic of a CreateTopics request. */
sealed interface TopicDecision {

    /** The topic to create. */
    record Create(NewTopic topic) implements TopicDecision {

        int partitions() {
            return topic.replicas().size();
        }

        int replicationFactor() {
            return topic.replicas().get(0).size();
        }
    }

    /** A rejection. The message is for the client, and is null if the error code is enough. */
    record Reject(ErrorCode error, @Nullable String message) implements TopicDecision, PartitionsDecision {

        static final Reject QUOTA_EXCEEDED = new Reject(
                ErrorCode.THROTTLING_QUOTA_EXCEEDED, "The partition mutation quota is used up. Try again later.");
    }
}
