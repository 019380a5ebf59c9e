package io.rowlock.client;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Selects the topics or partitions that a consumer reads. Immutable. */
public sealed interface Subscription {

    /**
     * Subscribes to topics, whose partitions the group assigns. Missing topics are created if the broker allows
     * auto-creation. Otherwise, or without the right to create them, the consumer waits for them.
     */
    static Subscription topics(Collection<String> topics) {
        if (topics.isEmpty()) {
            throw new IllegalArgumentException("a consumer needs at least one topic");
        }
        return new Topics(Set.copyOf(topics));
    }

    /**
     * Subscribes to all topics whose whole name matches the pattern, except Kafka's internal topics. New topics are
     * discovered within {@link ClientConfig#metadataAgeMax}.
     */
    static Subscription matching(Pattern pattern) {
        return matching(pattern, Set.of());
    }

    /**
     * Like {@link #matching(Pattern)}, with exclusions.
     *
     * @param except the names of topics to leave out
     */
    static Subscription matching(Pattern pattern, Set<String> except) {
        return new Matching(pattern, Set.copyOf(except));
    }

    /**
     * Reads exactly these partitions, each from its start offset. A group, if configured, is used only for committed
     * offsets.
     */
    static Subscription partitions(Map<TopicPartition, StartOffset> partitions) {
        if (partitions.isEmpty()) {
            throw new IllegalArgumentException("a consumer needs at least one partition");
        }
        return new Partitions(Map.copyOf(partitions));
    }

    /** A subscription by topic names. See {@link #topics}. */
    record Topics(Set<String> names) implements Subscription {}

    /** A subscription by pattern. See {@link #matching(Pattern, Set)}. */
    record Matching(Pattern pattern, Set<String> except) implements Subscription {}

    /** A manual assignment. See {@link #partitions}. */
    record Partitions(Map<TopicPartition, StartOffset> starts) implements Subscription {}
}
