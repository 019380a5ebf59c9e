package io.rowlock.admin;

import io.rowlock.protocol.UnsupportedVersionException;
import io.rowlock.protocol.message.DescribeConsumersRequest;
import io.rowlock.protocol.message.DescribeConsumersResponse;
import io.rowlock.protocol.message.DescribeConsumersResponse.ConsumedPartition;
import io.rowlock.protocol.message.DescribeConsumersResponse.DescribedConsumer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The consumers of a topic that the user may describe.
 *
 * @param hidden the number of the others
 * @param warning says why the list may be incomplete or outdated, or is null
 */
public record TopicConsumers(
        List<DescribedConsumer> consumers,
        int hidden,
        @Nullable String warning) {

    private static final int NAMES_MAX = 10;

    /** Never fails, and makes one attempt, because each caller has a job that must also work while PostgreSQL is down. */
    public static TopicConsumers of(AdminSession session, String topic) {
        try {
            DescribeConsumersResponse response =
                    session.sendToAny(new DescribeConsumersRequest().setTopic(topic), DescribeConsumersResponse.class);
            AdminErrors.check(response.errorCode(), response.errorMessage(), "list the consumers of " + topic);
            String unread = "Database " + String.join(" and ", response.unreadDatabases())
                    + " does not respond, so its consumers may be missing or outdated.";
            return new TopicConsumers(
                    response.consumers(),
                    response.hiddenConsumers(),
                    response.unreadDatabases().isEmpty() ? null : unread);
        } catch (CommandException e) {
            // Apache Kafka and earlier releases lack the API.
            boolean unsupported = e.getCause() instanceof UnsupportedVersionException;
            return new TopicConsumers(List.of(), 0, unsupported ? null : e.getMessage());
        }
    }

    /**
     * Says whose unread records a deletion removes. Returns nothing if there are none.
     *
     * @param deleted the offsets that go, by partition
     */
    public Optional<String> unreadIn(String topic, Map<Integer, Offsets.Range> deleted) {
        List<String> losers = new ArrayList<>();
        for (DescribedConsumer consumer : consumers) {
            Map<Integer, Long> next = consumer.partitions().stream()
                    .collect(Collectors.toMap(ConsumedPartition::index, ConsumedPartition::nextRecord));
            long unread = deleted.entrySet().stream()
                    .mapToLong(each -> Math.max(
                            0,
                            each.getValue().end()
                                    - Math.max(each.getValue().start(), next.getOrDefault(each.getKey(), 0L))))
                    .sum();
            if (unread > 0) {
                losers.add(unread + " for the " + (consumer.kind().equals("position") ? "group" : consumer.kind()) + " "
                        + consumer.name());
            }
        }
        List<String> sentences = new ArrayList<>();
        if (!losers.isEmpty()) {
            sentences.add("Unread records of " + topic + " that this removes: "
                    + losers.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
                    + (losers.size() > NAMES_MAX ? ", and some for " + (losers.size() - NAMES_MAX) + " more." : "."));
        }
        if (hidden > 0) {
            sentences.add("You may not describe " + hidden + " of the consumers of " + topic + ".");
        }
        if (warning != null) {
            sentences.add(warning);
        }
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", sentences));
    }
}
