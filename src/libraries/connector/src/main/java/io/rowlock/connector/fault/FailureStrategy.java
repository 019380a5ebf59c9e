package io.rowlock.connector.fault;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.RowlockClient;
import io.rowlock.connector.FailureHandler;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.config.ApplicationBeans;
import io.rowlock.connector.config.ChannelGroup;
import io.rowlock.connector.config.TopicSelection;
import io.rowlock.connector.sql.ExactlyOnce;
import io.rowlock.ports.SystemClock;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * A {@link FailureHandler} that also names the topics that it uses. Creates the handler for a channel's
 * {@code failure-strategy}.
 */
@FunctionalInterface
public interface FailureStrategy extends FailureHandler {

    /** Returns the retry topics, which the channel also consumes, each with its {@link DelayedRetryStrategy#delay}. */
    default List<String> retryTopics() {
        return List.of();
    }

    /**
     * Returns the topics that the strategy writes to. A pattern must exclude them, or a failing record would loop
     * forever.
     */
    default Set<String> outputTopics() {
        return Set.of();
    }

    /** @throws IllegalArgumentException for a strategy that does not exist */
    static FailureStrategy of(
            ConnectorAttributesIncomingConfiguration config,
            Map<String, String> attributes,
            RowlockClient client,
            ApplicationBeans beans,
            @Nullable ExactlyOnce exactlyOnce) {
        String strategy = exactlyOnce == null ? config.getFailureStrategy() : exactlyOnce.failureStrategy();
        if (exactlyOnce != null && strategy.equals(ExactlyOnce.RETRY)) {
            // The channel's PositionHandler rewinds the partition.
            return logging(config.getChannel(), "retrying", strategy);
        }
        String group = ChannelGroup.of(config, attributes).orElse(null);
        return switch (strategy) {
            case "fail" -> (record, reason, metadata) -> beans.supervisor().stopped(config.getChannel(), reason);
            case "ignore" -> logging(config.getChannel(), "skipping", strategy);
            case "dead-letter-queue" -> deadLetters(config, new FailedRecordWriter(client, group, exactlyOnce));
            case "delayed-retry-topic" -> {
                FailedRecordWriter records = new FailedRecordWriter(client, group, exactlyOnce);
                yield new DelayedRetryStrategy(config, records, deadLetters(config, records), new SystemClock());
            }
            default ->
                custom(beans.failureHandlers(config.getFailureStrategy()).create(config.getChannel(), attributes));
        };
    }

    private static FailureStrategy custom(FailureHandler handler) {
        return new FailureStrategy() {
            @Override
            public Uni<Void> handle(IncomingRecord record, Throwable reason, Metadata metadata) {
                return handler.handle(record, reason, metadata);
            }

            @Override
            public Uni<Void> close() {
                return handler.close();
            }
        };
    }

    private static FailureStrategy logging(String channel, String action, String strategy) {
        System.Logger log = System.getLogger(FailureStrategy.class.getName());
        return (record, reason, metadata) -> {
            log.log(
                    System.Logger.Level.WARNING,
                    "Channel " + channel + ": " + action + " the failed record " + record + " (failure-strategy="
                            + strategy + ")",
                    reason);
            return Uni.createFrom().voidItem();
        };
    }

    static String deadLetterTopic(ConnectorAttributesIncomingConfiguration config) {
        return config.getDeadLetterQueueTopic()
                .orElse("dead-letter-topic-" + TopicSelection.baseChannelName(config.getChannel()));
    }

    private static FailureStrategy deadLetters(
            ConnectorAttributesIncomingConfiguration config, FailedRecordWriter records) {
        String topic = deadLetterTopic(config);
        return new FailureStrategy() {
            @Override
            public Uni<Void> handle(IncomingRecord record, Throwable reason, Metadata metadata) {
                return records.writeDeadLetter(record, topic, reason, metadata);
            }

            @Override
            public Set<String> outputTopics() {
                return Set.of(topic);
            }

            @Override
            public Uni<Void> close() {
                return records.close();
            }
        };
    }
}
