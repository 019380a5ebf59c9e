package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.LoadGenerator;
import io.rowlock.bench.client.ManyConnections;
import io.rowlock.bench.measure.CpuUsage;
import java.util.List;

/** Produces records of 1 KiB over many concurrent connections, with {@link ManyConnections}. */
public record ConnectionsWorkload(int connections) implements BenchWorkload {
    private static final int RECORDS = 1_000_000;

    @Override
    public String title() {
        return "produce 1 KiB, " + BenchWorkload.count(connections, "connection") + ", each with one batch in flight";
    }

    @Override
    public List<String> measures() {
        return THROUGHPUT;
    }

    @Override
    public double[] run(BenchTarget target, String topic, double scale) {
        int batches = Math.max(connections, BenchWorkload.scaled(RECORDS, scale) / ManyConnections.BATCH_RECORDS);
        double gigabytes =
                BenchWorkload.gigabytes((double) batches * ManyConnections.BATCH_RECORDS, ManyConnections.RECORD_BYTES);
        CpuUsage before = CpuUsage.current(target);
        double seconds = LoadGenerator.produceOver(target, topic, connections, batches);
        CpuUsage cpu = CpuUsage.spent(target, before, gigabytes);
        return new double[] {cpu.broker(), gigabytes * 1_000 / seconds, cpu.postgres()};
    }
}
