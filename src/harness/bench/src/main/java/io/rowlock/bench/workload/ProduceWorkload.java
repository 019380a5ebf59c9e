package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.LoadGenerator;
import io.rowlock.bench.measure.CpuUsage;
import java.util.List;

/** Produces as fast as possible with Kafka's {@code ProducerPerformance} and {@code acks=all}. */
public record ProduceWorkload(int recordBytes, int partitions, int records, String compression)
        implements BenchWorkload {

    @Override
    public String title() {
        return "produce " + BenchWorkload.size(recordBytes) + (compression.equals("none") ? "" : ", " + compression)
                + ", " + BenchWorkload.count(partitions, "partition");
    }

    @Override
    public List<String> measures() {
        return List.of(CPU_PER_GB, MB_PER_SECOND, "p99 to acknowledgement, ms", POSTGRES_CPU_PER_GB);
    }

    @Override
    public double[] run(BenchTarget target, String topic, double scale) {
        int count = BenchWorkload.scaled(records, scale);
        CpuUsage before = CpuUsage.current(target);
        LoadGenerator.Measured client = LoadGenerator.produce(target, topic, recordBytes, count, compression);
        CpuUsage cpu = CpuUsage.spent(target, before, BenchWorkload.gigabytes(count, recordBytes));
        return new double[] {cpu.broker(), client.megabytesPerSecond(), client.p99Ms(), cpu.postgres()};
    }
}
