package io.rowlock.broker.partition.reporting;

import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.RetentionReport;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.log.retention.RetentionConfig;
import io.rowlock.ports.Clock;
import io.rowlock.ports.async.OutageLogger;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Stores the size, oldest segment and retention settings of the partitions that this node leads. Sends only changes,
 * and skips partitions that were always empty. Callers run one report at a time.
 */
public final class RetentionReporter {

    private static final System.Logger LOG = System.getLogger(RetentionReporter.class.getName());

    private final ChangeReporter<RetentionReport> changes;

    public RetentionReporter(ReplicaManager partitions, MetadataStore store, Clock clock) {
        this.changes = new ChangeReporter<>(
                partitions, store::reportRetention, new OutageLogger(clock, LOG, "Reporting log sizes and retention"));
    }

    /** Sends the reports that changed. Completes normally even if the store fails. May block on the disk. */
    public CompletionStage<Void> report() {
        return changes.report(RetentionReporter::reportOf, report -> report.bytes() > 0);
    }

    /** Null unless this replica is the leader and its oldest segment can be read. */
    private static @Nullable RetentionReport reportOf(Partition partition) {
        PartitionView view = partition.view();
        if (view.status() != PartitionView.Status.LEADING) {
            return null;
        }
        LogSnapshot log = view.leaderLog();
        RetentionConfig retention = partition.settings().log().retention();
        try {
            return new RetentionReport(
                    partition.key().topicId(),
                    partition.key().index(),
                    view.leaderEpoch(),
                    partition.startOffset(log),
                    log.segmentCount(),
                    log.sizeInBytes(),
                    log.firstSegmentOffset(),
                    log.firstSegmentBytes(),
                    log.firstSegmentAgeStart(),
                    retention.deleteEnabled(),
                    retention.millis(),
                    retention.bytes());
        } catch (IOException e) {
            // The segment was deleted meanwhile, or it is unreadable, which the retention check has logged.
            LOG.log(System.Logger.Level.DEBUG, "Skipping the retention report of " + partition, e);
            return null;
        }
    }
}
