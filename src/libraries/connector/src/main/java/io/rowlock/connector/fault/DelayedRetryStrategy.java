package io.rowlock.connector.fault;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.config.TopicSelection;
import io.rowlock.connector.support.HeaderText;
import io.rowlock.ports.Clock;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Metadata;

/**
 * Implements {@code failure-strategy=delayed-retry-topic}: writes a failed record to a retry topic, whose name ends
 * with its delay. A record goes to the dead-letter topic after the last retry, or if the next retry would exceed the
 * timeout. Later records do not wait, so the order is lost.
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
    private volatile boolean countsAsSmallRye;

    DelayedRetryStrategy(
            ConnectorAttributesIncomingConfiguration config,
            FailedRecordWriter records,
            FailureStrategy deadLetters,
            Clock clock) {
        this.records = records;
        this.deadLetters = deadLetters;
        this.clock = clock;
        topics = topics(config);
        attemptsMax = config.getDelayedRetryTopicMaxRetries().orElse(topics.size());
        timeoutMillis = config.getDelayedRetryTopicTimeout();
    }

    /** @throws IllegalArgumentException if a name does not end with a delay */
    public static List<String> topics(ConnectorAttributesIncomingConfiguration config) {
        String channel = TopicSelection.baseChannelName(config.getChannel());
        List<String> topics = config.getDelayedRetryTopicTopics()
                .map(names -> Arrays.stream(names.split(",")).map(String::strip).toList())
                .orElseGet(() -> Stream.of("10000", "20000", "50000")
                        .map(delay -> channel + "_retry_" + delay)
                        .toList());
        topics.forEach(DelayedRetryStrategy::delay);
        return topics;
    }

    /** Parses the delay from the name of a retry topic. */
    public static Duration delay(String topic) {
        String end = topic.substring(topic.lastIndexOf('_') + 1);
        if (!end.matches("\\d{1,10}")) {
            throw new IllegalArgumentException("the name of the retry topic '" + topic
                    + "' must end with its delay in milliseconds, as in orders_retry_5000");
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
        List<RecordHeader> headers = records.failureHeaders(record, PREFIX, reason);
        if (count > 0) {
            // The headers keep the record's original topic, partition and offset. SmallRye's connector repeats them,
            // with the original ones last.
            List<RecordHeader> lastFirst = new ArrayList<>(record.headers());
            Collections.reverse(lastFirst);
            Stream.of("topic", "partition", "offset")
                    .map(PREFIX::concat)
                    .forEach(
                            name -> FailedRecordWriter.replaceHeader(headers, name, HeaderText.first(lastFirst, name)));
        }
        FailedRecordWriter.replaceHeader(headers, COUNT, Long.toString(count + 1));
        FailedRecordWriter.replaceHeader(headers, FIRST_TIME, Long.toString(first));
        FailedRecordWriter.replaceHeader(
                headers, ORIGINAL_TIME, Long.toString(longHeader(record, ORIGINAL_TIME, record.timestampMillis())));
        if (countsAsSmallRye) {
            FailedRecordWriter.replaceHeader(headers, COUNT, Long.toString(count));
        }
        return records.write(record, topic, headers, metadata);
    }

    /** Whether a record of a retry topic has failed in another group. Services with the same name of a channel share their retry topics. */
    public static boolean isOfAnotherGroup(IncomingRecord record, String group) {
        String failedIn = HeaderText.first(record, PREFIX + "group");
        return failedIn != null && !failedIn.equals(group);
    }

    /** Writes later retries so that instances with SmallRye's connector count them correctly. */
    public void countAsSmallRye() {
        countsAsSmallRye = true;
    }

    /**
     * Returns a record of a retry topic with the number of this retry. SmallRye's connector stores the number of earlier retries instead.
     * Its records have that header after the timestamps.
     */
    public static IncomingRecord withCount(IncomingRecord record) {
        List<String> names = record.headers().stream().map(RecordHeader::name).toList();
        if (!names.contains(FIRST_TIME) || names.indexOf(COUNT) < names.indexOf(FIRST_TIME)) {
            return record;
        }
        List<RecordHeader> headers = new ArrayList<>(record.headers());
        FailedRecordWriter.replaceHeader(headers, COUNT, Long.toString(longHeader(record, COUNT, 0) + 1));
        return record.with(record.value(), headers);
    }

    private static long longHeader(IncomingRecord record, String name, long otherwise) {
        String text = HeaderText.first(record, name);
        return text != null && text.matches("\\d{1,18}") ? Long.parseLong(text) : otherwise;
    }

    @Override
    public Uni<Void> close() {
        return deadLetters.close();
    }
}
