package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.LoadGenerator;
import io.rowlock.bench.measure.CpuUsage;
import java.util.List;

/** A stock producer that writes as fast as it can: Kafka's own tool, with acks=all. */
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
    public double[] run(BenchTarget contender, String topic, double scale) {
        int count = BenchWorkload.scaled(records, scale);
        CpuUsage before = CpuUsage.current(contender);
        LoadGenerator.Measured client = LoadGenerator.produce(contender, topic, recordBytes, count, compression);
        CpuUsage cpu = CpuUsage.spent(contender, before, BenchWorkload.gigabytes(count, recordBytes));
        return new double[] {cpu.broker(), client.megabytesPerSecond(), client.p99Ms(), cpu.postgres()};
    }
}
