package io.rowlock.broker.partition;

import io.rowlock.broker.partition.isr.IsrChangeSender;
import io.rowlock.broker.partition.metrics.ReplicaMetrics;
import io.rowlock.broker.partition.storage.DiskReserve;
import io.rowlock.broker.partition.storage.UnsyncedAckGate;
import java.util.concurrent.Executor;
import java.util.function.LongPredicate;

/**
 * What all replicas of a node share.
 *
 * @param nodeId this node
 * @param syncPool runs syncs, which block
 * @param reserve what appends leave free of the disk
 * @param leaseHeld whether the node holds the lease of the registration with that broker epoch at this moment; any thread asks,
 *     and it does not block
 * @param isrChanges where leaders ask for other in-sync replicas
 * @param reports where replicas say whether they can be served
 * @param logStarts makes later log starts durable
 * @param metrics count what replicas do
 * @param unsyncedAcks says whether records may be acknowledged before they are synced
 */
public record ReplicaEnvironment(
        int nodeId,
        Executor syncPool,
        DiskReserve reserve,
        LongPredicate leaseHeld,
        IsrChangeSender isrChanges,
        ReplicaConditionListener reports,
        LogStartOffsetManager logStarts,
        ReplicaMetrics metrics,
        UnsyncedAckGate unsyncedAcks) {}
