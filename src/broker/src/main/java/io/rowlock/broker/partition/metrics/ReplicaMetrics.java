package io.rowlock.broker.partition.metrics;

import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.LatencyHistogram;
import io.rowlock.broker.metrics.MetricSink;
import java.util.concurrent.atomic.LongAdder;

/** What all replicas of a node count together. Any thread. */
public final class ReplicaMetrics {

    private final LatencyHistogram syncs = new LatencyHistogram();
    private final LatencyHistogram queue = new LatencyHistogram();
    private final LatencyHistogram owner = new LatencyHistogram();
    private final LatencyHistogram disk = new LatencyHistogram();
    private final LatencyHistogram replicas = new LatencyHistogram();
    private final LongAdder isrExpands = new LongAdder();
    private final LongAdder isrShrinks = new LongAdder();
    private final LongAdder replicatedIn = new LongAdder();
    private final LongAdder replicatedOut = new LongAdder();

    /** A sync of a log, from its beginning to its end on the owner. */
    public void recordSync(long tookNanos) {
        syncs.add(tookNanos);
    }

    /** An append waited for the owner. */
    public void recordQueueTime(long tookNanos) {
        queue.add(tookNanos);
    }

    /** An append was checked and written. */
    public void recordWriteTime(long tookNanos) {
        owner.add(tookNanos);
    }

    /** A written append was confirmed by this replica. */
    public void recordLocalConfirmTime(long tookNanos) {
        disk.add(tookNanos);
    }

    /** What this replica had confirmed was confirmed by all that must. */
    public void recordReplicationTime(long tookNanos) {
        replicas.add(tookNanos);
    }

    /** So many are in sync with a leader here where there were so many before. */
    public void recordIsrChange(int before, int now) {
        if (now > before) {
            isrExpands.add(now - before);
        } else if (now < before) {
            isrShrinks.add(before - now);
        }
    }

    /** Records that a leader sent were taken. */
    public void recordBytesIn(int bytes) {
        replicatedIn.add(bytes);
    }

    /** Records go to a follower. */
    public void recordBytesOut(int bytes) {
        replicatedOut.add(bytes);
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
    }
}
