package io.rowlock.broker.assembly;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.loss.RestoredTopic;
import io.rowlock.broker.cluster.undo.PendingDeletion;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.TopicSettings;
import io.rowlock.broker.config.topic.TieringSettings;
import io.rowlock.broker.partition.PartitionSettings;
import io.rowlock.broker.partition.TopicSchemaCheck;
import io.rowlock.broker.partition.remote.RemoteConfig;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.partition.storage.FlushPolicy;
import io.rowlock.log.LogConfig;
import io.rowlock.log.compaction.CompactionConfig;
import io.rowlock.log.retention.RetentionConfig;
import io.rowlock.ports.schema.RecordSchemas;
import io.rowlock.protocol.record.RecordBatchValidator;
import io.rowlock.protocol.record.RecordContentValidator;
import io.rowlock.protocol.record.TimestampBounds;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Maps a topic's Kafka settings to the configuration of its partitions and logs. */
final class PartitionConfigMapper {

    private final Supplier<BrokerSettings> broker;
    private final Durability durability;
    private final RecordSchemas schemas;

    /** @param broker supplies the effective broker settings */
    PartitionConfigMapper(Supplier<BrokerSettings> broker, Durability durability, RecordSchemas schemas) {
        this.schemas = schemas;
        this.broker = broker;
        this.durability = durability;
    }

    PartitionSettings partitionSettings(TopicInfo topic) {
        TopicSettings settings = TopicSettings.resolve(topic.configs(), broker.get());
        return new PartitionSettings(
                new RecordBatchValidator(settings.maxMessageBytes()),
                new RecordContentValidator(
                        settings.maxMessageBytes(),
                        new TimestampBounds(
                                settings.messageTimestampType(),
                                settings.messageTimestampBeforeMaxMs(),
                                settings.messageTimestampAfterMaxMs()),
                        settings.cleanupCompact(),
                        settings.compression(),
                        TopicSchemaCheck.of(topic.name(), settings.keySchemas(), settings.valueSchemas(), schemas)),
                broker.get().explicitMinIsr(topic.configs()),
                FlushPolicy.of(durability, settings.flushMessages(), settings.flushMs()),
                logConfig(settings, LinkedTopic.isLinked(topic.configs())),
                compaction(settings),
                LinkedTopic.of(topic.configs()),
                LinkedTopic.isSealed(topic.configs()),
                remote(settings, topic.configs()),
                settings.retentionConsumers());
    }

    /** A linked topic evicts nothing, because its log start follows the source's. After a failback, it still serves what it had evicted. */
    private static RemoteConfig remote(TopicSettings settings, Map<String, String> configs) {
        boolean linked = LinkedTopic.isLinked(configs);
        TieringSettings tiering = settings.tiering();
        return new RemoteConfig(
                tiering.enabled() && (!linked || LinkedTopic.failbackMillis(configs) >= 0),
                tiering.copyDisabled(),
                new RetentionConfig(
                        !linked,
                        tiering.localRetentionMs(),
                        tiering.localRetentionBytes(),
                        settings.fileDeleteDelayMs()),
                tiering.continuesInOutage(),
                PendingDeletion.isIn(configs),
                RestoredTopic.of(configs));
    }

    /** Null also for a tiered topic whose policy comes from a changed default. */
    private static @Nullable CompactionConfig compaction(TopicSettings settings) {
        return settings.cleanupCompact() && !settings.tiering().enabled()
                ? new CompactionConfig(
                        settings.minCleanableDirtyRatio(),
                        settings.minCompactionLagMs(),
                        settings.maxCompactionLagMs(),
                        settings.deleteRetentionMs())
                : null;
    }

    /** The active segment is never compacted, so it must roll within {@code max.compaction.lag.ms}. */
    private static long segmentMs(TopicSettings settings) {
        return settings.cleanupCompact()
                ? Math.min(settings.segmentMs(), settings.maxCompactionLagMs())
                : settings.segmentMs();
    }

    /** @param linked whether the log start offset follows a source, instead of retention and DeleteRecords */
    private static LogConfig logConfig(TopicSettings settings, boolean linked) {
        return new LogConfig(
                settings.segmentBytes(),
                segmentMs(settings),
                settings.segmentJitterMs(),
                settings.indexIntervalBytes(),
                settings.segmentIndexBytes(),
                settings.messageTimestampType(),
                new RetentionConfig(
                        settings.cleanupDelete() && !linked,
                        settings.retentionMs(),
                        settings.retentionBytes(),
                        settings.fileDeleteDelayMs()));
    }
}
