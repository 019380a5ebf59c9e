package io.rowlock.cli.apply;

import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.Configs;
import io.rowlock.cli.declaration.Declarations.Tombstone;
import io.rowlock.cli.declaration.Declarations.Topic;
import io.rowlock.client.NewTopic;
import io.rowlock.client.wire.AdminRequest;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.CreatePartitionsRequest;
import io.rowlock.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.rowlock.protocol.message.CreatePartitionsResponse;
import io.rowlock.protocol.message.CreateTopicsRequest;
import io.rowlock.protocol.message.CreateTopicsResponse;
import io.rowlock.protocol.message.DeleteTopicsRequest;
import io.rowlock.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.rowlock.protocol.message.DeleteTopicsResponse;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.rowlock.protocol.message.IncrementalAlterConfigsResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends the changes of many topics in batches, with Kafka's own requests. An error names the line that declares the topic or setting. */
record TopicRequests(AdminSession session, boolean validateOnly) {

    private static final byte TOPIC = 2;
    private static final int TOPICS_PER_REQUEST = 100;
    private static final int PARTITIONS_PER_REQUEST = 2_000;

    private record Result(
            String topic, short error, @Nullable String message) {}

    /** @param shared the topics that another service's run may have created since the plan */
    void create(List<Topic> topics, Set<String> shared) {
        send(topics, "create", batch -> {
            CreateTopicsRequest request = (CreateTopicsRequest) AdminRequest.createTopics(
                            batch.stream().map(TopicRequests::newTopic).toList(), session.requestTimeoutMs())
                    .message();
            return session
                    .sendToAny(request.setValidateOnly(validateOnly), CreateTopicsResponse.class)
                    .topics()
                    .stream()
                    .map(each ->
                            shared.contains(each.name()) && each.errorCode() == ErrorCode.TOPIC_ALREADY_EXISTS.code()
                                    ? new Result(each.name(), ErrorCode.NONE.code(), null)
                                    : new Result(each.name(), each.errorCode(), each.errorMessage()));
        });
    }

    private static NewTopic newTopic(Topic topic) {
        return new NewTopic(topic.name(), topic.partitions(), topic.replicas(), settings(topic));
    }

    static Map<String, String> settings(Topic topic) {
        Map<String, String> settings = new HashMap<>();
        topic.config().forEach((name, setting) -> settings.put(name, setting.value()));
        return settings;
    }

    void alter(Map<Topic, List<SettingChange>> changes) {
        send(List.copyOf(changes.keySet()), "change the settings of", batch -> {
            IncrementalAlterConfigsRequest request = new IncrementalAlterConfigsRequest()
                    .setValidateOnly(validateOnly)
                    .setResources(batch.stream()
                            .map(topic -> resource(topic, Objects.requireNonNull(changes.get(topic))))
                            .toList());
            return session.sendToAny(request, IncrementalAlterConfigsResponse.class).responses().stream()
                    .map(each -> new Result(each.resourceName(), each.errorCode(), each.errorMessage()));
        });
    }

    static AlterConfigsResource resource(Topic topic, List<SettingChange> changes) {
        return new AlterConfigsResource()
                .setResourceType(TOPIC)
                .setResourceName(topic.name())
                .setConfigs(changes.stream()
                        .map(change -> (change.declared() == null ? Configs.Operation.DELETE : Configs.Operation.SET)
                                .of(change.name(), change.declared()))
                        .toList());
    }

    void addPartitions(List<Topic> topics) {
        send(topics, "add partitions to", batch -> {
            CreatePartitionsRequest request = new CreatePartitionsRequest()
                    .setTimeoutMs(session.requestTimeoutMs())
                    .setValidateOnly(validateOnly)
                    .setTopics(batch.stream()
                            .map(topic -> new CreatePartitionsTopic()
                                    .setName(topic.name())
                                    .setCount(topic.partitions())
                                    .setAssignments(null))
                            .toList());
            return session.sendToAny(request, CreatePartitionsResponse.class).results().stream()
                    .map(each -> new Result(each.name(), each.errorCode(), each.errorMessage()));
        });
    }

    /** Deletes by id, so a topic that was re-created since the plan stays. */
    void delete(Tombstone tombstone) {
        DeleteTopicsRequest request = new DeleteTopicsRequest()
                .setTimeoutMs(session.requestTimeoutMs())
                .setTopics(List.of(new DeleteTopicState().setName(null).setTopicId(tombstone.id())));
        session.execute(
                request,
                DeleteTopicsResponse.class,
                response -> response.responses().stream()
                        .filter(each -> each.errorCode() != ErrorCode.UNKNOWN_TOPIC_ID.code())
                        .forEach(each -> AdminErrors.check(
                                each.errorCode(),
                                each.errorMessage(),
                                "delete the topic " + tombstone.name() + " of " + tombstone.location())));
    }

    /** A retry sends only the topics that have not succeeded. */
    private void send(List<Topic> topics, String verb, Function<Collection<Topic>, Stream<Result>> exchange) {
        for (Map<String, Topic> pending : batches(topics)) {
            session.retrying(() -> {
                List<Result> results = exchange.apply(pending.values()).toList();
                results.stream()
                        .filter(result -> result.error() == 0)
                        .forEach(result -> pending.remove(result.topic()));
                for (Result result : results) {
                    Topic topic = pending.get(result.topic());
                    if (topic != null) {
                        AdminErrors.check(
                                result.error(),
                                result.message(),
                                verb + " the topic " + topic.name() + " of " + location(topic, result.message()));
                    }
                }
                return results;
            });
        }
    }

    private static List<Map<String, Topic>> batches(List<Topic> topics) {
        List<Map<String, Topic>> batches = new ArrayList<>();
        Map<String, Topic> batch = new LinkedHashMap<>();
        long partitions = 0;
        for (Topic topic : topics) {
            int size = Math.max(1, topic.partitions());
            if (batches.isEmpty() || batch.size() == TOPICS_PER_REQUEST || partitions + size > PARTITIONS_PER_REQUEST) {
                batch = new LinkedHashMap<>();
                batches.add(batch);
                partitions = 0;
            }
            batch.put(topic.name(), topic);
            partitions += size;
        }
        return batches;
    }

    /** The line of the first setting that the message names, or else that of the topic. */
    private static String location(Topic topic, @Nullable String message) {
        return Stream.of(String.valueOf(message).split("[^\\w.-]+", -1))
                .map(word -> topic.config().get(word.replaceFirst("\\.$", "")))
                .filter(Objects::nonNull)
                .map(setting -> Objects.requireNonNull(setting).location())
                .findFirst()
                .orElse(topic.location());
    }
}
