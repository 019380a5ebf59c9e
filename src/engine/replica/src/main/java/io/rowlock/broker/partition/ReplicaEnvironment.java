package io.rowlock.broker.partition;

import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.partition.isr.IsrChangeSender;
import io.rowlock.broker.partition.metrics.ReplicaMetrics;
import io.rowlock.broker.partition.remote.RemoteLogs;
import io.rowlock.broker.partition.storage.DiskReserve;
import io.rowlock.broker.partition.storage.UnsyncedAckGate;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The services that all replicas of a node share.
 *
 * @param nodeId this node
 * @param syncPool runs the blocking syncs
 * @param reserve limits appends to the free disk space
 * @param leaseHeld tests whether the node holds the lease of a broker epoch right now; thread-safe and non-blocking
 * @param isrChanges sends ISR changes to the metadata store
 * @param reports reports offline and recovered replicas
 * @param logStarts advances log start offsets durably
 * @param metrics counts the work of all replicas
 * @param unsyncedAcks decides whether records may be acknowledged before they are synced
 * @param demotion returns why a node is demoted, or null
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
        UnsyncedAckGate unsyncedAcks,
        RemoteLogs remote,
        IntFunction<Demotion.@Nullable Cause> demotion,
        DamageReports damage) {}
