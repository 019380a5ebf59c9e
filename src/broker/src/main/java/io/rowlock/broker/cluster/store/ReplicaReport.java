package io.rowlock.broker.cluster.store;

import io.rowlock.broker.cluster.image.PartitionId;

/**
 * What a replica has of a partition whose leader was lost with a part of the metadata.
 *
 * @param leaderEpoch of the partition when this was read; the log changes no more as long as it stays
 * @param lastEpoch leader epoch of the last record; -1 if there was never one
 * @param endOffset where the log ends; all of it is confirmed by this replica
 */
public record ReplicaReport(PartitionId partition, int leaderEpoch, int lastEpoch, long endOffset) {}
