package io.rowlock.spring.listener;

import io.rowlock.positions.Positions;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.TopicPartition;

/** Where a group starts in a partition without an offset. */
enum FirstStart {
    EARLIEST,
    LATEST,
    /** The default. A group with an offset in the topic may have left out the history of a quiet partition, and must not replay it. */
    EARLIEST_IN_NEW_TOPICS,
    /** Another value of {@code auto.offset.reset}, which Kafka's consumer applies. */
    OTHER;

    private static final Pattern TEMPORARY_GROUP =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    static FirstStart of(Map<String, Object> settings) {
        Object reset = settings.get(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG);
        if (reset == null) {
            // Without a lasting group, each start would replay the topic.
            Object group = settings.get(ConsumerConfig.GROUP_ID_CONFIG);
            return group == null || TEMPORARY_GROUP.matcher(group.toString()).find() ? LATEST : EARLIEST_IN_NEW_TOPICS;
        }
        return switch (reset.toString().strip()) {
            case "earliest" -> EARLIEST;
            case "latest" -> LATEST;
            default -> OTHER;
        };
    }

    static Set<TopicPartition> partitionsOf(Consumer<?, ?> consumer, Collection<String> topics) {
        return topics.stream()
                .flatMap(topic -> consumer.partitionsFor(topic).stream())
                .map(each -> new TopicPartition(each.topic(), each.partition()))
                .collect(Collectors.toSet());
    }

    /** Returns the metadata of the offsets that the consumer's group has in the topics, by topic. */
    static Map<String, Set<String>> commitMetadata(Consumer<?, ?> consumer, Collection<String> topics) {
        Set<TopicPartition> partitions = partitionsOf(consumer, topics);
        Map<String, Set<String>> found = new HashMap<>();
        if (!partitions.isEmpty()) {
            consumer.committed(partitions).forEach((id, offset) -> {
                if (offset != null) {
                    found.computeIfAbsent(id.topic(), any -> new HashSet<>()).add(offset.metadata());
                }
            });
        }
        return found;
    }

    /** An exactly-once listener stores a start in every partition. Where it has committed, a partition without an offset is new. */
    static Set<String> withSkippedHistory(Map<String, Set<String>> commitMetadata) {
        return commitMetadata.entrySet().stream()
                .filter(topic -> !topic.getValue().contains(Positions.TAG))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
