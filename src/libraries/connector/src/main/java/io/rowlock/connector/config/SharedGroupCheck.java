package io.rowlock.connector.config;

import io.rowlock.client.Subscription;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Rejects two channels of an application that would share a topic's records, unless both have chosen that. Thread-safe. */
public final class SharedGroupCheck {

    /** @param isChosen whether the channel itself names the group */
    private record Reader(
            String channel,
            List<String> brokers,
            String group,
            boolean isChosen,
            Subscription topics,
            List<String> retryTopics) {}

    private final List<Reader> readers = new ArrayList<>();

    /** @throws IllegalArgumentException if an earlier channel reads one of this channel's topics in its group */
    public synchronized void add(ResolvedConfig resolved, Collection<Attribute> attributes) {
        ConnectorAttributesIncomingConfiguration config =
                new ConnectorAttributesIncomingConfiguration(resolved.config());
        String group = ChannelGroup.of(config, resolved.attributes()).orElse(null);
        boolean needsNoGroup = config.getAssignSeek().isPresent()
                && config.getCommitStrategy().filter("ignore"::equals).isPresent();
        if (group == null || needsNoGroup) {
            return;
        }
        Reader added = new Reader(
                TopicSelection.baseChannelName(config.getChannel()),
                TopicSelection.list(config.getBootstrapServers()),
                group,
                attributes.stream()
                        .anyMatch(each -> each.name().equals("group.id") && each.scope() == Attribute.Scope.CHANNEL),
                TopicSelection.of(
                        config, config.getDeadLetterQueueTopic().map(Set::of).orElse(Set.of())),
                config.getDelayedRetryTopicTopics()
                        .filter(names -> config.getFailureStrategy().equals("delayed-retry-topic"))
                        .map(TopicSelection::list)
                        .orElse(List.of()));
        readers.forEach(other -> check(other, added));
        readers.add(added);
    }

    private static void check(Reader first, Reader second) {
        if (first.channel().equals(second.channel())
                || !first.group().equals(second.group())
                || Collections.disjoint(first.brokers(), second.brokers())) {
            return;
        }
        if (!Collections.disjoint(first.retryTopics(), second.retryTopics())
                && !names(first.topics())
                        .sorted()
                        .toList()
                        .equals(names(second.topics()).sorted().toList())) {
            throw new IllegalArgumentException(
                    "Channels " + first.channel() + " and " + second.channel()
                            + " read the same retry topics in group " + first.group()
                            + ", so each would receive retries of the other. Give each channel its own delayed-retry-topic.topics");
        }
        if (first.isChosen() && second.isChosen()) {
            return;
        }
        commonTopic(first.topics(), second.topics())
                .or(() -> commonTopic(second.topics(), first.topics()))
                .ifPresent(topic -> {
                    throw new IllegalArgumentException("Channels " + first.channel() + " and " + second.channel()
                            + " read topic " + topic + " in the same group " + first.group()
                            + ", so each would receive only a part of its records. For all records in both, set"
                            + " mp.messaging.incoming.CHANNEL.group.id=" + first.group()
                            + "-CHANNEL on the newer channel."
                            + " Its new group reads the whole topic, unless you set its offsets first, as docs/changelog.md describes."
                            + " To divide the records between them, set group.id=" + first.group()
                            + " on both channels");
                });
    }

    /** Of two patterns, only equal ones are known to overlap. */
    private static Optional<String> commonTopic(Subscription one, Subscription other) {
        if (one instanceof Subscription.Partitions own && other instanceof Subscription.Partitions others) {
            return own.starts().keySet().stream()
                    .filter(others.starts()::containsKey)
                    .map(TopicPartition::topic)
                    .findAny();
        }
        return names(one)
                .filter(name -> names(other).anyMatch(name::equals)
                        || (other instanceof Subscription.Matching matching
                                && !matching.except().contains(name)
                                && matching.pattern().matcher(name).matches()))
                .findAny();
    }

    private static Stream<String> names(Subscription subscription) {
        if (subscription instanceof Subscription.Partitions fixed) {
            return fixed.starts().keySet().stream().map(TopicPartition::topic);
        }
        return subscription instanceof Subscription.Topics topics
                ? topics.names().stream()
                : Stream.of(((Subscription.Matching) subscription).pattern().pattern());
    }
}
