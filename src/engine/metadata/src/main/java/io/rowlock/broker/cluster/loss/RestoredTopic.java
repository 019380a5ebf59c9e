package io.rowlock.broker.cluster.loss;

import io.rowlock.broker.config.TopicConfigs;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a topic that {@code rowlock topic restore} has created. It is a hidden config, so nothing separates it from the topic.
 *
 * @param manifest every manifest from this number on lists the restored records
 * @param firstEpoch above the leader epochs of all restored records
 * @param ends by partition, the offset after the last restored record
 */
public record RestoredTopic(UUID formerId, long atMillis, long manifest, int firstEpoch, List<Long> ends) {
    private static final String KEY = TopicConfigs.LINK_STATE_PREFIX + "restored";

    public static @Nullable RestoredTopic of(Map<String, String> configs) {
        String value = configs.get(KEY);
        if (value == null) {
            return null;
        }
        String[] parts = value.split(",");
        return new RestoredTopic(
                UUID.fromString(parts[0]),
                Long.parseLong(parts[1]),
                Long.parseLong(parts[2]),
                Integer.parseInt(parts[3]),
                Stream.of(parts).skip(4).map(Long::valueOf).toList());
    }

    public Map<String, String> addTo(Map<String, String> configs) {
        Map<String, String> next = new TreeMap<>(configs);
        next.put(
                KEY,
                Stream.concat(Stream.<Object>of(formerId, atMillis, manifest, firstEpoch), ends.stream())
                        .map(String::valueOf)
                        .collect(Collectors.joining(",")));
        return next;
    }

    /** 0 for a partition that was added later. */
    public long end(int partition) {
        return partition < ends.size() ? ends.get(partition) : 0;
    }

    Divergence divergence(String topic) {
        return new Divergence(topic, formerId, atMillis, ends, Collections.nCopies(ends.size(), firstEpoch));
    }
}
