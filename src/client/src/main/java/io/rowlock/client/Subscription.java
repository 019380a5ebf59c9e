package io.rowlock.client;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** What a consumer reads. Immutable. */
public sealed interface Subscription {

    /** The partitions of these topics that the group gives to this consumer. Topics that do not exist are created if brokers do that. */
    static Subscription topics(Collection<String> topics) {
        if (topics.isEmpty()) {
            throw new IllegalArgumentException("a consumer needs at least one topic");
        }
        return new Topics(Set.copyOf(topics));
    }

    /**
     * The same for all topics whose whole name matches, but for Kafka's internal ones. New ones are found within {@link
     * ClientConfig#metadataAgeMax}.
     */
    static Subscription matching(Pattern pattern) {
        return matching(pattern, Set.of());
    }

    /**
     * The same but for some topics.
     *
     * @param except names that do not count as matching
     */
    static Subscription matching(Pattern pattern, Set<String> except) {
        return new Matching(pattern, Set.copyOf(except));
    }

    /** Exactly these partitions, each from there on. A group is of use for commits alone then. */
    static Subscription partitions(Map<TopicPartition, StartOffset> partitions) {
        if (partitions.isEmpty()) {
            throw new IllegalArgumentException("a consumer needs at least one partition");
        }
        return new Partitions(Map.copyOf(partitions));
    }

    /** See {@link #topics}. */
    record Topics(Set<String> names) implements Subscription {}

    /** See {@link #matching}. */
    record Matching(Pattern pattern, Set<String> except) implements Subscription {

        public boolean has(String topic) {
            return pattern.matcher(topic).matches() && !except.contains(topic);
        }
    }

    /** See {@link #partitions}. */
    record Partitions(Map<TopicPartition, StartOffset> starts) implements Subscription {}
}
