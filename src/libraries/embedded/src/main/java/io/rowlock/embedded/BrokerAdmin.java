package io.rowlock.embedded;

import io.rowlock.net.peer.PeerConnection;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.CreateTopicsRequest;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.rowlock.protocol.message.CreateTopicsResponse;
import io.rowlock.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.rowlock.protocol.message.MetadataRequest;
import io.rowlock.protocol.message.MetadataResponse;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseTopic;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sends admin requests to the embedded broker over Kafka's protocol, so that the usual validation applies. All methods
 * block.
 */
final class BrokerAdmin {

    /** Selects the broker's default replication factor. */
    private static final short DEFAULT_REPLICATION = -1;

    private final BrokerRuntime engine;

    BrokerAdmin(BrokerRuntime engine) {
        this.engine = engine;
    }

    /** Sends requests on one connection. */
    interface Requests {

        /** @param response the response type of {@code api} */
        <R extends ApiMessage> R send(ApiKey api, ApiMessage request, Class<R> response);
    }

    /** A sequence of requests on one connection. */
    interface Operation {
        void run(Requests requests);
    }

    void withConnection(Operation conversation) {
        PeerConnection connection = engine.connect();
        try {
            conversation.run(new Requests() {
                @Override
                public <R extends ApiMessage> R send(ApiKey api, ApiMessage request, Class<R> response) {
                    return response.cast(Blocking.await(
                            "The response to " + api.apiName(),
                            connection.send(api, api.highestStableVersion(), request, Blocking.TIMEOUT)));
                }
            });
        } finally {
            connection.close();
        }
    }

    void create(List<TopicToCreate> topics) {
        withConnection(requests -> create(requests, topics));
    }

    void forgetDeletedTopics() {
        engine.forgetDeletedTopics();
    }

    void createMissing(List<TopicToCreate> topics) {
        if (topics.isEmpty()) {
            return;
        }
        withConnection(requests -> {
            Set<String> there = topics(requests).stream()
                    .map(topic -> String.valueOf(topic.name()))
                    .collect(Collectors.toSet());
            create(
                    requests,
                    topics.stream()
                            .filter(topic -> !there.contains(topic.name()))
                            .toList());
        });
    }

    /** Lists all topics. */
    static List<MetadataResponseTopic> topics(Requests requests) {
        return requests.send(ApiKey.METADATA, new MetadataRequest().setTopics(null), MetadataResponse.class)
                .topics();
    }

    static void create(Requests requests, List<TopicToCreate> topics) {
        tryToCreate(requests, topics).forEach(BrokerAdmin::check);
    }

    /** Creates the topics that do not exist, and returns the names of the others. */
    static Set<String> createIfAbsent(Requests requests, List<TopicToCreate> topics) {
        Set<String> taken = new HashSet<>();
        for (CreatableTopicResult result : tryToCreate(requests, topics)) {
            if (result.errorCode() == ErrorCode.TOPIC_ALREADY_EXISTS.code()) {
                taken.add(result.name());
            } else {
                check(result);
            }
        }
        return taken;
    }

    private static List<CreatableTopicResult> tryToCreate(Requests requests, List<TopicToCreate> topics) {
        if (topics.isEmpty()) {
            return List.of();
        }
        CreateTopicsRequest request = new CreateTopicsRequest()
                .setTimeoutMs(timeoutMs())
                .setTopics(topics.stream().map(BrokerAdmin::creatable).toList());
        return requests.send(ApiKey.CREATE_TOPICS, request, CreateTopicsResponse.class)
                .topics();
    }

    private static void check(CreatableTopicResult result) {
        check("Topic " + result.name() + " was not created", result.errorCode(), result.errorMessage());
    }

    private static CreatableTopic creatable(TopicToCreate topic) {
        return new CreatableTopic()
                .setName(topic.name())
                .setNumPartitions(topic.partitions())
                .setReplicationFactor(DEFAULT_REPLICATION)
                .setConfigs(topic.configs().entrySet().stream()
                        .map(each -> new CreatableTopicConfig()
                                .setName(each.getKey())
                                .setValue(each.getValue()))
                        .toList());
    }

    static int timeoutMs() {
        return (int) Blocking.TIMEOUT.toMillis();
    }

    static void check(String otherwise, short errorCode, @Nullable String message) {
        if (errorCode != ErrorCode.NONE.code()) {
            throw new EmbeddedBrokerException(
                    otherwise + ": " + ErrorCode.forCode(errorCode) + (message == null ? "" : ", " + message), null);
        }
    }
}
