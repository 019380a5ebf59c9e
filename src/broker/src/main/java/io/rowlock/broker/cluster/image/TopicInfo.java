package io.rowlock.broker.cluster.image;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A topic as the cluster agreed on it.
 *
 * @param partitions in order of their index, without gaps
 * @param configs settings that differ from the defaults, under Kafka's names
 */
public record TopicInfo(
        UUID id, String name, boolean internal, List<PartitionInfo> partitions, Map<String, String> configs) {

    public TopicInfo {
        partitions = List.copyOf(partitions);
        configs = Map.copyOf(configs);
    }

    /** Equal for topic names that collide, because metrics do not tell a period from an underscore. */
    public static String collisionKey(String name) {
        return name.replace('.', '_');
    }

    /** Null if there is none with that index, of whatever a request asks for. */
    public @Nullable PartitionInfo partition(int index) {
        return index < 0 || index >= partitions.size() ? null : partitions.get(index);
    }
}
