package io.rowlock.admin;

import io.rowlock.client.NewTopic;
import io.rowlock.client.wire.AdminRequest;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeleteTopicsResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Creates, grows and deletes topics. */
public final class TopicChanges {

    /** Kafka has no error code for a deletion that has begun and waits. */
    private static final String NOT_DELETED_YET = "The topic is not deleted yet";

    private TopicChanges() {}

    /** @param partitions -1 for the cluster's default, like {@code replicas} */
    public static void create(
            AdminSession session, String topic, int partitions, short replicas, Map<String, String> configs) {
        NewTopic wanted = new NewTopic(topic, partitions, replicas, configs);
        session.call(
                AdminRequest.createTopics(List.of(wanted), session.requestTimeoutMs()), "create the topic " + topic);
    }

    public static void addPartitions(AdminSession session, String topic, int count, boolean validateOnly) {
        session.call(
                AdminRequest.addPartitions(topic, count, validateOnly, session.requestTimeoutMs()),
                "add partitions to " + topic);
    }

    /**
     * Deletes a topic. If its last records cannot be uploaded to the bucket, the cluster deletes it later.
     *
     * @return what the deletion waits for, or nothing if the topic is gone
     */
    public static Optional<String> delete(AdminSession session, String topic) {
        AdminRequest<Void> request = AdminRequest.deleteTopics(List.of(topic), session.requestTimeoutMs());
        AtomicInteger attempts = new AtomicInteger();
        return session.retrying(() -> {
            boolean isRepeated = attempts.incrementAndGet() > 1;
            DeleteTopicsResponse.DeletableTopicResult result = session.sendToAny(
                            request.message(), DeleteTopicsResponse.class)
                    .responses()
                    .get(0);
            ErrorCode error = ErrorCode.forCode(result.errorCode());
            String message = String.valueOf(result.errorMessage());
            if (error == ErrorCode.POLICY_VIOLATION && message.startsWith(NOT_DELETED_YET)) {
                return Optional.of(message);
            }
            // An attempt without a response can still have deleted the topic.
            if (!isRepeated || error != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
                AdminErrors.check(result.errorCode(), result.errorMessage(), "delete the topic " + topic);
            }
            return Optional.empty();
        });
    }
}
