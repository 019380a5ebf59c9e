package io.rowlock.connector.config;

import io.rowlock.client.StartOffset;
import io.rowlock.client.Subscription;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.attribute.ConnectorAttributesOutgoingConfiguration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Builds a channel's subscription from the attributes {@code topic}, {@code topics}, {@code pattern} and
 * {@code assign-seek}.
 */
public final class TopicSelection {

    private TopicSelection() {}

    /**
     * @param except topics that a pattern must not match
     * @throws IllegalArgumentException if the attributes are malformed or conflict
     */
    public static Subscription of(ConnectorAttributesIncomingConfiguration config, Set<String> except) {
        if (config.getTopics().isPresent() && (config.getTopic().isPresent() || config.getPattern())) {
            throw new IllegalArgumentException("topics cannot be combined with topic or pattern");
        }
        List<String> topics = names(config);
        if (config.getAssignSeek().isPresent()) {
            return Subscription.partitions(partitions(config.getAssignSeek().get(), topics));
        }
        return config.getPattern()
                ? Subscription.matching(Pattern.compile(topics.get(0)), except)
                : Subscription.topics(topics);
    }

    /** Returns the configured topic names, or the pattern. */
    public static List<String> names(ConnectorAttributesIncomingConfiguration config) {
        return config.getTopics()
                .map(TopicSelection::list)
                .orElseGet(() -> List.of(config.getTopic().orElseGet(() -> baseChannelName(config.getChannel()))));
    }

    /** Returns the topic of the records that name none. */
    public static String target(ConnectorAttributesOutgoingConfiguration config) {
        return config.getTopic().orElseGet(config::getChannel);
    }

    public static String replyTopic(ConnectorAttributesOutgoingConfiguration config) {
        return config.getReplyTopic().orElseGet(() -> target(config) + "-replies");
    }

    /** Returns the topic in which a topic's scheduled records wait. */
    public static String schedulingTopic(String topic) {
        return topic + ".scheduled";
    }

    static List<String> list(String commaSeparated) {
        return Arrays.stream(commaSeparated.split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** Removes the suffix that the runtime adds to the copies of a channel with {@code concurrency}. */
    public static String baseChannelName(String channel) {
        int copy = channel.indexOf('$');
        return copy < 0 ? channel : channel.substring(0, copy);
    }

    private static Map<TopicPartition, StartOffset> partitions(String assignSeek, List<String> topics) {
        Map<TopicPartition, StartOffset> partitions = new HashMap<>();
        for (String each : list(assignSeek)) {
            String[] parts = each.split(":");
            // A topic name may be a number. With two parts, the first is a topic only if it is not a number.
            boolean isTopicGiven = parts.length == 3 || (parts.length == 2 && !isNumber(parts[0]));
            int partitionAt = isTopicGiven ? 1 : 0;
            if (parts.length > 3 || !Arrays.stream(parts).skip(partitionAt).allMatch(TopicSelection::isNumber)) {
                throw new IllegalArgumentException(
                        "an entry of assign-seek must be topic:partition:offset, not '" + each + "'");
            }
            if (!isTopicGiven && topics.size() > 1) {
                throw new IllegalArgumentException(
                        "the assign-seek entry '" + each + "' must name its topic, because the channel has several");
            }
            partitions.put(
                    new TopicPartition(isTopicGiven ? parts[0] : topics.get(0), Integer.parseInt(parts[partitionAt])),
                    parts.length == partitionAt + 2
                            ? start(Long.parseLong(parts[partitionAt + 1]))
                            : StartOffset.committed());
        }
        return partitions;
    }

    private static boolean isNumber(String text) {
        return text.matches("-?\\d{1,18}");
    }

    private static StartOffset start(long offset) {
        return offset == 0 ? StartOffset.earliest() : offset < 0 ? StartOffset.latest() : StartOffset.at(offset);
    }
}
