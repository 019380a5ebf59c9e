package io.rowlock.quarkus.devui;

import io.rowlock.client.Consumer;
import io.rowlock.client.ConsumerConfig;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.StartOffset;
import io.rowlock.client.Subscription;
import io.rowlock.client.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The lag of one consumer group.
 *
 * @param total the sum over all partitions
 * @param partitions the first {@value #ROWS_MAX} partitions
 */
public record GroupLag(String group, long total, int partitionCount, List<Row> partitions) {

    static final int ROWS_MAX = 500;

    /** @param lag counted from the log start offset if the group has not committed, or if retention has passed its offset */
    public record Row(String topic, int partition, @Nullable Long committed, long end, long lag) {}

    /** Reads the offsets without joining the group. Lists a partition if it has a commit or its topic is subscribed. */
    static GroupLag read(Connection connection, String group, List<String> topics, Predicate<String> isSubscribed) {
        List<TopicPartition> candidates = Connection.partitions(connection.describe(topics));
        Map<TopicPartition, OffsetAndMetadata> committed =
                candidates.isEmpty() ? Map.of() : committed(connection, group, candidates);
        List<TopicPartition> partitions = candidates.stream()
                .filter(each -> committed.containsKey(each) || isSubscribed.test(each.topic()))
                .toList();
        Offsets offsets = connection.offsets(partitions);
        List<Row> rows = partitions.stream()
                .map(each -> row(each, committed.get(each), offsets))
                .toList();
        return new GroupLag(
                group,
                rows.stream().mapToLong(Row::lag).sum(),
                rows.size(),
                rows.stream().limit(ROWS_MAX).toList());
    }

    private static Map<TopicPartition, OffsetAndMetadata> committed(
            Connection connection, String group, List<TopicPartition> partitions) {
        Consumer consumer = connection
                .client()
                .consumer(
                        ConsumerConfig.inGroup(group),
                        Subscription.partitions(Map.of(partitions.get(0), StartOffset.earliest())));
        try {
            return connection.await(consumer.committed(Set.copyOf(partitions)));
        } finally {
            consumer.close(connection.timeout()).await().indefinitely();
        }
    }

    private static Row row(TopicPartition partition, @Nullable OffsetAndMetadata commit, Offsets offsets) {
        long end = offsets.end(partition);
        long position = Math.max(offsets.start(partition), commit == null ? 0 : commit.offset());
        return new Row(
                partition.topic(),
                partition.partition(),
                commit == null ? null : commit.offset(),
                end,
                Math.max(0, end - position));
    }
}
