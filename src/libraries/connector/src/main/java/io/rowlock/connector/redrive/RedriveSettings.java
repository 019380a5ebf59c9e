package io.rowlock.connector.redrive;

import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.commit.CommitStrategy;
import io.rowlock.connector.config.ChannelGroup;
import io.rowlock.connector.config.GroupAttributes;
import io.rowlock.connector.config.ResolvedConfig;
import io.rowlock.connector.config.TopicSelection;
import io.rowlock.connector.fault.FailureStrategy;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorFactory;

/** Decides which channels read redrive topics, and derives the settings with which they do. */
public final class RedriveSettings {

    private static final String DEAD_LETTERS = "dead-letter-queue";
    private static final String RETRIES = "delayed-retry-topic";

    private RedriveSettings() {}

    /** Whether a channel writes dead letters, and would process a copy once. With {@code concurrency}, only its first consumer reads them. */
    public static boolean applyTo(ConnectorAttributesIncomingConfiguration config, Map<String, String> attributes) {
        String name = config.getChannel();
        boolean hasLetters = new GroupAttributes(attributes).isQueue()
                || (Set.of(DEAD_LETTERS, RETRIES).contains(config.getFailureStrategy())
                        && config.getAssignSeek().isEmpty()
                        && Set.of(CommitStrategy.THROTTLED, CommitStrategy.LATEST)
                                .contains(CommitStrategy.of(config)));
        return hasLetters
                && ChannelGroup.of(config, attributes).isPresent()
                && (name.equals(TopicSelection.baseChannelName(name)) || name.endsWith("$1"));
    }

    /** The consumer stays in the channel's group, so it needs no further right on a group. A copy that fails is a dead letter again. */
    static ResolvedConfig forTopic(ResolvedConfig channel, String topic) {
        ConnectorAttributesIncomingConfiguration config =
                new ConnectorAttributesIncomingConfiguration(channel.config());
        Map<String, String> own = new HashMap<>();
        own.put(
                ConnectorFactory.CHANNEL_NAME_ATTRIBUTE,
                TopicSelection.baseChannelName(config.getChannel()) + "$" + topic);
        own.put(config.getTopics().isPresent() ? "topics" : "topic", topic);
        own.put("pattern", "false");
        own.put("max.poll.records", "1");
        own.put("records-per-transaction", "1");
        own.put("dead-letter-queue.topic", FailureStrategy.deadLetterTopic(config));
        if (config.getFailureStrategy().equals(RETRIES)) {
            own.put("failure-strategy", DEAD_LETTERS);
        }
        // A queue would store it as a setting of the whole group. The redrive waits until the queue has its start.
        if (!new GroupAttributes(channel.attributes()).isQueue()) {
            own.put("auto.offset.reset", "earliest");
        }
        for (String id : Set.of("client.id", "group.instance.id")) {
            if (channel.attributes().containsKey(id)) {
                own.put(id, channel.attributes().get(id) + "-" + topic);
            }
        }
        return channel.with(own);
    }
}
