package io.rowlock.cli.topic;

import io.rowlock.admin.result.ConfigEntry;
import io.rowlock.admin.result.DeletedTopic;
import io.rowlock.admin.result.PartitionPlacement;
import io.rowlock.admin.result.PartitionStatus;
import io.rowlock.admin.result.TopicConsumer;
import io.rowlock.admin.result.TopicSummary;
import io.rowlock.cli.terminal.Row;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The columns that the text of {@code topic list} and {@code topic describe} shows of each result. */
final class TopicColumns {

    private TopicColumns() {}

    static Row of(TopicSummary topic) {
        return new Row()
                .with("topic", topic.name())
                .with("partitionCount", topic.partitions())
                .with("replicationFactor", topic.replicationFactor())
                .with("leaderless", topic.offlinePartitions())
                .with("underReplicated", topic.underReplicatedPartitions());
    }

    static Row of(PartitionStatus partition) {
        PartitionPlacement nodes = partition.placement();
        return new Row()
                .with("partition", nodes.partition())
                .with("leader", nodes.leader())
                .with("replicas", nodes.replicas())
                .with("isr", nodes.isr())
                .with("startOffset", partition.startOffset())
                .with("endOffset", partition.endOffset());
    }

    static Row of(ConfigEntry config) {
        boolean isInherited =
                !config.source().equals("topic") && !config.source().equals("default");
        return new Row()
                .with("config", config.name())
                .with("value", config.value())
                .with("source", isInherited ? "broker" : config.source());
    }

    static Row of(TopicConsumer consumer) {
        Long lagMs = consumer.lagMs();
        return new Row()
                .with("consumer", consumer.name())
                .with("kind", consumer.kind())
                .with("database", consumer.database())
                .with("running", consumer.running())
                .with("lag", consumer.lag())
                .with("lagSeconds", lagMs == null ? null : lagMs / 1_000)
                .with("lastProgress", toSecond(consumer.progressAtMs()))
                .with("holdsRetention", consumer.retentionWaits())
                .with("overtakenAt", toSecond(consumer.expiresAtMs()))
                .with("lostRecords", consumer.lostRecords());
    }

    static Row of(DeletedTopic topic) {
        return new Row()
                .with("topic", topic.name())
                .with("id", topic.id())
                .with("deletedAt", Instant.ofEpochMilli(topic.deletedAtMs()))
                .with("expiresAt", Instant.ofEpochMilli(topic.expiresAtMs()))
                .with("partitionCount", topic.partitions())
                .with("bytes", topic.sizeBytes())
                .with("complete", topic.complete());
    }

    private static @Nullable Instant toSecond(@Nullable Long millis) {
        return millis == null ? null : Instant.ofEpochSecond(millis / 1_000);
    }
}
