package io.rowlock.node.cli.session;

import io.rowlock.client.TopicPartition;
import io.rowlock.node.cli.terminal.CommandException;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.MetadataRequest;
import io.rowlock.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.rowlock.protocol.message.MetadataResponse;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Metadata requests. */
public final class Topics {

    private Topics() {}

    /** A partition's placement. {@code leader} is null while it has none. */
    public record Partition(
            TopicPartition id,
            @Nullable Integer leader,
            List<Integer> replicas,
            List<Integer> isr,
            List<Integer> offline) {

        public boolean isUnderReplicated() {
            return isr.size() < replicas.size();
        }
    }

    /** Returns the partitions of every topic that the user may describe, in order. */
    public static Map<String, List<Partition>> all(Session session) {
        return describe(session, null, false, false);
    }

    /** Like {@link #all}, for some topics. Fails if one does not exist. */
    public static Map<String, List<Partition>> named(Session session, Collection<String> names) {
        return describe(session, names, false, false);
    }

    /** Like {@link #named}, but omits topics that do not exist. */
    public static Map<String, List<Partition>> existing(Session session, Collection<String> names) {
        return describe(session, names, false, true);
    }

    /** Returns a topic's partitions. For an unknown topic it returns none, and the cluster creates it if its settings allow that. */
    public static List<Partition> createIfAllowed(Session session, String name) {
        return flatten(describe(session, List.of(name), true, true));
    }

    /**
     * Returns some partitions of a topic. Fails if one does not exist.
     *
     * @param indexes null for all
     */
    public static List<Partition> select(String topic, List<Partition> all, @Nullable List<Integer> indexes) {
        for (int index : Objects.requireNonNullElse(indexes, List.<Integer>of())) {
            if (index < 0 || index >= all.size()) {
                throw CommandException.failed("The topic " + topic + " has no partition " + index
                        + ": its partitions are 0 to " + (all.size() - 1) + ".");
            }
        }
        return all.stream()
                .filter(each -> indexes == null || indexes.contains(each.id().partition()))
                .toList();
    }

    public static List<Partition> flatten(Map<String, List<Partition>> topics) {
        return topics.values().stream().flatMap(List::stream).toList();
    }

    private static Map<String, List<Partition>> describe(
            Session session, @Nullable Collection<String> names, boolean create, boolean omitUnknown) {
        MetadataRequest request = new MetadataRequest()
                .setAllowAutoTopicCreation(create)
                .setTopics(
                        names == null
                                ? null
                                : names.stream()
                                        .map(name -> new MetadataRequestTopic().setName(name))
                                        .toList());
        return session.call(request, MetadataResponse.class, response -> {
            Errors.check(response.errorCode(), null, "describe the topics");
            Map<String, List<Partition>> topics = new TreeMap<>();
            for (MetadataResponseTopic topic : response.topics()) {
                String name = String.valueOf(topic.name());
                if (topic.errorCode() != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()) {
                    Errors.check(topic.errorCode(), null, "describe the topic " + name);
                    topics.put(name, partitions(name, topic));
                } else if (!omitUnknown) {
                    throw CommandException.failed("The topic " + name + " does not exist: see rowlock topic list.");
                }
            }
            return topics;
        });
    }

    private static List<Partition> partitions(String name, MetadataResponseTopic topic) {
        return topic.partitions().stream()
                .sorted(Comparator.comparingInt(MetadataResponsePartition::partitionIndex))
                .map(partition -> new Partition(
                        new TopicPartition(name, partition.partitionIndex()),
                        partition.leaderId() < 0 ? null : partition.leaderId(),
                        partition.replicaNodes(),
                        partition.isrNodes(),
                        partition.offlineReplicas()))
                .toList();
    }

    /** Builds the per-topic entries of a request, in the order of the topics' names. */
    public static <T> List<T> byTopic(
            Collection<TopicPartition> partitions, BiFunction<String, List<Integer>, T> entry) {
        Map<String, List<Integer>> indexes = new TreeMap<>();
        partitions.forEach(id ->
                indexes.computeIfAbsent(id.topic(), any -> new ArrayList<>()).add(id.partition()));
        return indexes.entrySet().stream()
                .map(topic -> entry.apply(topic.getKey(), topic.getValue()))
                .toList();
    }
}
