package io.rowlock.spring.listener;

import java.util.Collection;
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

    /** Returns those of the topics in which the consumer's group has an offset. */
    static Set<String> topicsWithOffsets(Consumer<?, ?> consumer, Collection<String> topics) {
        Set<TopicPartition> partitions = partitionsOf(consumer, topics);
        Set<String> found = new HashSet<>();
        if (!partitions.isEmpty()) {
            consumer.committed(partitions).forEach((id, offset) -> {
                if (offset != null) {
                    found.add(id.topic());
                }
            });
        }
        return found;
    }
}
