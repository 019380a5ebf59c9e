package io.rowlock.admin;

import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeConfigsRequest;
import io.rowlock.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.rowlock.protocol.message.DescribeConfigsResponse;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.rowlock.protocol.message.ListPartitionReassignmentsRequest;
import io.rowlock.protocol.message.ListPartitionReassignmentsResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the settings and replication factors of many topics with few requests. */
public final class TopicDefinitions {

    /** The source of a setting that the topic itself has. */
    public static final byte SET_ON_THE_TOPIC = 1;

    private static final byte TOPIC = 2;
    private static final int TOPICS_PER_REQUEST = 500;

    private TopicDefinitions() {}

    /**
     * Passes all settings of each topic to the reader, by name. Fails if a topic does not exist.
     *
     * @param withSynonyms whether each setting lists the values that it overrides
     */
    public static void readSettings(
            AdminSession session,
            List<String> topics,
            boolean withSynonyms,
            BiConsumer<String, Map<String, DescribeConfigsResourceResult>> reader) {
        readSettings(session, topics, withSynonyms, null, reader);
    }

    /** @param keys null for all settings */
    public static void readSettings(
            AdminSession session,
            List<String> topics,
            boolean withSynonyms,
            @Nullable List<String> keys,
            BiConsumer<String, Map<String, DescribeConfigsResourceResult>> reader) {
        for (int from = 0; from < topics.size(); from += TOPICS_PER_REQUEST) {
            DescribeConfigsRequest request = new DescribeConfigsRequest()
                    .setIncludeSynonyms(withSynonyms)
                    .setResources(topics.subList(from, Math.min(topics.size(), from + TOPICS_PER_REQUEST)).stream()
                            .map(topic -> new DescribeConfigsResource()
                                    .setResourceType(TOPIC)
                                    .setResourceName(topic)
                                    .setConfigurationKeys(keys))
                            .toList());
            for (DescribeConfigsResult topic :
                    session.call(request, DescribeConfigsResponse.class, TopicDefinitions::checked)) {
                Map<String, DescribeConfigsResourceResult> settings = new HashMap<>();
                topic.configs().forEach(setting -> settings.put(setting.name(), setting));
                reader.accept(topic.resourceName(), settings);
            }
        }
    }

    private static List<DescribeConfigsResult> checked(DescribeConfigsResponse response) {
        response.results()
                .forEach(topic -> AdminErrors.check(
                        topic.errorCode(),
                        topic.errorMessage(),
                        "describe the settings of the topic " + topic.resourceName()));
        return response.results();
    }

    /**
     * Returns the replication factor that each topic has once its running moves end. A moving partition lists both its old and its new
     * replicas. The topics are read before and after the moves, and the lower count holds, because a move may start or end in between.
     *
     * @param topics as {@link Topics} has returned them
     */
    public static Map<String, Integer> replicationFactors(
            AdminSession session, Map<String, List<Topics.Partition>> topics) {
        Map<String, Integer> factors = new HashMap<>();
        topics.forEach((name, all) -> factors.put(name, Topics.Summary.of(all).replicationFactor()));
        ListPartitionReassignmentsRequest request = new ListPartitionReassignmentsRequest().setTopics(null);
        session.execute(request, ListPartitionReassignmentsResponse.class, response -> {
            // Moves are rare, and a user who may only describe topics cannot list them.
            if (response.errorCode() != ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()) {
                AdminErrors.check(response.errorCode(), response.errorMessage(), "list the reassignments");
            }
            response.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(move -> factors.computeIfPresent(
                                    topic.name(),
                                    (name, factor) -> Math.min(
                                            factor,
                                            move.replicas().size()
                                                    - move.removingReplicas().size()))));
        });
        Topics.existing(session, topics.keySet())
                .forEach((name, all) ->
                        factors.merge(name, Topics.Summary.of(all).replicationFactor(), Math::min));
        return factors;
    }
}
