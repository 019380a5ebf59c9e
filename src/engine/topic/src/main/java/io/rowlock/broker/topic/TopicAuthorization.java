package io.rowlock.broker.topic;

import static io.rowlock.broker.api.AuthorizationRules.both;
import static io.rowlock.broker.api.AuthorizationRules.checkTopic;
import static io.rowlock.broker.api.AuthorizationRules.isSet;
import static io.rowlock.broker.api.AuthorizationRules.perItem;
import static io.rowlock.broker.api.AuthorizationRules.redacting;
import static io.rowlock.broker.api.AuthorizationRules.topicName;
import static io.rowlock.protocol.acl.AclOperation.ALTER;
import static io.rowlock.protocol.acl.AclOperation.CREATE;
import static io.rowlock.protocol.acl.AclOperation.DELETE;
import static io.rowlock.protocol.acl.AclOperation.DESCRIBE;
import static io.rowlock.protocol.acl.AclOperation.DESCRIBE_CONFIGS;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.CreatePartitionsRequest;
import io.rowlock.protocol.message.CreatePartitionsResponse;
import io.rowlock.protocol.message.CreatePartitionsResponse.CreatePartitionsTopicResult;
import io.rowlock.protocol.message.CreateTopicsRequest;
import io.rowlock.protocol.message.CreateTopicsResponse;
import io.rowlock.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.rowlock.protocol.message.DeleteTopicsRequest;
import io.rowlock.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.rowlock.protocol.message.DeleteTopicsResponse;
import io.rowlock.protocol.message.DeleteTopicsResponse.DeletableTopicResult;
import java.util.List;
import java.util.function.Supplier;

/** Authorizes the APIs that create, extend and delete topics. */
public final class TopicAuthorization {

    private TopicAuthorization() {}

    public static AuthorizationRule<CreateTopicsRequest, CreateTopicsResponse> createTopics() {
        AuthorizationRule<CreateTopicsRequest, CreateTopicsResponse> topics = perItem(
                CreateTopicsRequest::topics,
                CreateTopicsRequest::setTopics,
                CreateTopicsResponse::topics,
                CreateTopicsResponse::setTopics,
                (access, topic) ->
                        access.permitsCluster(CREATE) ? ErrorCode.NONE : checkTopic(access, CREATE, topic.name()),
                (topic, error) -> new CreatableTopicResult()
                        .setName(topic.name())
                        .setErrorCode(error.code())
                        .setErrorMessage("Authorization failed."));
        return both(topics, redacting((access, response) -> response.topics().forEach(topic -> redact(access, topic))));
    }

    private static void redact(Access access, CreatableTopicResult topic) {
        if (topic.errorCode() == ErrorCode.NONE.code()
                && !access.permits(DESCRIBE_CONFIGS, ResourceType.TOPIC, topic.name())) {
            topic.setTopicConfigErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                    .setNumPartitions(-1)
                    .setReplicationFactor((short) -1)
                    .setConfigs(List.of());
        } else if (topic.errorCode() == ErrorCode.INVALID_TOPIC_EXCEPTION.code()
                && TopicNames.problem(topic.name()) == null) {
            // The original message names the other topic.
            topic.setErrorMessage(
                    "The name '" + topic.name() + "' is reserved, or collides with another topic's name.");
        }
    }

    public static AuthorizationRule<CreatePartitionsRequest, CreatePartitionsResponse> createPartitions() {
        return perItem(
                CreatePartitionsRequest::topics,
                CreatePartitionsRequest::setTopics,
                CreatePartitionsResponse::results,
                CreatePartitionsResponse::setResults,
                (access, topic) -> checkTopic(access, ALTER, topic.name()),
                (topic, error) ->
                        new CreatePartitionsTopicResult().setName(topic.name()).setErrorCode(error.code()));
    }

    public static AuthorizationRule<DeleteTopicsRequest, DeleteTopicsResponse> deleteTopics(
            Supplier<MetadataImage> image) {
        AuthorizationRule<DeleteTopicsRequest, DeleteTopicsResponse> beforeVersion6 = perItem(
                DeleteTopicsRequest::topicNames,
                DeleteTopicsRequest::setTopicNames,
                DeleteTopicsResponse::responses,
                DeleteTopicsResponse::setResponses,
                (access, name) -> checkDeletion(access, image.get(), name),
                (name, error) -> failedDeletion(error).setName(name));
        AuthorizationRule<DeleteTopicsRequest, DeleteTopicsResponse> sinceVersion6 = perItem(
                DeleteTopicsRequest::topics,
                DeleteTopicsRequest::setTopics,
                DeleteTopicsResponse::responses,
                DeleteTopicsResponse::setResponses,
                (access, topic) -> checkDeletion(access, image.get(), topic),
                (topic, error) -> failedDeletion(error).setName(topic.name()).setTopicId(topic.topicId()));
        return both(beforeVersion6, sinceVersion6);
    }

    private static DeletableTopicResult failedDeletion(ErrorCode error) {
        return new DeletableTopicResult().setErrorCode(error.code()).setErrorMessage(error.defaultMessage());
    }

    private static ErrorCode checkDeletion(Access access, MetadataImage image, DeleteTopicState topic) {
        String name = topic.name();
        if ((name != null) == isSet(topic.topicId())) {
            return ErrorCode.INVALID_REQUEST;
        }
        String resolved = name != null ? name : topicName(image, topic.topicId());
        return resolved == null ? ErrorCode.UNKNOWN_TOPIC_ID : checkDeletion(access, image, resolved);
    }

    /** Only a client that may describe a topic learns whether it exists. */
    private static ErrorCode checkDeletion(Access access, MetadataImage image, String name) {
        if (access.permitsCluster(DELETE)) {
            return ErrorCode.NONE;
        }
        if (!access.authorize(DESCRIBE, ResourceType.TOPIC, name)) {
            return ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        }
        return image.topic(name) == null && !access.permits(DELETE, ResourceType.TOPIC, name)
                ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                : checkTopic(access, DELETE, name);
    }
}
