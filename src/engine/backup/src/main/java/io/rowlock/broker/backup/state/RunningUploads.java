package io.rowlock.broker.backup.state;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.partition.Partition;

/** What the uploads of this node need from its logs. Thread-safe. */
public interface RunningUploads {

    /** Whether the partition's whole log is being uploaded again, during which it must not be compacted. */
    boolean isRewriting(PartitionId id);

    /** Whether the bucket has lost objects that the log may replace, during which it must evict nothing. */
    boolean isRepairing(PartitionId id);

    /** See {@link io.rowlock.broker.partition.remote.RemoteLogs#erase}. */
    boolean erase(Partition partition, long start, long end, long generation);
}
