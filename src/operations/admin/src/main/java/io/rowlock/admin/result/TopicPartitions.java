package io.rowlock.admin.result;

import java.util.List;

/** Some partitions of one topic, in ascending order. */
public record TopicPartitions(String topic, List<Integer> partitions) implements Result {

    public static TopicPartitions sorted(String topic, List<Integer> partitions) {
        return new TopicPartitions(topic, partitions.stream().sorted().toList());
    }
}
