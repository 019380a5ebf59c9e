package io.rowlock.admin;

import io.rowlock.protocol.UnsupportedVersionException;
import io.rowlock.protocol.message.DescribeConsumersRequest;
import io.rowlock.protocol.message.DescribeConsumersResponse;
import io.rowlock.protocol.message.DescribeConsumersResponse.ConsumedPartition;
import io.rowlock.protocol.message.DescribeConsumersResponse.DescribedConsumer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The consumers of some topics that the user may describe.
 *
 * @param hidden the number of the others
 * @param complete false if consumers that the user may describe can be missing
 * @param warning says why the list may be incomplete or outdated, or is null
 */
public record TopicConsumers(
        List<DescribedConsumer> consumers,
        int hidden,
        boolean complete,
        @Nullable String warning) {

    private static final int NAMES_MAX = 10;

    /** Never fails, and makes one attempt, because each caller has a job that must also work while PostgreSQL is down. */
    public static TopicConsumers of(AdminSession session, String topic) {
        return read(session, new DescribeConsumersRequest().setTopic(topic), "list the consumers of " + topic);
    }

    /** Like {@link #of}, for all topics. The consumers have only their sums. */
    public static TopicConsumers ofAll(AdminSession session) {
        return read(session, new DescribeConsumersRequest().setAllTopics(true), "measure the lag");
    }

    private static TopicConsumers read(AdminSession session, DescribeConsumersRequest request, String action) {
        try {
            DescribeConsumersResponse response = session.sendToAny(request, DescribeConsumersResponse.class);
            AdminErrors.check(response.errorCode(), response.errorMessage(), action);
            List<String> warnings = new ArrayList<>();
            if (!response.unreadDatabases().isEmpty()) {
                warnings.add("Database " + String.join(" and ", response.unreadDatabases())
                        + " does not respond, so its consumers may be missing or outdated.");
            }
            if (!response.unmeasuredTopics().isEmpty()) {
                warnings.add(
                        "The consumers of " + String.join(" and ", response.unmeasuredTopics())
                                + " have too many offsets, so their lag there is not counted. Delete the groups that you no longer use.");
            }
            return new TopicConsumers(
                    response.consumers(),
                    response.hiddenConsumers(),
                    warnings.isEmpty(),
                    warnings.isEmpty() ? null : String.join(" ", warnings));
        } catch (CommandException e) {
            // Apache Kafka and earlier releases lack the API.
            boolean unsupported = e.getCause() instanceof UnsupportedVersionException;
            return new TopicConsumers(List.of(), 0, false, unsupported ? null : e.getMessage());
        }
    }

    /**
     * Returns the consumer of each group in each topic. An inbox that has taken over from a group stands for it, unless the group
     * consumes too.
     */
    public Map<String, Collection<DescribedConsumer>> byGroup() {
        Map<String, Map<String, DescribedConsumer>> groups = new HashMap<>();
        consumers.stream()
                .filter(each -> !each.kind().equals("table") && !each.kind().equals("intake"))
                .forEach(each -> groups.computeIfAbsent(each.group(), any -> new TreeMap<>())
                        .merge(each.topic(), each, (first, next) -> first.kind().equals("inbox") ? next : first));
        return groups.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().values()));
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
