package io.rowlock.client.internal.metadata;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toUnmodifiableSet;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.NewTopic;
import io.rowlock.client.TopicDescription;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.RetriableClientException;
import io.rowlock.client.internal.network.BrokerConnection;
import io.rowlock.client.internal.network.ClientApi;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.CreateTopicsRequest;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.rowlock.protocol.message.CreateTopicsResponse;
import io.rowlock.protocol.message.MetadataRequest;
import io.rowlock.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.rowlock.protocol.message.MetadataResponse;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseTopic;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lists, describes and creates topics, without retries. Confined to the client's event loop. */
public final class TopicCatalog {

    private final ClientConfig config;
    private final ClientMetadata cluster;

    public TopicCatalog(ClientConfig config, ClientMetadata cluster) {
        this.config = config;
        this.cluster = cluster;
    }

    /** Lists all topics except Kafka's internal ones. */
    public CompletionStage<Set<String>> names() {
        MetadataRequest request = new MetadataRequest().setTopics(null).setAllowAutoTopicCreation(false);
        return sendToAnyBroker(
                ClientApi.METADATA,
                request,
                MetadataResponse.class,
                response -> response.topics().stream()
                        .filter(topic -> !topic.isInternal())
                        .map(MetadataResponseTopic::name)
                        .map(String::valueOf)
                        .collect(toUnmodifiableSet()));
    }

    /** Describes topics. Those that do not exist are left out. */
    public CompletionStage<Map<String, TopicDescription>> describe(List<String> names) {
        MetadataRequest request = new MetadataRequest()
                .setTopics(names.stream()
                        .map(name -> new MetadataRequestTopic().setName(name))
                        .toList())
                .setAllowAutoTopicCreation(false);
        return sendToAnyBroker(
                ClientApi.METADATA,
                request,
                MetadataResponse.class,
                response -> response.topics().stream()
                        .filter(topic -> topic.errorCode() != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code())
                        .map(TopicCatalog::description)
                        .collect(toMap(TopicDescription::name, topic -> topic)));
    }

    private static TopicDescription description(MetadataResponseTopic topic) {
        String name = String.valueOf(topic.name());
        check(topic.errorCode(), name, null);
        int replicas = topic.partitions().stream()
                .mapToInt(partition -> partition.replicaNodes().size())
                .min()
                .orElse(0);
        return new TopicDescription(name, topic.partitions().size(), replicas);
    }

    /** Creates topics. Those that already exist are left unchanged. */
    public CompletionStage<Void> create(List<NewTopic> topics) {
        CreateTopicsRequest request = new CreateTopicsRequest()
                .setTimeoutMs((int) config.requestTimeout().toMillis())
                .setTopics(topics.stream().map(TopicCatalog::creatable).toList());
        return sendToAnyBroker(ClientApi.CREATE_TOPICS, request, CreateTopicsResponse.class, response -> {
                    response.topics().stream()
                            .filter(topic -> topic.errorCode() != ErrorCode.TOPIC_ALREADY_EXISTS.code())
                            .forEach(topic -> check(topic.errorCode(), topic.name(), topic.errorMessage()));
                    return response;
                })
                .thenAccept(response -> {});
    }

    /** After a failure, the next attempt goes to another broker. */
    private <R extends ApiMessage, T> CompletionStage<T> sendToAnyBroker(
            ClientApi api, ApiMessage request, Class<R> type, Function<R, T> reading) {
        BrokerConnection broker = cluster.anyNode();
        return broker.send(api, request, type, config.requestTimeout())
                .thenApply(reading)
                .whenComplete((read, failure) -> {
                    if (failure != null) {
                        cluster.avoid(broker);
                    }
                });
    }

    private static CreatableTopic creatable(NewTopic topic) {
        return new CreatableTopic()
                .setName(topic.name())
                .setNumPartitions(topic.partitions())
                .setReplicationFactor((short) topic.replicationFactor())
                .setConfigs(topic.configs().entrySet().stream()
                        .map(config -> new CreatableTopicConfig()
                                .setName(config.getKey())
                                .setValue(config.getValue()))
                        .toList());
    }

    private static void check(short code, String topic, @Nullable String message) {
        ErrorCode error = ErrorCode.forCode(code);
        if (error != ErrorCode.NONE) {
            String what = "topic " + topic + ": " + error + ", " + (message == null ? error.defaultMessage() : message);
            throw error.isRetriable()
                    ? new RetriableClientException(what, null)
                    : ApiAccess.get().refused(error, what);
        }
    }
}
