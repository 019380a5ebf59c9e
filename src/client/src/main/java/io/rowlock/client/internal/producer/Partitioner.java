package io.rowlock.client.internal.producer;

import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.internal.metadata.TopicLeaders;
import io.rowlock.client.internal.metadata.TopicLeaders.Leader;
import io.rowlock.ports.RandomSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Chooses partitions as Kafka's clients do, so that a key has the same one whoever sends it. Records without a key stay with one
 * partition until it got a batch's worth, and go on to another one by chance (KIP-794). Confined.
 */
final class Partitioner {

    private static final int POSITIVE = 0x7fffffff;
    private static final int BATCH_BYTES = 16 * 1024;

    /** Where records without a key go, and how much has gone there. */
    private static final class Sticky {
        private int partition;
        private int bytes;
    }

    private final RandomSource random;
    private final Map<String, Sticky> sticky = new HashMap<>();

    Partitioner(RandomSource random) {
        this.random = random;
    }

    static int partitionForKey(byte[] key, int partitions) {
        return (Murmur2.hash(key) & POSITIVE) % partitions;
    }

    /** @return may be one that the topic does not have, where the record says so */
    int choose(OutgoingRecord record, int bytes, TopicLeaders topic) {
        if (record.partition() != null) {
            return record.partition();
        }
        byte[] key = record.key();
        return key != null ? partitionForKey(key, topic.partitions().size()) : stickyPartition(bytes, topic);
    }

    private int stickyPartition(int bytes, TopicLeaders topic) {
        Sticky current = sticky.get(topic.name());
        if (current == null || current.bytes >= BATCH_BYTES || !hasLeader(current.partition, topic)) {
            current = new Sticky();
            current.partition = randomPartition(topic);
            sticky.put(topic.name(), current);
        }
        current.bytes += bytes;
        return current.partition;
    }

    private static boolean hasLeader(int partition, TopicLeaders topic) {
        return partition < topic.partitions().size()
                && topic.partitions().get(partition).isKnown();
    }

    /** One that has a leader, if any has. */
    private int randomPartition(TopicLeaders topic) {
        List<Leader> all = topic.partitions();
        int[] led = IntStream.range(0, all.size())
                .filter(index -> all.get(index).isKnown())
                .toArray();
        return led.length == 0 ? random.nextInt(all.size()) : led[random.nextInt(led.length)];
    }
}
