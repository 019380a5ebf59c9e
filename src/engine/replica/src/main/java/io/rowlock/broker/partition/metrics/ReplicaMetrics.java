package io.rowlock.broker.partition.metrics;

import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.LatencyHistogram;
import io.rowlock.broker.metrics.MetricSink;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;

/** The timers and counters that all replicas of a node share. Thread-safe. */
public final class ReplicaMetrics {

    private final LatencyHistogram syncs = new LatencyHistogram();
    private final LatencyHistogram queue = new LatencyHistogram();
    private final LatencyHistogram owner = new LatencyHistogram();
    private final LatencyHistogram disk = new LatencyHistogram();
    private final LatencyHistogram replicas = new LatencyHistogram();
    private final LongAdder syncCount = new LongAdder();
    private final DoubleAdder syncNanos = new DoubleAdder();
    private final DoubleAdder squaredSyncNanos = new DoubleAdder();
    private final LongAdder appended = new LongAdder();
    private final LongAdder isrExpands = new LongAdder();
    private final LongAdder isrShrinks = new LongAdder();
    private final LongAdder replicatedIn = new LongAdder();
    private final LongAdder replicatedOut = new LongAdder();
    private final LongAdder repairCommits = new LongAdder();
    private final LongAdder repairAborts = new LongAdder();

    /** The duration of a log sync, until the owner has processed its result. */
    public void recordSync(long tookNanos) {
        syncs.add(tookNanos);
        syncCount.increment();
        syncNanos.add((double) tookNanos);
        squaredSyncNanos.add((double) tookNanos * tookNanos);
    }

    /** Counts the bytes that a leader has appended. */
    public void recordAppend(int bytes) {
        appended.add(bytes);
    }

    /** The writes since the node's start. */
    public WriteLoad writeLoad() {
        return new WriteLoad(
                appended.sum() + replicatedIn.sum(), syncCount.sum(), syncNanos.sum(), squaredSyncNanos.sum());
    }

    /** The time that an append waited for the owner. */
    public void recordQueueTime(long tookNanos) {
        queue.add(tookNanos);
    }

    /** The time to stage and write an append. */
    public void recordWriteTime(long tookNanos) {
        owner.add(tookNanos);
    }

    /** The time from the write until the leader confirmed the append. */
    public void recordLocalConfirmTime(long tookNanos) {
        disk.add(tookNanos);
    }

    /** The time from the leader's confirmation until the acknowledgement. */
    public void recordReplicationTime(long tookNanos) {
        replicas.add(tookNanos);
    }

    /** Counts a change of a leader's ISR size. */
    public void recordIsrChange(int before, int now) {
        if (now > before) {
            isrExpands.add(now - before);
        } else if (now < before) {
            isrShrinks.add(before - now);
        }
    }

    /** Counts the bytes that were appended from a leader. */
    public void recordBytesIn(int bytes) {
        replicatedIn.add(bytes);
    }

    /** Counts the bytes that were sent to a follower. */
    public void recordBytesOut(int bytes) {
        replicatedOut.add(bytes);
    }

    /** Counts a transaction marker that the leader wrote without a coordinator. */
    public void recordRepair(boolean commit) {
        (commit ? repairCommits : repairAborts).increment();
    }

    public void read(MetricSink sink) {
        sink.histogram(BrokerMetrics.SYNCS, syncs);
        sink.histogram(BrokerMetrics.PRODUCE_TIMES, queue, "queue");
        sink.histogram(BrokerMetrics.PRODUCE_TIMES, owner, "owner");
        sink.histogram(BrokerMetrics.PRODUCE_TIMES, disk, "disk");
        sink.histogram(BrokerMetrics.PRODUCE_TIMES, replicas, "replicas");
        sink.value(BrokerMetrics.ISR_CHANGES, isrExpands.sum(), "expand");
        sink.value(BrokerMetrics.ISR_CHANGES, isrShrinks.sum(), "shrink");
        sink.value(BrokerMetrics.REPLICATION_IN, replicatedIn.sum());
        sink.value(BrokerMetrics.REPLICATION_OUT, replicatedOut.sum());
        sink.value(BrokerMetrics.TRANSACTION_REPAIRS, repairCommits.sum(), "commit");
        sink.value(BrokerMetrics.TRANSACTION_REPAIRS, repairAborts.sum(), "abort");
    }
}
