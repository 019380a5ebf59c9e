package io.rowlock.connector.fault;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.connector.RowlockIncomingConfiguration;
import io.rowlock.connector.config.TopicSelection;
import io.rowlock.ports.Clock;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Metadata;

/**
 * Has failed records come again later, by way of topics whose names end with how long they wait there. After the last attempt, or when the
 * next one would be too late, they become dead letters. Others do not wait for them, so that the order is lost.
 */
public final class DelayedRetryStrategy implements FailureStrategy {

    static final String COUNT = "delayed-retry-count";

    private static final String PREFIX = "delayed-retry-";
    private static final String ORIGINAL_TIME = PREFIX + "original-timestamp";
    private static final String FIRST_TIME = PREFIX + "first-processing-timestamp";

    private final FailedRecordWriter records;
    private final FailureStrategy deadLetters;
    private final List<String> topics;
    private final int attemptsMax;
    private final long timeoutMillis;
    private final Clock clock;

    DelayedRetryStrategy(
            RowlockIncomingConfiguration config, FailedRecordWriter records, FailureStrategy deadLetters, Clock clock) {
        this.records = records;
        this.deadLetters = deadLetters;
        this.clock = clock;
        topics = topics(config);
        attemptsMax = config.getDelayedRetryTopicMaxRetries().orElse(topics.size());
        timeoutMillis = config.getDelayedRetryTopicTimeout();
    }

    private static List<String> topics(RowlockIncomingConfiguration config) {
        String channel = TopicSelection.baseChannelName(config.getChannel());
        List<String> topics = config.getDelayedRetryTopicTopics()
                .map(names -> Arrays.stream(names.split(",")).map(String::strip).toList())
                .orElseGet(() -> Stream.of("10000", "20000", "50000")
                        .map(delay -> channel + "_retry_" + delay)
                        .toList());
        topics.forEach(DelayedRetryStrategy::delay);
        return topics;
    }

    /** How long records wait in a topic, as its name says. */
    public static Duration delay(String topic) {
        String end = topic.substring(topic.lastIndexOf('_') + 1);
        if (!end.matches("\\d{1,10}")) {
            throw new IllegalArgumentException(
                    "a topic for retries ends with milliseconds, as orders_retry_5000, and '" + topic + "' does not");
        }
        return Duration.ofMillis(Long.parseLong(end));
    }

    @Override
    public List<String> retryTopics() {
        return topics;
    }

    @Override
    public Set<String> outputTopics() {
        Set<String> all = new HashSet<>(topics);
        all.addAll(deadLetters.outputTopics());
        return all;
    }

    @Override
    public Uni<Void> handle(IncomingRecord record, Throwable reason, Metadata metadata) {
        long now = clock.wallMillis();
        long count = longHeader(record, COUNT, 0);
        long first = longHeader(record, FIRST_TIME, now);
        String topic = topics.get((int) Math.min(count, topics.size() - 1));
        if (count >= attemptsMax || now + delay(topic).toMillis() - first > timeoutMillis) {
            return deadLetters.handle(record, reason, metadata);
        }
        List<RecordHeader> headers = FailedRecordWriter.failureHeaders(record, PREFIX, reason);
        if (count > 0) {
            // What is told is where the record was at first.
            Stream.of("topic", "partition", "offset")
                    .map(PREFIX::concat)
                    .forEach(name ->
                            FailedRecordWriter.replaceHeader(headers, name, FailedRecordWriter.text(record, name)));
        }
        FailedRecordWriter.replaceHeader(headers, COUNT, Long.toString(count + 1));
        FailedRecordWriter.replaceHeader(headers, FIRST_TIME, Long.toString(first));
        FailedRecordWriter.replaceHeader(
                headers, ORIGINAL_TIME, Long.toString(longHeader(record, ORIGINAL_TIME, record.timestampMillis())));
        return records.write(record, topic, headers, metadata);
    }

    private static long longHeader(IncomingRecord record, String name, long otherwise) {
        String text = FailedRecordWriter.text(record, name);
        return text != null && text.matches("\\d{1,18}") ? Long.parseLong(text) : otherwise;
    }

    @Override
    public Uni<Void> close() {
        return deadLetters.close();
    }
}
