package io.rowlock.broker.partition.remote;

import io.rowlock.broker.cluster.loss.RestoredTopic;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.retention.RetentionConfig;
import org.jspecify.annotations.Nullable;

/**
 * How a topic uses the bucket.
 *
 * @param tiered whether replicas evict records that the bucket has. The log's own start offset is then the local start
 * @param copyDisabled {@code remote.log.copy.disable}
 * @param local the retention on the replicas' disks, if the topic is tiered
 * @param continuesInOutage {@code remote.log.outage.policy}
 * @param deleting whether the last records are being uploaded before the topic is deleted
 */
public record RemoteConfig(
        boolean tiered,
        boolean copyDisabled,
        RetentionConfig local,
        boolean continuesInOutage,
        boolean deleting,
        @Nullable RestoredTopic restored) {

    public static final RemoteConfig DEFAULT =
            new RemoteConfig(false, false, RetentionConfig.KEEP_ALL, false, false, null);

    /** Whether a log lacks records that the topic was restored with, and no leader has appended any in their place. */
    public boolean lacksRestoredRecords(int partition, LogSnapshot log) {
        return restored != null
                && !copyDisabled
                && log.endOffset() < restored.end(partition)
                && log.lastRecordEpoch() < restored.firstEpoch();
    }
}
