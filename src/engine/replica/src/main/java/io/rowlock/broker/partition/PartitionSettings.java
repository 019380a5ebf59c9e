package io.rowlock.broker.partition;

import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.config.topic.RetentionConsumers;
import io.rowlock.broker.partition.remote.RemoteConfig;
import io.rowlock.broker.partition.storage.FlushPolicy;
import io.rowlock.log.LogConfig;
import io.rowlock.log.compaction.CompactionConfig;
import io.rowlock.protocol.record.RecordBatchValidator;
import io.rowlock.protocol.record.RecordContentValidator;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a partition, derived from its topic's configuration.
 *
 * @param validator validates the headers of produced batches
 * @param records validates the records in produced batches
 * @param minInSyncReplicas {@code min.insync.replicas}, or 0 if it is unset
 * @param flushPolicy decides when the log is synced
 * @param log the log's own configuration
 * @param compaction null unless {@code cleanup.policy} includes {@code compact}
 * @param link null unless a link copies the topic, or has copied it
 * @param sealed whether an operator has stopped the writes of producers
 * @param consumers those that retention waits for
 */
public record PartitionSettings(
        RecordBatchValidator validator,
        RecordContentValidator records,
        int minInSyncReplicas,
        FlushPolicy flushPolicy,
        LogConfig log,
        @Nullable CompactionConfig compaction,
        @Nullable LinkedTopic link,
        boolean sealed,
        RemoteConfig remote,
        RetentionConsumers consumers) {
    /** These settings without the topic's schema validation. */
    public PartitionSettings withoutSchemaCheck() {
        RecordContentValidator unchecked = new RecordContentValidator(
                records.maxBatchBytes(), records.timestamps(), records.keyRequired(), records.compression());
        return new PartitionSettings(
                validator, unchecked, minInSyncReplicas, flushPolicy, log, compaction, link, sealed, remote, consumers);
    }
}
