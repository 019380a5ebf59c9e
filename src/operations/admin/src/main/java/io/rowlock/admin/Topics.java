package io.rowlock.admin;

import io.rowlock.client.TopicPartition;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.MetadataRequest;
import io.rowlock.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.rowlock.protocol.message.MetadataResponse;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseTopic;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Metadata requests. */
public final class Topics {

    public static final Comparator<TopicPartition> ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private Topics() {}

    /** A partition's placement. {@code leader} is null while it has none. */
    public record Partition(
            TopicPartition id,
            UUID topicId,
            @Nullable Integer leader,
            List<Integer> replicas,
            List<Integer> isr,
            List<Integer> offline) {

        public boolean isUnderReplicated() {
            return isr.size() < replicas.size();
        }

        public CommandException noLeader() {
            return AdminErrors.failure(ErrorCode.LEADER_NOT_AVAILABLE, "The partition " + id + " has no leader.");
        }
    }

    /** The counts of some partitions. */
    public record Summary(int partitions, int replicationFactor, long leaderless, long underReplicated) {

        public static Summary of(List<Partition> all) {
            return new Summary(
                    all.size(),
                    all.stream().mapToInt(each -> each.replicas().size()).min().orElse(0),
                    all.stream().filter(each -> each.leader() == null).count(),
                    all.stream().filter(Partition::isUnderReplicated).count());
        }
    }

    /** Returns the partitions of every topic that the user may describe, in order. */
    public static Map<String, List<Partition>> all(AdminSession session) {
        return describe(session, null, false, error -> false);
    }

    /** Like {@link #all}, for some topics. Fails if one does not exist. */
    public static Map<String, List<Partition>> named(AdminSession session, Collection<String> names) {
        return describe(session, names, false, error -> false);
    }

    /** Returns a topic's partitions. Fails if it does not exist. */
    public static List<Partition> of(AdminSession session, String name) {
        return flatten(named(session, List.of(name)));
    }

    /** Like {@link #named}, but omits topics that do not exist. */
    public static Map<String, List<Partition>> existing(AdminSession session, Collection<String> names) {
        return describe(session, names, false, Topics::isUnknown);
    }

    /** Returns the placement of those partitions that exist, and that the user may describe. */
    public static List<Partition> current(AdminSession session, Set<TopicPartition> partitions) {
        Set<String> names = partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        return visible(session, names).stream()
                .filter(each -> partitions.contains(each.id()))
                .toList();
    }

    /** Returns the partitions of those topics that exist, and that the user may describe. */
    static List<Partition> visible(AdminSession session, Set<String> names) {
        return flatten(describe(session, names, false, error -> isUnknown(error) || !error.isRetriable()));
    }

    /** Returns a topic's partitions. For an unknown topic it returns none, and the cluster creates it if its settings allow that. */
    public static List<Partition> createIfAllowed(AdminSession session, String name) {
        return flatten(describe(session, List.of(name), true, Topics::isUnknown));
    }

    private static boolean isUnknown(ErrorCode error) {
        return error == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }

    /**
     * Returns some partitions of a topic. Fails if one does not exist.
     *
     * @param indexes null for all
     */
    public static List<Partition> select(String topic, List<Partition> all, @Nullable List<Integer> indexes) {
        for (int index : Objects.requireNonNullElse(indexes, List.<Integer>of())) {
            if (index < 0 || index >= all.size()) {
                throw AdminErrors.failure(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                        "The topic " + topic + " has no partition " + index + ": its partitions are 0 to "
                                + (all.size() - 1) + ".");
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
            AdminSession session, @Nullable Collection<String> names, boolean create, Predicate<ErrorCode> omitted) {
        MetadataRequest request = new MetadataRequest()
                .setAllowAutoTopicCreation(create)
                .setTopics(
                        names == null
                                ? null
                                : names.stream()
                                        .map(name -> new MetadataRequestTopic().setName(name))
                                        .toList());
        return session.call(request, MetadataResponse.class, response -> {
            AdminErrors.check(response.errorCode(), null, "describe the topics");
            Map<String, List<Partition>> topics = new TreeMap<>();
            for (MetadataResponseTopic topic : response.topics()) {
                String name = String.valueOf(topic.name());
                ErrorCode error = ErrorCode.forCode(topic.errorCode());
                if (error != ErrorCode.NONE && omitted.test(error)) {
                    continue;
                }
                if (isUnknown(error)) {
                    throw AdminErrors.failure(error, "The topic " + name + " does not exist.");
                }
                AdminErrors.check(topic.errorCode(), null, "describe the topic " + name);
                topics.put(name, partitions(name, topic));
            }
            return topics;
        });
    }

    private static List<Partition> partitions(String name, MetadataResponseTopic topic) {
        return topic.partitions().stream()
                .sorted(Comparator.comparingInt(MetadataResponsePartition::partitionIndex))
                .map(partition -> new Partition(
                        new TopicPartition(name, partition.partitionIndex()),
                        topic.topicId(),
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

    /** Groups the partitions that have a leader. */
    public static Map<Integer, List<TopicPartition>> byLeader(Collection<Partition> partitions) {
        Map<Integer, List<TopicPartition>> led = new TreeMap<>();
        for (Partition partition : partitions) {
            if (partition.leader() != null) {
                led.computeIfAbsent(partition.leader(), any -> new ArrayList<>())
                        .add(partition.id());
            }
        }
        return led;
    }

    /** Formats a topic id as Kafka's tools do. */
    public static String idText(UUID id) {
        ByteBuffer bytes =
                ByteBuffer.allocate(16).putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
    }
}
