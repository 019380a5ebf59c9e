package io.rowlock.broker.cluster.undo;

import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.config.TopicConfigs;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the partitions of a re-created topic begin, so that no position of its predecessor covers one of its records. It is a hidden config.
 *
 * @param leaderEpoch above all of the predecessor's
 * @param offsets by partition, including those that only the predecessor has so far
 */
public record TopicStart(int leaderEpoch, List<Long> offsets) {

    /** The start of an ordinary topic. */
    public static final TopicStart ZERO = new TopicStart(0, List.of());

    private static final String KEY = TopicConfigs.LINK_STATE_PREFIX + "start";

    /** A topic that a link has taken over has the offsets of its source. */
    public static TopicStart of(Map<String, String> configs) {
        String value = configs.get(KEY);
        return value == null || LinkedTopic.of(configs) != null ? ZERO : parse(value);
    }

    static TopicStart parse(String value) {
        String[] parts = value.split(",");
        return new TopicStart(
                Integer.parseInt(parts[0]),
                Stream.of(parts).skip(1).map(Long::valueOf).toList());
    }

    String format() {
        return leaderEpoch + offsets.stream().map(offset -> "," + offset).collect(Collectors.joining());
    }

    public long offset(int partition) {
        return partition < offsets.size() ? offsets.get(partition) : 0;
    }

    public Map<String, String> addTo(Map<String, String> configs) {
        if (equals(ZERO)) {
            return configs;
        }
        Map<String, String> next = new TreeMap<>(configs);
        next.put(KEY, format());
        return next;
    }
}
