package io.rowlock.broker.group.api.streams;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.group.streams.StreamsHeartbeat.TopicCreation;
import io.rowlock.broker.topic.CreateTopicsHandler;
import io.rowlock.broker.topic.TopicAudit;
import io.rowlock.broker.topic.TopicAuthorization;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.CreateTopicsRequest;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.rowlock.protocol.message.CreateTopicsResponse;
import io.rowlock.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.rowlock.protocol.message.StreamsGroupHeartbeatRequest.TopicInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Creates internal topics as if the member had sent CreateTopics: with its ACLs and quota, and with an audit line. */
final class InternalTopicCreator {

    private static final int TIMEOUT_MS = 30_000;
    private static final short DEFAULT_REPLICATION_FACTOR = -1;
    /** An error message can quote a topic setting, and a status must fit into a response. */
    private static final int MESSAGE_LENGTH_MAX = 500;

    private final ApiHandler<CreateTopicsRequest, CreateTopicsResponse> handler;

    InternalTopicCreator(ApiHandler<CreateTopicsRequest, CreateTopicsResponse> createTopics) {
        ChangeAudit<CreateTopicsRequest, CreateTopicsResponse> audit = TopicAudit::createTopics;
        this.handler = audit.around(ApiKey.STREAMS_GROUP_HEARTBEAT, createTopics);
    }

    /** Runs on the event loop. Topics beyond the limit of one request are left to the next attempt. */
    void create(RequestContext context, TopicCreation creation) {
        List<CreatableTopic> topics = new ArrayList<>();
        long partitions = 0;
        for (TopicInfo topic : creation.topics()) {
            partitions += topic.partitions();
            if (topics.isEmpty() || partitions <= CreateTopicsHandler.PARTITIONS_PER_REQUEST_MAX) {
                topics.add(creatable(topic));
            }
        }
        TopicAuthorization.createTopics()
                .apply(
                        context,
                        new CreateTopicsRequest().setTopics(topics).setTimeoutMs(TIMEOUT_MS),
                        response -> creation.onDone().accept(errors(response)),
                        handler);
    }

    private static CreatableTopic creatable(TopicInfo topic) {
        return new CreatableTopic()
                .setName(topic.name())
                .setNumPartitions(topic.partitions())
                .setReplicationFactor(
                        topic.replicationFactor() == 0 ? DEFAULT_REPLICATION_FACTOR : topic.replicationFactor())
                .setConfigs(topic.topicConfigs().stream()
                        .map(config ->
                                new CreatableTopicConfig().setName(config.key()).setValue(config.value()))
                        .toList());
    }

    private static List<String> errors(CreateTopicsResponse response) {
        return response.topics().stream()
                .filter(topic -> topic.errorCode() != ErrorCode.NONE.code()
                        && topic.errorCode() != ErrorCode.TOPIC_ALREADY_EXISTS.code())
                .map(InternalTopicCreator::describe)
                .toList();
    }

    private static String describe(CreatableTopicResult topic) {
        String message = Objects.requireNonNullElse(
                topic.errorMessage(), ErrorCode.forCode(topic.errorCode()).defaultMessage());
        return topic.name() + " (" + message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX)) + ")";
    }
}
